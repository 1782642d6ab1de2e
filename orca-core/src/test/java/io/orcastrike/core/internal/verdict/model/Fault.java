package io.orcastrike.core.internal.verdict.model;

import static io.orcastrike.core.internal.verdict.model.Design.logUniform;
import static io.orcastrike.core.internal.verdict.model.Design.pick;

import java.util.EnumSet;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A fault of the simulated target. Times are in seconds.
 *
 * @param step the only step that it affects; empty for all
 * @param amount see the types
 */
record Fault(Type type, String step, double from, double to, double amount) {
  static final Fault NONE = new Fault(Type.REFUSALS, "", 0, 0, 0);

  enum Type {
    /** Requests fail at once. */
    REFUSALS,
    /** That share of the requests gets an error status. */
    ERRORS,
    /** Requests are never answered. */
    HANG,
    /** Requests are answered when the fault is over. */
    STALL,
    /** Requests take that much longer. */
    SLOW,
    /** Requests queue for a server with that many answers per second. */
    QUEUE,
    /** Jobs are accepted and never finished, so polls do not end. */
    LOST_JOBS,
    /** Answers have the wrong content. */
    WRONG_ANSWERS
  }

  /** Draws a fault. A target that is evenly slow from the start is not one: nobody could tell. */
  static Fault draw(RandomGenerator random, Design design, History healthy) {
    Type type = pick(random, EnumSet.range(Type.REFUSALS, Type.WRONG_ANSWERS).toArray(Type[]::new));
    List<String> steps =
        design.steps().filter(step -> canStrike(type, step)).map(Design.Step::name).toList();
    if (steps.isEmpty()) {
      return new Fault(Type.ERRORS, "", 0, Double.POSITIVE_INFINITY, logUniform(random, 0.01, 1));
    }
    String step = random.nextBoolean() ? "" : Design.oneOf(random, steps);
    boolean mayBeginAtOnce =
        type == Type.QUEUE
            ? design.loads().stream().noneMatch(Design.Load::hasUsers)
            : type != Type.SLOW && type != Type.STALL;
    double end = design.end();
    double from = mayBeginAtOnce && random.nextBoolean() ? 0 : end * random.nextDouble(0.15, 0.7);
    double to =
        type == Type.STALL || random.nextInt(3) == 0
            ? from + end * random.nextDouble(0.05, 0.7)
            : Double.POSITIVE_INFINITY;
    Fault fault = new Fault(type, step, from, to, 0);
    long struck =
        healthy.requests().filter(call -> fault.strikes(call.step(), call.begin())).count();
    double amount =
        switch (type) {
          case ERRORS -> logUniform(random, 0.03, 1);
          case SLOW -> logUniform(random, 1, 20);
          case QUEUE -> random.nextDouble(0.2, 0.9) * (1 + struck) / (Math.min(to, end) - from);
          default -> 0;
        };
    return new Fault(type, step, from, to, amount);
  }

  static boolean canStrike(Type type, Design.Step step) {
    return switch (type) {
      case LOST_JOBS -> step.kind() == Design.Kind.POLL;
      case WRONG_ANSWERS ->
          step.kind() == Design.Kind.CHECKED || step.kind() == Design.Kind.REQUIRED;
      default -> true;
    };
  }

  boolean strikes(Design.Step other, double time) {
    return (step.isEmpty() || step.equals(other.name()))
        && canStrike(type, other)
        && time >= from
        && time < to;
  }
}
