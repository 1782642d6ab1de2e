package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;

/** The result of a threshold before {@link ThresholdWording} has added its explanation. */
record Judgement(ThresholdResult result, Remark remark) {
  Judgement(ThresholdResultDataBuilder result, Remark remark) {
    this(result.build(), remark);
  }

  /** Returns the result of a threshold without a value. */
  static Judgement of(Threshold threshold, Origin origin, State state, Remark remark) {
    return new Judgement(ThresholdResultData.builder(threshold, origin, state), remark);
  }

  /** Returns the state of a threshold from its measured figure and its best case. */
  static State state(boolean fails, boolean failsAtBest) {
    if (!fails) {
      return State.PASSED;
    }
    return failsAtBest ? State.FAILED : State.UNDECIDED;
  }
}
