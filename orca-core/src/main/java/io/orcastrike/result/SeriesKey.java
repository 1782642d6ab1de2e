package io.orcastrike.result;

import io.orcastrike.api.Iteration;

/**
 * Identifies a series: a scenario or step with one outcome.
 *
 * <p>Immutable.
 *
 * @param workload the workload's name
 * @param scenario the scenario's name
 * @param step the step's name; empty: whole iterations
 * @param outcome how it ended
 * @param warmUp whether it was due during warm-up, which is shown but never evaluated
 */
public record SeriesKey(
    String workload, String scenario, String step, IterationOutcome outcome, boolean warmUp) {

  /** The step name for time spent waiting for the in-flight limit. */
  public static final String WAITING = "(in-flight limit)";

  /** The name for steps, checks, counters or distributions that exceed the limit on names. */
  public static final String OTHER = "(other)";

  /**
   * Tells whether this is a sub-step, such as {@code "catalog > first byte"}. The parent step
   * already includes its time.
   */
  public boolean isPart() {
    return isPart(step);
  }

  /** Tells whether the name is that of a sub-step. */
  public static boolean isPart(String step) {
    return step.contains(Iteration.PART);
  }

  /** Returns a copy with the given outcome and warm-up flag. */
  public SeriesKey with(IterationOutcome otherOutcome, boolean ofWarmUp) {
    return new SeriesKey(workload, scenario, step, otherOutcome, ofWarmUp);
  }

  /** Returns the key of another step of the same scenario. */
  public SeriesKey withStep(String other) {
    return new SeriesKey(workload, scenario, other, outcome, warmUp);
  }

  /** Tells whether this is a series of whole iterations. */
  public boolean isIteration() {
    return step.isEmpty();
  }
}
