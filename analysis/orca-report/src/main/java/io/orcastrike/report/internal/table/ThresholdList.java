package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.ThresholdResult;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * A run's thresholds for display. Those that passed become one line if any other did not pass.
 * Defaults that passed, often hundreds, always do.
 */
public record ThresholdList(List<ThresholdResult> all) {

  /** Returns the thresholds that are shown one by one, those that failed first. */
  public List<ThresholdResult> shown() {
    return all.stream()
        .filter(isFolded().negate())
        .sorted(Comparator.comparing(each -> each.state() != ThresholdResult.State.FAILED))
        .toList();
  }

  /** Returns the others. */
  public List<ThresholdResult> folded() {
    return all.stream().filter(isFolded()).toList();
  }

  /** Returns the line that stands for the folded thresholds. */
  public String foldedText() {
    return Formats.plural(folded().size(), allPassed() ? "default threshold" : "other threshold")
        + " passed";
  }

  private Predicate<ThresholdResult> isFolded() {
    boolean allPassed = allPassed();
    return each ->
        each.state() == ThresholdResult.State.PASSED
            && (!allPassed || each.origin() == ThresholdResult.Origin.DEFAULT);
  }

  private boolean allPassed() {
    return all.stream().allMatch(each -> each.state() == ThresholdResult.State.PASSED);
  }
}
