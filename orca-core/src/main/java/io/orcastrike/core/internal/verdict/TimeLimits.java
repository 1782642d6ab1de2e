package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.verdict.StepHistory.Slowdown;
import io.orcastrike.core.internal.verdict.StepHistory.Step;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the plan's thresholds on time say about a step that became slower. */
record TimeLimits(Measurements run, Step step, Slowdown slowdown) {
  /**
   * Tells whether a threshold judges the slowed calls. A percentile of the whole run does not:
   * users make most of their calls while the service is fast.
   */
  boolean replaceDefault() {
    return accept() || covering().anyMatch(it -> Selection.hasPeriod(it) || it.over().isPresent());
  }

  /** Tells whether the plan accepts the slowed calls, so that they need no warning. */
  boolean accept() {
    return covering().anyMatch(this::accepts)
        || (step.kind() == SeriesKey.Kind.GROUP && isSumOfLimitedRequests());
  }

  private boolean accepts(Threshold limit) {
    Duration began = Duration.ofSeconds(slowdown.from());
    return limit.metric().kind() == Kind.SLOWDOWN
        || slowdown.after().toNanos() / 1e6 <= limit.bound()
        || !JudgedTime.of(limit).overlaps(began, began);
  }

  /**
   * Tells whether a group spends most of its time in requests that have a threshold, and so are
   * judged by themselves. A poll also waits between its requests.
   */
  private boolean isSumOfLimitedRequests() {
    List<Stats> groups =
        StatsData.nodes(scenario())
            .filter(each -> each.kind() == Stats.Kind.GROUP && each.name().equals(step.name()))
            .toList();
    Predicate<String> isLimited =
        limits()
            .filter(limit -> selector(limit).scope() != Selector.Scope.ITERATIONS)
            .map(limit -> Selection.names(limit.metric(), scenario()))
            .reduce(_ -> false, Predicate::or);
    double limited =
        groups.stream()
            .flatMap(group -> group.requests().stream())
            .filter(request -> isLimited.test(request.name()))
            .mapToDouble(request -> request.timesMicros().sum())
            .sum();
    return covering().noneMatch(limit -> selector(limit).step().isPresent())
        && groups.stream().noneMatch(StatsData::outlastsItsSteps)
        && 2 * limited > groups.stream().mapToDouble(group -> group.timesMicros().sum()).sum();
  }

  private Stream<Threshold> covering() {
    return limits()
        .filter(limit -> step.kind() != SeriesKey.Kind.GROUP || coversGroups(limit))
        .filter(limit -> Selection.names(limit.metric(), scenario()).test(step.name()));
  }

  private static boolean coversGroups(Threshold limit) {
    return limit.metric().kind() == Kind.SLOWDOWN
        || selector(limit).scope() == Selector.Scope.STEP
        || selector(limit).scope() == Selector.Scope.ITERATIONS;
  }

  private Stream<Threshold> limits() {
    return Stream.of(Kind.LATENCY, Kind.SLOWDOWN).flatMap(it -> run.limits(it, step.scenario()));
  }

  private Stats scenario() {
    return run.measured().scenario(step.scenario());
  }

  private static Selector selector(Threshold limit) {
    return Inspection.selector(limit.metric());
  }
}
