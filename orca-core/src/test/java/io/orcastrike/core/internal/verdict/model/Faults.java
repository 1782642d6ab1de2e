package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.api.ArrivalRate;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws faults of the target. */
final class Faults {
  /** How many kinds of broken targets there are. */
  static final int KINDS = 11;

  private static final double FOR_EVER = 1e6;

  /** A fault, with the design that it needs. */
  record Drawn(Design design, Fault fault) {}

  private Faults() {}

  /** Returns a short outage or slowdown. */
  static Fault blip(RandomGenerator random, Design design, int holdingFor) {
    double length =
        random.nextDouble(0.2, 0.8) * Math.min(holdingFor / 2.0, design.measured() / 10.0);
    double from = random.nextDouble(design.warmUp(), design.seconds() - length);
    Fault.Type type = Design.pick(random, Fault.Type.OUTAGE, Fault.Type.OUTAGE, Fault.Type.STALL);
    return new Fault(type, allSteps(design.visits()), "", from, from + length, 0, 0);
  }

  /** Returns a fault of a kind; empty if the design has nothing that it could strike. */
  static Optional<Drawn> broken(int kind, RandomGenerator random, Design design) {
    double length = design.measured() * random.nextDouble(0.35, 1);
    double from = random.nextDouble(design.warmUp(), design.seconds() - length + 1e-6);
    double late = design.seconds() - length;
    double period = random.nextDouble(2, Math.max(3, design.measured() / 3.0));
    Set<String> all = allSteps(design.visits());
    Design.Load load = Design.pickOf(random, design.loads());
    Design.Visit visit = Design.pickOf(random, load.visits());
    Design.Step step = Design.pickOf(random, visit.steps());
    Set<String> one = Set.of(step.name());
    Fault fault =
        switch (kind) {
          case 0 -> new Fault(Fault.Type.OUTAGE, all, "", from, from + length, 0, 0);
          case 1 -> new Fault(Fault.Type.OUTAGE, all, "", 0, FOR_EVER, period, 0);
          case 2 ->
              new Fault(
                  Fault.Type.HANG,
                  all,
                  "",
                  from,
                  random.nextBoolean() ? FOR_EVER : from + length,
                  0,
                  0);
          case 3 ->
              new Fault(
                  Fault.Type.TIMEOUTS,
                  all,
                  "",
                  from,
                  from + length,
                  0,
                  Design.pick(random, 2, 10, 30));
          case 4 ->
              step.kind() != Design.Kind.POLLED || step.share() < 1
                  ? null
                  : new Fault(
                      Fault.Type.LOST_JOBS,
                      one,
                      visit.name(),
                      random.nextInt(4) == 0 ? 0 : late,
                      FOR_EVER,
                      0,
                      0);
          case 5 ->
              new Fault(
                  Fault.Type.OUTAGE,
                  one,
                  step.name(),
                  step.share() == 1 && random.nextBoolean() ? late : 0,
                  FOR_EVER,
                  0,
                  0);
          case 6 ->
              step.kind() != Design.Kind.CHECKED
                  ? null
                  : new Fault(Fault.Type.WRONG_ANSWERS, one, step.check(), 0, FOR_EVER, 0, 0);
          case 7, 8 ->
              !load.hasArrivals() || step.share() < 1
                  ? null
                  : new Fault(
                      Fault.Type.OVERLOAD,
                      one,
                      "",
                      random.nextInt(4) == 0 ? 0 : late,
                      FOR_EVER,
                      0,
                      random.nextDouble(0.2, 0.7));
          case 9 ->
              random.nextBoolean()
                  ? new Fault(Fault.Type.STALL, all, "", from, from + length, 0, 0)
                  : new Fault(Fault.Type.STALL, all, "", 0, FOR_EVER, period, 0);
          default ->
              !load.hasArrivals() || load == design.loads().getFirst()
                  ? null
                  : new Fault(
                      Fault.Type.SLOW,
                      allSteps(load.visits().stream()),
                      "",
                      from,
                      from + length,
                      0,
                      0);
        };
    return Optional.ofNullable(fault)
        .map(
            it -> it.type() == Fault.Type.SLOW ? starved(design, load, it) : new Drawn(design, it));
  }

  /** Limits a small workload to what it needs, and slows its calls until that is far too little. */
  private static Drawn starved(Design design, Design.Load load, Fault fault) {
    double rate = ((ArrivalRate) load.profile()).stages().getLast().target();
    double longest = load.visits().stream().mapToDouble(Design.Visit::longest).max().orElseThrow();
    int limit = (int) (rate * longest) + 3;
    return new Drawn(
        design.limited(load, limit),
        new Fault(fault.type(), fault.steps(), "", fault.from(), fault.to(), 0, 5 * limit / rate));
  }

  private static Set<String> allSteps(Stream<Design.Visit> visits) {
    return visits
        .flatMap(visit -> visit.steps().stream())
        .map(Design.Step::name)
        .collect(Collectors.toSet());
  }
}
