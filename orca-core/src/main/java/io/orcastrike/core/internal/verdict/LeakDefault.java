package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.LeakNames;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The default threshold of a run that looks for leaks. One leak fails it, however late the drones
 * were. It has no data if no user saw their own mark, or no response was searched, since a leak
 * could not have shown either.
 *
 * <p>Used by one thread at a time.
 */
final class LeakDefault {
  private static final Threshold NO_LEAKS = Default.LEAKS.on(Metric.checkRate(LeakNames.CHECK));

  private final boolean allowsLeaks;
  private final boolean judgesOwnMarks;

  /** From the first second with a leak to the last. */
  private Optional<Stretch> leaked = Optional.empty();

  LeakDefault(Plan plan) {
    allowsLeaks = !Default.LEAKS.lifts(plan, NO_LEAKS.metric()).isEmpty();
    judgesOwnMarks =
        plan.thresholds().stream()
            .anyMatch(each -> each.metric().equals(Metric.share(LeakNames.OWN_MARKS)));
  }

  /** Tells whether this default judges a check, unlike one of the test's own with that name. */
  static boolean judges(String check, Second second) {
    return check.equals(LeakNames.CHECK)
        && !second.whole().distribution(LeakNames.OWN_MARKS).isEmpty();
  }

  /** Adds a second. Call once for each, in order. */
  void add(Second second) {
    if (second.counts().check(LeakNames.CHECK).failed() > 0) {
      int from = leaked.map(Stretch::from).orElse(second.number());
      leaked = Optional.of(new Stretch(from, second.end()));
    }
  }

  /**
   * Returns the result if it did not pass, and says more than the others.
   *
   * @param others the results of the run's other thresholds
   */
  Optional<ThresholdResult> breach(
      Measurements run, FailurePeriods periods, List<ThresholdResult> others) {
    OptionalLong ownMarks = run.whole().distribution(LeakNames.OWN_MARKS).max();
    if (ownMarks.isEmpty() && !run.seeksLeaks()) {
      return Optional.empty();
    }
    List<ThresholdResult> failed =
        others.stream().filter(it -> it.state() == State.FAILED).toList();
    CheckResult check = run.whole().check(LeakNames.CHECK);
    if (check.failed() > 0) {
      return allowsLeaks || failed.stream().anyMatch(ThresholdResults::isOfLeaks)
          ? Optional.empty()
          : Optional.of(failure(check, periods));
    }
    // A broken service shows no marks either, which is not the fault of the test.
    return ownMarks.orElse(0) > 0 || judgesOwnMarks || !failed.isEmpty()
        ? Optional.empty()
        : Optional.of(ThresholdEvaluator.noData(NO_LEAKS, Origin.DEFAULT, new Remark.NoOwnMark()));
  }

  private ThresholdResult failure(CheckResult check, FailurePeriods periods) {
    return ThresholdResultData.builder(NO_LEAKS, Origin.DEFAULT, State.FAILED)
        .observed((double) check.passed() / (check.passed() + check.failed()))
        .period(leaked.map(seconds -> periods.of(seconds, false)))
        .faults(List.of(ThresholdFaults.ofCheck(check)))
        .build();
  }
}
