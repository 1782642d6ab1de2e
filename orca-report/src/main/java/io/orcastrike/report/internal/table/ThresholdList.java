package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.ThresholdResult;
import java.util.List;

/** A run's thresholds for display. Defaults that passed, often hundreds, become one line. */
public record ThresholdList(List<ThresholdResult> all) {
  /** Returns the thresholds that are shown one by one. */
  public List<ThresholdResult> shown() {
    return all.stream().filter(threshold -> !isPassedDefault(threshold)).toList();
  }

  /** Returns the others. */
  public List<ThresholdResult> folded() {
    return all.stream().filter(ThresholdList::isPassedDefault).toList();
  }

  /** Returns the line that stands for the folded thresholds. */
  public String foldedText() {
    return Formats.plural(folded().size(), "default threshold") + " passed";
  }

  private static boolean isPassedDefault(ThresholdResult threshold) {
    return threshold.state() == ThresholdResult.State.PASSED
        && threshold.origin() == ThresholdResult.Origin.DEFAULT;
  }
}
