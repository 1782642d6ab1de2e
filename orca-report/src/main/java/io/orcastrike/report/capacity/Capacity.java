package io.orcastrike.report.capacity;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The highest rate at which a test met its thresholds, and how it was found.
 *
 * <p>Immutable.
 *
 * @param thresholds the thresholds to meet
 * @param low the highest rate per second that passed; empty if none did
 * @param high the lowest rate per second above it that failed; empty if there is none
 * @param trials in the order in which they were run
 * @param conclusion in plain words
 */
public record Capacity(
    List<String> thresholds,
    OptionalDouble low,
    OptionalDouble high,
    List<Trial> trials,
    String conclusion) {

  /** Copies the lists. */
  public Capacity {
    thresholds = List.copyOf(thresholds);
    trials = List.copyOf(trials);
  }

  /** The outcome of a trial. */
  public enum Outcome {
    /** Every threshold passed, and the results are valid. */
    PASSED,
    /** A threshold failed. */
    FAILED,
    /** The results are invalid: the drones, not the target, were at their limit. */
    INVALID
  }

  /**
   * A run at one rate.
   *
   * @param rate asked for, per second
   * @param achieved iterations begun per second
   * @param p50Micros of all successful iterations
   * @param p95Micros of all successful iterations
   * @param p99Micros of all successful iterations
   * @param errorRate share of iterations that failed, 0 to 1
   * @param outcome the trial's outcome
   * @param reason why it did not pass; may be empty
   * @param runId of its run
   */
  @RecordBuilder
  public record Trial(
      double rate,
      double achieved,
      long p50Micros,
      long p95Micros,
      long p99Micros,
      double errorRate,
      Outcome outcome,
      String reason,
      String runId) {}
}
