package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Notice;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.internal.ThresholdResultData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * How often a step or check of a scenario failed, excluding warm-up.
 *
 * @param name says which step or check it is
 * @param byDefault its default threshold; empty if the plan replaces it
 */
record FailureCount(String name, Optional<Threshold> byDefault, long failed, long all) {
  /** Returns the steps and checks that failed at least three times. */
  static List<FailureCount> of(Measurements run) {
    return of(run.plan(), run.whole()).stream()
        .filter(count -> count.failed >= ThresholdTracker.MIN_BEYOND)
        .toList();
  }

  /** Returns the steps and checks that failed in a part of the run. */
  static List<FailureCount> of(RunPlan plan, MetricsAggregator part) {
    DefaultThresholds defaults = new DefaultThresholds(plan.plan());
    List<FailureCount> counts = new ArrayList<>();
    part.counts().stream()
        .map(SeriesCount::key)
        .filter(
            key ->
                key.kind() == SeriesKey.Kind.REQUEST
                    && key.outcome() == IterationOutcome.FAILED
                    && !key.warmUp())
        .map(Selection::of)
        .distinct()
        .sorted(Comparator.comparing(Selector::toString))
        .forEach(
            of -> {
              String scenario = of.scenario().orElseThrow();
              String step = of.step().orElseThrow();
              Predicate<SeriesKey> named = Selection.calls(of, part);
              long failed = part.count(named.and(key -> key.outcome() == IterationOutcome.FAILED));
              long all = part.count(named);
              counts.add(
                  new FailureCount(
                      Selection.name(scenario, step), defaults.step(scenario, step), failed, all));
            });
    for (CheckResult check : part.checks()) {
      counts.add(
          new FailureCount(
              "check \"%s\" of \"%s\"".formatted(check.name(), check.scenario()),
              defaults.check(check.scenario(), check.name()),
              check.failed(),
              check.failed() + check.passed()));
    }
    counts.removeIf(count -> count.failed == 0);
    return counts;
  }

  /** Returns the result of the default threshold, if that failed. */
  Optional<ThresholdResult> failure(OptionalLong firstBreach) {
    return byDefault.flatMap(
        threshold -> {
          double share =
              (double) (threshold.comparison().isMinimum() ? all - failed : failed) / all;
          return threshold.comparison().passes(share, threshold.bound())
              ? Optional.empty()
              : Optional.of(
                  ThresholdResultData.builder(
                          threshold, Origin.DEFAULT, ThresholdResult.State.FAILED)
                      .observed(OptionalDouble.of(share))
                      .firstBreach(firstBreach)
                      .explanation(text())
                      .build());
        });
  }

  /** Tells whether the default threshold failed. */
  boolean fails() {
    return failure(OptionalLong.empty()).isPresent();
  }

  /** Returns a warning if it failed more often than not, and no threshold says so. */
  Optional<Notice> warning() {
    return failed * 2 > all && byDefault.isPresent() && !fails()
        ? Optional.of(Notice.of(Notice.Kind.TARGET, text()))
        : Optional.empty();
  }

  private String text() {
    return String.format(Locale.ROOT, "%s failed %,d of %,d times", name, failed, all);
  }
}
