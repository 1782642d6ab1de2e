package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import java.util.Optional;

/**
 * Evaluates a threshold on the load: second by second, or from what the probes measured. {@link
 * ThresholdEvaluators} creates those of a plan.
 *
 * <p>Used by one thread at a time.
 */
interface ThresholdEvaluator {
  /** Adds a second. Called once for each, in order. */
  default void add(LoadPeriods periods, GeneratorLag lag) {}

  /** Returns the threshold if it demands that the run ends now. */
  default Optional<Threshold> abortDemanded() {
    return Optional.empty();
  }

  /**
   * Returns the result so far.
   *
   * @param missing iterations that may have ended without being reported
   */
  Judgement result(Measurements run, long missing);
}
