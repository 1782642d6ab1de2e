package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.IterationOutcome;
import java.util.List;
import java.util.function.Predicate;

/** Some thresholds of a plan, and the steps and seconds that they cover. */
record Coverage(List<Threshold> thresholds) {
  static final Coverage NONE = new Coverage(List.of());

  /** Returns all of a plan's thresholds of one kind. */
  static Coverage of(Plan plan, Threshold.Kind kind) {
    return new Coverage(plan.thresholds()).where(each -> each.metric().kind() == kind);
  }

  boolean isEmpty() {
    return thresholds.isEmpty();
  }

  Coverage where(Predicate<Threshold> selected) {
    return isEmpty() ? this : new Coverage(thresholds.stream().filter(selected).toList());
  }

  /** Returns those whose period includes a second. */
  Coverage at(long second) {
    return where(each -> Selection.includes(each, second));
  }

  /** Returns those that have no period. */
  Coverage always() {
    return where(each -> !Selection.hasPeriod(each));
  }

  boolean hasPeriods() {
    return thresholds.stream().anyMatch(Selection::hasPeriod);
  }

  /** Returns those that cover a step. One on a group covers the steps that ran only in it. */
  Coverage of(Step step, MetricsAggregator soFar) {
    return where(each -> covers(each, step, soFar));
  }

  boolean covers(Step step, MetricsAggregator soFar) {
    return !of(step, soFar).isEmpty();
  }

  private static boolean covers(Threshold threshold, Step step, MetricsAggregator soFar) {
    Selector of = Inspection.selector(threshold.metric());
    return of.covers(step.scenario())
        && switch (of.scope()) {
          case ITERATIONS -> true;
          case REQUESTS, EACH_REQUEST ->
              !step.isGroup() && Selection.covers(threshold, step.name(), soFar);
          case STEP -> soFar.isWithin(step.scenario(), step.name(), of.step().orElseThrow());
        };
  }

  /**
   * Returns the selected requests of a second that are not covered. The bad cases are their
   * failures, and the amount is the seconds that those took.
   */
  Sample rest(Second second, Predicate<SeriesKey> selected) {
    Coverage now = at(second.number());
    Sample rest = new Sample();
    long unnamed = 0;
    long ofCoveredGroups = 0;
    for (SeriesCount series : second.counts().counts()) {
      SeriesKey key = series.key();
      if (key.warmUp() || !(key.isRequest() || key.isRequestOrGroup()) || !selected.test(key)) {
        continue;
      }
      long failed = key.outcome() == IterationOutcome.FAILED ? series.count() : 0;
      boolean isInGroup = now.covers(new Step(key.scenario(), key.parent(), true), second.whole());
      if (isInGroup || now.covers(Step.of(key), second.whole())) {
        ofCoveredGroups += (key.isRequest() ? 0 : failed) - (isInGroup ? failed : 0);
      } else if (key.isRequest()) {
        double seconds = failed == 0 ? 0 : second.counts().timesOf(key).sum() / 1e6;
        rest.addCounts(Sample.of(seconds, (double) series.count(), (double) failed));
        unnamed += key.step().isEmpty() ? failed : 0;
      }
    }
    // A group that fails by itself, as a poll does when it times out, is an unnamed failure.
    double covered = (double) Math.clamp(ofCoveredGroups, 0, unnamed);
    return rest.minus(Sample.of(0, covered, covered));
  }
}
