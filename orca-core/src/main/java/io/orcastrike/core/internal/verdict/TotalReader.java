package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Users;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.metrics.StatsTree;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Reads a throughput, a count or a custom counter. If nothing happened, a count is 0 rather than
 * missing.
 *
 * <p>A minimum applies only to windows with full load: from when the first iterations have
 * finished, for as long as new ones are due. If a workload starts while no other is running, the
 * wait for full load begins again.
 */
final class TotalReader implements MetricReader {
  private final Threshold threshold;
  private final Selector of;
  private final boolean isMinimum;

  /** By workload, the successes that make up the throughput of a period. */
  private final Map<String, Double> served = new HashMap<>();

  private int fullLoadFrom = Integer.MAX_VALUE;
  private long builtUpFrom;
  private boolean isLoaded;

  TotalReader(Threshold threshold, Selector of) {
    this.threshold = threshold;
    this.of = of;
    this.isMinimum = threshold.comparison().isMinimum();
  }

  @Override
  public Sample sample(RunPlan plan, GeneratorLag lag, Optional<Breaches> breaches) {
    Second second = lag.second();
    List<Schedule> candidates = candidates(plan, second.whole());
    List<Schedule> workloads =
        candidates.stream()
            .filter(each -> each.starts() && each.start() / 1e9 < second.end())
            .toList();
    Sample sample = new Sample();
    sample.count = amount(StatsData.select(second.measured(), of), second.counts());
    sample.total = workloads.stream().mapToDouble(each -> measured(each, second)).max().orElse(0);
    sample.load(candidates, lag);
    if (sample.total > 0) {
      sample.stalledMicros =
          Math.max(lag.lostByStalls(workloads), Math.round(lateSeconds(workloads, lag) * 1e6));
      sample.delayMicros = lag.iterationDelay(of);
    }
    watchLoad(workloads, second, sample);
    return sample;
  }

  private double amount(Stats figures, MetricsAggregator counts) {
    return switch (threshold.metric().kind()) {
      case COUNTER -> (double) counts.counters().getOrDefault(counter(), 0L);
      case COUNT -> (double) figures.count();
      default -> figures.throughput().orElse(0);
    };
  }

  /**
   * Returns the part of a second that is measured, 0 to 1. A count includes the time after the load
   * has ended, but a throughput does not.
   */
  private double measured(Schedule workload, Second second) {
    double end = isCumulative() ? second.end() : Math.min(second.end(), workload.end() / 1e9);
    return Math.max(0, end - Math.max(second.number(), LoadPeriods.start(workload)));
  }

  /**
   * Returns the selected workloads in which the step has occurred. A step that has not occurred yet
   * may belong to the workloads that start last.
   */
  private List<Schedule> candidates(RunPlan plan, MetricsAggregator run) {
    List<Schedule> selected = Selection.workloads(plan, of);
    if (of.step().isEmpty()) {
      return selected;
    }
    List<Schedule> withStep =
        selected.stream().filter(each -> Selection.count(of, each, run) > 0).toList();
    ToLongFunction<Schedule> start = each -> each.starts() ? each.start() : Long.MAX_VALUE;
    long last = selected.stream().mapToLong(start).max().orElseThrow();
    return withStep.isEmpty()
        ? selected.stream().filter(each -> start.applyAsLong(each) == last).toList()
        : withStep;
  }

  /** Returns the seconds that late pauses cost, weighted by each workload's part of the rate. */
  private double lateSeconds(List<Schedule> workloads, GeneratorLag lag) {
    MetricsAggregator whole = lag.second().whole();
    double seconds = 0;
    for (Schedule workload : workloads) {
      double late = lag.lateSeconds(workload);
      if (late > 0) {
        long all = whole.count(key -> Selection.matches(of, key));
        long its = Selection.count(of, workload, whole);
        seconds += all == 0 ? late : late * its / all;
      }
    }
    return seconds;
  }

  @Override
  public boolean isBreach(Sample sample, int second) {
    return isCumulative()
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
            .mapToDouble(LoadPeriods::start)
            .max()
            .orElse(Double.POSITIVE_INFINITY);
    double end = workloads.stream().mapToLong(Schedule::end).max().orElse(0) / 1e9;
    long oldest = second.counts().oldestMicros();
    int now = second.end();
    boolean hasOnlyUsers = workloads.stream().allMatch(each -> each.profile() instanceof Users);
    // Users send requests at their full rate long before their first iterations end.
    boolean isFullAtOnce = hasOnlyUsers && of.scope() == Selector.Scope.REQUESTS;
    boolean firstHaveFinished = now - (isFullAtOnce ? 0 : oldest / 1e6) >= start + 1;
    // An iteration that hangs or loops may never finish. So from the middle of the load on, the
    // load can count as full without waiting for it.
    boolean isBuiltUp =
        now >= (start + end) / 2
            && ((hasOnlyUsers && sample.count > 0) || !mostAreStillRunning(workloads, second));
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
   * Tells whether long iterations are running, and more iterations are running than have succeeded
   * so far.
   */
  private static boolean mostAreStillRunning(List<Schedule> workloads, Second second) {
    IterationTotals load = Selection.totals(workloads, second.whole(), true);
    return second.counts().oldestMicros() >= 1_000_000
        && load.succeeded() < load.started() - load.ended();
  }

  /**
   * Returns the last start of a workload at which no other was running. Fixed iterations usually
   * finish before their scheduled end, so a start also counts if the previous second had no load.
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
    Stats figures = run.select(of);
    if (isCumulative()) {
      return seconds.withShare(amount(figures, run.whole()), seconds.total);
    }
    double time = figures.throughput().isEmpty() ? 0 : seconds.total;
    return seconds.withShare(figures.throughput().orElse(0) * time, time);
  }

  @Override
  public void addToPeriod(Second second) {
    if (isCumulative()) {
      return;
    }
    for (SeriesStats series : second.counts().series(key -> Selection.matches(of, key))) {
      Stats its = new StatsTree(List.of(series)).measured(1);
      double amount = StatsData.select(its, of).throughput().orElse(0);
      served.merge(series.key().workload(), amount, Double::sum);
    }
  }

  /** As for the whole run, the throughputs of workloads are added. */
  @Override
  public Sample period(Sample seconds, Measurements run) {
    List<Schedule> workloads = candidates(run.plan(), run.whole());
    double perSecond = 0;
    for (Schedule workload : workloads) {
      double its = run.periods().seconds(List.of(workload), threshold);
      perSecond += its == 0 ? 0 : served.getOrDefault(workload.workload().name(), 0.0) / its;
    }
    double time = run.periods().seconds(workloads, threshold);
    return isCumulative() ? seconds : seconds.withShare(perSecond * time, time);
  }

  @Override
  public Optional<MetricReading> read(Sample sample, long missing) {
    if (sample.total <= 0) {
      return Optional.empty();
    }
    // Rounding removes floating-point error, so that a rate can equal its bound exactly.
    double value =
        isCumulative() ? sample.count : Math.round(sample.count / sample.total * 1e9) / 1e9;
    double high = isCumulative() && missing > 0 ? Double.POSITIVE_INFINITY : value;
    double stalled =
        Math.min(1, Math.max(sample.stalledMicros, sample.delayMicros) / 1e6 / sample.total);
    if (isMinimum) {
      // Without the drones' stalls, the total might have been higher. Assume twice the bound for
      // the stalled time.
      high =
          high / Math.max(1e-9, 1 - sample.unknown(missing))
              + 2 * stalled * Math.abs(threshold.bound());
      return Optional.of(new MetricReading(value, value, high, Double.POSITIVE_INFINITY));
    }
    // A drone that catches up crowds iterations into a window.
    double low = isCumulative() ? value : value / (1 + stalled);
    high = isCumulative() ? high : high / Math.max(1e-9, 1 - sample.unknown(missing));
    return Optional.of(new MetricReading(value, low, high, Double.POSITIVE_INFINITY));
  }

  @Override
  public String explain(Sample whole, Measurements run, boolean passed) {
    if (threshold.metric().kind() == Threshold.Kind.COUNTER) {
      return run.whole().counters().containsKey(counter()) ? "" : "never counted";
    }
    Stats figures = run.select(of);
    return passed || isCumulative() || figures.afterLoad() == 0
        ? ""
        : "%s of %s ended after the load, which a throughput leaves out"
            .formatted(Formats.count(figures.afterLoad()), Formats.count(figures.count()));
  }

  @Override
  public boolean isTotal() {
    return true;
  }

  @Override
  public boolean isCumulative() {
    return threshold.metric().kind() != Threshold.Kind.THROUGHPUT;
  }

  private String counter() {
    return threshold.metric().subject().orElseThrow();
  }
}
