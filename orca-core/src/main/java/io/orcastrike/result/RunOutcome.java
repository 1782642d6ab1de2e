package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.Optional;

/**
 * How a run ended as a whole: its load, its sinks and any baseline.
 *
 * <p>Immutable.
 *
 * @param exitCode the exit code that the command line gives for such a run
 * @param answer the outcome in words, such as {@code NOT COMPLETED} or {@code WORSE}, and why
 * @param report what was measured, with the verdict on the load alone
 * @param deliveries the delivery status of the sinks
 * @param baselineVerdict what takes the place of the {@linkplain Deliveries#outcome run's own
 *     outcome}; empty if there is no baseline, or it has no objection
 */
public record RunOutcome(
    int exitCode,
    Answer answer,
    RunReport report,
    Deliveries deliveries,
    @Experimental Optional<BaselineVerdict> baselineVerdict) {
  /** An outcome that is due to a baseline. */
  @Experimental
  public enum BaselineVerdict {
    /** The run is worse than the stored runs. It may have failed a threshold too. */
    WORSE,
    /** The run passed, but cannot be compared with the stored runs. */
    NOT_COMPARABLE,
    /** The run is worse or not comparable, but passes because it was accepted. */
    ACCEPTED,
    /** The run passed, but could not be stored. */
    NOT_COMPLETED
  }

  /** Creates an outcome. Later versions may add components. */
  @Experimental
  public RunOutcome {}

  /** Creates the outcome of a run without a baseline. */
  @Experimental
  public RunOutcome(int exitCode, Answer answer, RunReport report, Deliveries deliveries) {
    this(exitCode, answer, report, deliveries, Optional.empty());
  }

  /** Tells whether the exit code is 0. */
  public boolean passed() {
    return exitCode == 0;
  }

  /** Returns the first line of the answer. */
  @Override
  public String toString() {
    return answer.firstLine();
  }
}
