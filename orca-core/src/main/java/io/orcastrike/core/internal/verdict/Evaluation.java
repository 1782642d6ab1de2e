package io.orcastrike.core.internal.verdict;

import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The verdict of a run, with what it rests on.
 *
 * @param reasons why it did not pass, and the warnings that belong beside the verdict
 * @param invalid why the load differed from the plan
 */
public record Evaluation(
    Verdict verdict,
    List<String> reasons,
    List<String> invalid,
    List<ThresholdResult> thresholds,
    List<String> warnings) {
  /** Matches the thresholds that say nothing about speed. */
  private static final Pattern NOT_ON_SPEED =
      Pattern.compile(
          "(targetM|counter|checkRate|errorRate|lost|duplicated|unexpected|violations).*");

  /** Tells whether a threshold on time or throughput failed. */
  public boolean failedOnSpeed() {
    return thresholds.stream()
        .filter(each -> each.state() == ThresholdResult.State.FAILED)
        .anyMatch(each -> !NOT_ON_SPEED.matcher(each.expression()).matches());
  }
}
