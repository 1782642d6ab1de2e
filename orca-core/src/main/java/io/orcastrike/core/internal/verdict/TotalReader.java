package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Users;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.internal.SelectedSeries;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Reads a throughput or a counter. If nothing happened, the value is 0 rather than missing.
 *
 * <p>A minimum applies only to windows with full load: from when the first iterations have
 * finished, for as long as new ones are due. A workload that starts while no other runs builds up
 * the load anew.
 */
final class TotalReader implements MetricReader {
  private final Threshold threshold;
  private final Slowdowns slowdowns;
  private final Selector of;
  private final boolean isMinimum;
  private int fullLoadFrom = Integer.MAX_VALUE;
  private long builtUpFrom;
  private boolean isLoaded;

  TotalReader(Threshold threshold, Slowdowns slowdowns, Selector of) {
    this.threshold = threshold;
    this.slowdowns = slowdowns;
    this.of = of;
    this.isMinimum = threshold.comparison().isMinimum();
  }

  @Override
  public Sample sample(RunPlan plan, GeneratorLag lag, Optional<Breaches> breaches) {
    Second second = lag.second();
    MetricsAggregator counts = second.counts();
    long count = isCounter() ? counts.counters().getOrDefault(counter(), 0L) : successes(counts);
    List<Schedule> candidates = candidates(plan, second);
    List<Schedule> workloads =
        candidates.stream()
            .filter(each -> each.starts() && each.start() / 1e9 < second.end())
            .toList();
    boolean isMeasured =
        workloads.stream().anyMatch(each -> second.end() > Selection.warmUpEnd(each));
    Sample sample = Sample.of(count, isMeasured ? 1 : 0);
    sample.load(counts.totals(Selection.names(candidates), false), of, lag);
    // What ends after the load is not in the rate of steps, so later stalls excuse nothing.
    if (workloads.stream()
        .anyMatch(
            each ->
                of.scope() == Selector.Scope.ITERATIONS || second.number() < each.end() / 1e9)) {
      sample.stalledMicros = Math.max(lag.stalled(), Math.round(lateSeconds(workloads, lag) * 1e6));
      sample.delayMicros = lag.stalledDuring(of);
    }
    watchLoad(workloads, second, sample);
    return sample;
  }

  /**
   * Returns the selected workloads in which the step has occurred. A step that has not occurred yet
   * may belong to the workloads that start last.
   */
  private List<Schedule> candidates(RunPlan plan, Second second) {
    List<Schedule> selected = Selection.workloads(plan, of);
    if (of.step().isEmpty()) {
      return selected;
    }
    List<Schedule> withStep = Selection.occurredIn(selected, of, second.whole());
    ToLongFunction<Schedule> start = each -> each.starts() ? each.start() : Long.MAX_VALUE;
    long last = selected.stream().mapToLong(start).max().orElseThrow();
    return withStep.isEmpty()
        ? selected.stream().filter(each -> start.applyAsLong(each) == last).toList()
        : withStep;
  }

  /** Returns the seconds that late pauses cost, weighted by each workload's part of the rate. */
  private double lateSeconds(List<Schedule> workloads, GeneratorLag lag) {
    MetricsAggregator whole = lag.second().whole();
    Predicate<SeriesKey> selected = key -> SelectedSeries.matches(of, key);
    double seconds = 0;
    for (Schedule workload : workloads) {
      double late = lag.lateSeconds(workload);
      if (late > 0) {
        long all = whole.count(selected);
        long its =
            whole.count(selected.and(key -> key.workload().equals(workload.workload().name())));
        seconds += all == 0 ? late : late * its / all;
      }
    }
    return seconds;
  }

  private long successes(MetricsAggregator counts) {
    return of.scope() == Selector.Scope.ITERATIONS
        ? counts.count(Selection.series(of, IterationOutcome.SUCCEEDED))
        : counts.duringLoad(
            key -> key.outcome() == IterationOutcome.SUCCEEDED && SelectedSeries.matches(of, key));
  }

  @Override
  public boolean isBreach(Sample sample, int second) {
    return isCounter()
        ? !isMinimum && sample.count > 0
        : sample.total > 0
            && accepts(second)
            && !threshold.comparison().passes(sample.count, threshold.bound());
  }

  private void watchLoad(List<Schedule> workloads, Second second, Sample sample) {
    long from = lastStartFromIdle(workloads, second);
    if (from > builtUpFrom) {
      builtUpFrom = from;
      fullLoadFrom = Integer.MAX_VALUE;
    }
    double start =
        workloads.stream()
            .filter(each -> each.start() == builtUpFrom)
            .mapToDouble(Selection::warmUpEnd)
            .max()
            .orElse(Double.POSITIVE_INFINITY);
    double end = workloads.stream().mapToLong(Schedule::end).max().orElse(0) / 1e9;
    long oldest = second.counts().oldestMicros();
    int now = second.end();
    boolean hasOnlyUsers = workloads.stream().allMatch(each -> each.profile() instanceof Users);
    // Users send requests at their full rate long before their first journeys end.
    boolean isFullAtOnce = hasOnlyUsers && of.scope() == Selector.Scope.ALL_REQUESTS;
    boolean firstHaveFinished = now - (isFullAtOnce ? 0 : oldest / 1e6) >= start + 1;
    // Neither an iteration that hangs nor users who loop may put off the full load for ever.
    boolean isBuiltUp =
        now >= (start + end) / 2
            && ((hasOnlyUsers && sample.count > 0)
                || !Selection.mostAreStillRunning(workloads, second));
    if (second.endsExactly() && (firstHaveFinished || isBuiltUp)) {
      fullLoadFrom = Math.min(fullLoadFrom, now);
    }
    // Users that wait for the target start nothing, but their load has not ended.
    boolean usersWait =
        oldest > 0
            && workloads.stream()
                .anyMatch(each -> each.profile() instanceof Users && now <= each.end() / 1e9);
    isLoaded = (sample.planned > 0 && now <= end) || usersWait;
  }

  /**
   * Returns the last start of a workload at which no other was running. Fixed iterations usually
   * finish before their scheduled end, which only the second before the start shows.
   */
  private long lastStartFromIdle(List<Schedule> workloads, Second second) {
    return workloads.stream()
        .mapToLong(Schedule::start)
        .filter(
            at ->
                (!isLoaded && at / 1e9 >= second.number())
                    || workloads.stream().noneMatch(each -> each.start() < at && at < each.end()))
        .max()
        .orElse(0);
  }

  @Override
  public boolean accepts(int windowStart) {
    return !isMinimum || (isLoaded && windowStart >= fullLoadFrom);
  }

  @Override
  public Sample whole(Sample seconds, Measurements run) {
    Sample whole = new Sample().add(seconds);
    if (!isCounter()) {
      whole.total = isReachedOnlyLater(run) ? 0 : run.seconds(slowdowns.workloads(run, of));
      whole.count = slowdowns.throughput(run, of) * whole.total;
    }
    return whole;
  }

  @Override
  public Optional<MetricReading> read(Sample sample, long missing) {
    if (sample.total <= 0) {
      return Optional.empty();
    }
    double value = isCounter() ? sample.count : sample.count / sample.total;
    double high = isCounter() && missing > 0 ? Double.POSITIVE_INFINITY : value;
    double stalled =
        Math.min(1, Math.max(sample.stalledMicros, sample.delayMicros) / 1e6 / sample.total);
    if (isMinimum) {
      // While the drones stalled, the target might have done well more than the bound asks for.
      high =
          high / Math.max(1e-9, 1 - sample.unknown(missing))
              + 2 * stalled * Math.abs(threshold.bound());
      return Optional.of(new MetricReading(value, value, high, Double.POSITIVE_INFINITY));
    }
    // A drone that catches up crowds iterations into a window.
    double low = isCounter() ? value : value / (1 + stalled);
    high = isCounter() ? high : high / Math.max(1e-9, 1 - sample.unknown(missing));
    return Optional.of(new MetricReading(value, low, high, Double.POSITIVE_INFINITY));
  }

  @Override
  public String explain(Sample whole, Measurements run, boolean passed) {
    return isCounter() && !run.whole().counters().containsKey(counter()) ? "never counted" : "";
  }

  private boolean isReachedOnlyLater(Measurements run) {
    Predicate<SeriesKey> selected = key -> SelectedSeries.matches(of, key);
    return of.step().isPresent()
        && run.whole().duringLoad(selected) == 0
        && run.whole().count(selected.and(key -> !key.warmUp())) > 0;
  }

  @Override
  public String explainAbsence(Measurements run) {
    return isReachedOnlyLater(run)
        ? "every call ended after the load; hold the load for longer"
        : MetricReader.super.explainAbsence(run);
  }

  @Override
  public boolean isTotal() {
    return true;
  }

  @Override
  public boolean isCumulative() {
    return isCounter();
  }

  private String counter() {
    return threshold.metric().subject().orElseThrow();
  }

  private boolean isCounter() {
    return threshold.metric().kind() == Threshold.Kind.COUNTER;
  }
}
