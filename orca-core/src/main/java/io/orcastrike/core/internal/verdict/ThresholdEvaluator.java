package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.result.ThresholdResult;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates a threshold: second by second, from what the probes measured, or from what was verified
 * after the load. {@link ThresholdEvaluators} creates those of a plan.
 *
 * <p>Used by one thread at a time.
 */
interface ThresholdEvaluator {
  /** Adds a second. Called once for each, in order. */
  default void add(RunPlan plan, GeneratorLag lag) {}

  /** Returns the threshold if it demands that the run ends now. */
  default Optional<Threshold> abortDemanded() {
    return Optional.empty();
  }

  /**
   * Returns the results so far. That is usually one, but none if the threshold is not decided yet
   * or does not apply to this run, and several for a rule on every step or final check.
   *
   * @param missing iterations that may have ended without being reported
   */
  List<ThresholdResult> results(Measurements run, long missing, Verified verified);
}
