package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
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
  ThresholdResult result(Measurements run, long missing, FailurePeriods periods);

  /**
   * Tells whether the threshold held in the {@link LastSeconds}, as one without data does. A
   * threshold that cannot be judged on so short a time must have held in the whole run.
   */
  default boolean heldAtEnd(Measurements run) {
    State state = result(run, 0, FailurePeriods.withoutRecovery(run.periods())).state();
    return state == State.PASSED || state == State.NO_DATA;
  }

  /** Returns the result of a threshold that has no data, with the reason. */
  static ThresholdResult noData(Threshold threshold, Origin origin, Remark why) {
    return ThresholdResultData.builder(threshold, origin, State.NO_DATA).remark(why).build();
  }

  /** Returns the state of a threshold from its measured figure and its best case. */
  static State state(boolean fails, boolean failsAtBest) {
    if (!fails) {
      return State.PASSED;
    }
    return failsAtBest ? State.FAILED : State.UNDECIDED;
  }
}
