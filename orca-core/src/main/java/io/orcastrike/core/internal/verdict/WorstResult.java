package io.orcastrike.core.internal.verdict;

import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.util.Comparator;
import java.util.List;

/** Chooses the result that stands for a threshold that is checked several times. */
final class WorstResult {
  private static final List<State> WORST_FIRST =
      List.of(State.FAILED, State.UNDECIDED, State.INCONCLUSIVE, State.PASSED, State.NO_DATA);

  /**
   * Puts the worst first. A check without data comes last, since the others have judged the run.
   */
  static final Comparator<ThresholdResult> ORDER =
      Comparator.comparingInt((ThresholdResult each) -> WORST_FIRST.indexOf(each.state()))
          .thenComparingDouble(WorstResult::goodness);

  private WorstResult() {}

  private static double goodness(ThresholdResult result) {
    double value = result.observed().orElse(Double.POSITIVE_INFINITY);
    return result.comparison().isMinimum() ? value : -value;
  }
}
