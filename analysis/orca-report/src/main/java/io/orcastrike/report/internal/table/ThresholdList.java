package io.orcastrike.report.internal.table;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.ThresholdResult;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** A run's thresholds for display. Defaults that passed, often hundreds, become one line. */
public record ThresholdList(List<ThresholdResult> all) {
  private static final int FIRST_FAILURES = 3;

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

  /**
   * Returns the failed defaults that a short summary only counts, since one cause can fail those of
   * every scenario and step. It still lists the first few, the first of each kind, and all of
   * ledgers.
   */
  public List<ThresholdResult> furtherFailures() {
    List<ThresholdResult> further = new ArrayList<>();
    Set<Threshold.Kind> kinds = EnumSet.noneOf(Threshold.Kind.class);
    int failures = 0;
    for (ThresholdResult threshold : all) {
      if (threshold.state() == ThresholdResult.State.FAILED
          && threshold.origin() == ThresholdResult.Origin.DEFAULT
          && threshold.kind() != Threshold.Kind.LEDGER) {
        failures++;
        if (!kinds.add(threshold.kind()) && failures > FIRST_FAILURES) {
          further.add(threshold);
        }
      }
    }
    return further;
  }

  private static boolean isPassedDefault(ThresholdResult threshold) {
    return threshold.state() == ThresholdResult.State.PASSED
        && threshold.origin() == ThresholdResult.Origin.DEFAULT;
  }
}
