package io.orcastrike.result;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * One of a scenario's slowest iterations, with its steps. Use it as an example to look up in the
 * logs and traces of the system under test.
 *
 * <p>Immutable.
 *
 * @param workload the workload's name
 * @param scenario the scenario's name
 * @param number of the iteration in its workload
 * @param user that ran it
 * @param drone its index in the team
 * @param beganMicros when it really began, since the start of the run
 * @param responseMicros since it was due, without pauses
 * @param serviceMicros since it began, without pauses
 * @param outcome how it ended
 * @param trace the trace id set outside of steps; empty if none
 * @param steps in start order; only the longest if there are too many
 * @param moreSteps the number of omitted steps
 */
@RecordBuilder
public record SlowIteration(
    String workload,
    String scenario,
    long number,
    long user,
    int drone,
    long beganMicros,
    long responseMicros,
    long serviceMicros,
    IterationOutcome outcome,
    String trace,
    List<Step> steps,
    long moreSteps) {
  /** The maximum number of slow iterations kept per scenario. */
  public static final int MAX_PER_SCENARIO = 5;

  /** The maximum number of steps kept per iteration. */
  public static final int MAX_STEPS = 20;

  /** The maximum length of a step name or trace id. */
  public static final int MAX_TEXT_LENGTH = 200;

  /** The slowest first. */
  public static final Comparator<SlowIteration> ORDER =
      Comparator.comparingLong(SlowIteration::responseMicros)
          .reversed()
          .thenComparing(SlowIteration::workload)
          .thenComparing(SlowIteration::scenario)
          .thenComparingLong(SlowIteration::number);

  /** Copies the steps and validates the values, which may come from the network. */
  public SlowIteration {
    steps = List.copyOf(steps);
    check("drone", drone);
    check("beganMicros", beganMicros);
    check("responseMicros", responseMicros);
    check("serviceMicros", serviceMicros);
    check("moreSteps", moreSteps);
    checkLength("trace", trace);
    if (steps.size() > MAX_STEPS) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "step count of a slow iteration must be at most %s, was %,d",
              MAX_STEPS,
              steps.size()));
    }
  }

  /**
   * A step of a slow iteration.
   *
   * @param name as the author gave it
   * @param outcome how it ended; an unfinished step gets the iteration's outcome
   * @param beganMicros since the iteration began, pauses included
   * @param tookMicros from its start to its end
   * @param trace the trace id; empty if none
   */
  public record Step(
      String name, IterationOutcome outcome, long beganMicros, long tookMicros, String trace) {
    /** Validates the values, which may come from the network. */
    public Step {
      checkLength("name", name);
      checkLength("trace", trace);
      check("tookMicros", tookMicros);
    }
  }

  /** Returns the name by which the iteration is repeated, such as {@code buyers:48213}. */
  public String id() {
    return workload + ":" + number;
  }

  /** Returns a copy with the given drone index. */
  public SlowIteration of(int droneIndex) {
    return SlowIterationBuilder.builder(this).drone(droneIndex).build();
  }

  private static void check(String name, long value) {
    if (value < 0) {
      throw new IllegalArgumentException(
          "%s of a slow iteration must be >= 0, was %s".formatted(name, value));
    }
  }

  private static void checkLength(String name, String text) {
    if (text.length() > MAX_TEXT_LENGTH) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "%s of a slow iteration must be at most %s characters long, was %,d",
              name,
              MAX_TEXT_LENGTH,
              text.length()));
    }
  }
}
