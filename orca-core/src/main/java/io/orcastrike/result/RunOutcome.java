package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/**
 * How a run ended as a whole: its load, its sinks and any baseline.
 *
 * <p>Immutable.
 *
 * @param exitCode the exit code that the command line gives for such a run
 * @param answer the outcome in words, such as {@code NOT COMPLETED} or {@code WORSE}, and why
 * @param report what was measured, with the verdict on the load alone
 * @param deliveries the delivery status of the sinks
 */
public record RunOutcome(int exitCode, Answer answer, RunReport report, Deliveries deliveries) {
  /** Creates an outcome. Later versions may add components. */
  @Experimental
  public RunOutcome {}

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
