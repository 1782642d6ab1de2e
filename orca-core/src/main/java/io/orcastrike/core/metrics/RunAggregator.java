package io.orcastrike.core.metrics;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.report.CheckResult;
import io.orcastrike.report.Distribution;
import io.orcastrike.report.ErrorGroup;
import io.orcastrike.report.Interval;
import io.orcastrike.report.IntervalBuilder;
import io.orcastrike.report.Outcome;
import io.orcastrike.report.SeriesKey;
import io.orcastrike.report.SeriesStats;
import io.orcastrike.report.SlowIteration;
import io.orcastrike.report.TimeSeries;
import io.orcastrike.report.Totals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Merges the snapshots of a team, exactly and in any order, and evaluates thresholds each second.
 *
 * <p>Used by one thread at a time.
 */
public final class RunAggregator {
  /** The maximum wait for a drone's results, in seconds. The others' are buffered meanwhile. */
  private static final int MAX_BEHIND = 90;

  private final List<DroneAggregator> drones = new ArrayList<>();
  private final MetricsAggregator whole = new MetricsAggregator();
  private final TreeMap<Integer, MetricsAggregator> seconds = new TreeMap<>();
  private final List<MetricsSnapshot> coarse = new ArrayList<>();
  private final Timeline timeline = new Timeline();
  private final TimeSeriesAggregator timeSeries = new TimeSeriesAggregator();
  private final TeamNameLimit names;
  private final ThresholdEvaluator judge;
  private final SwarmIntervalBuilder intervals;
  private int covered;

  /** Creates an aggregator for a team of the given size. */
  public RunAggregator(Plan plan, int team) {
    this(plan, team, Duration.ZERO, interval -> {});
  }

  /**
   * Creates an aggregator for a team of the given size.
   *
   * @param maxLag the p99 lag up to which a drone counts as on time
   * @param closed gets each interval, of all drones together, once it does not change any more
   */
  public RunAggregator(Plan plan, int team, Duration maxLag, Consumer<Interval> closed) {
    this.intervals = new SwarmIntervalBuilder(closed);
    for (int i = 0; i < team; i++) {
      drones.add(new DroneAggregator());
    }
    names = new TeamNameLimit(plan, team, Runtime.getRuntime().maxMemory());
    judge = new ThresholdEvaluator(plan, warmUpEnd(plan), maxLag);
  }

  /** Returns the names that thresholds look at, which are always kept. */
  public static Set<String> namesOf(Plan plan) {
    Set<String> names = new HashSet<>();
    for (Threshold threshold : plan.thresholds()) {
      switch (threshold.metric()) {
        case Metric.Latency latency -> latency.of().step().ifPresent(names::add);
        case Metric.ErrorRate errorRate -> errorRate.of().step().ifPresent(names::add);
        case Metric.Throughput throughput -> throughput.of().step().ifPresent(names::add);
        case Metric.CheckRate checkRate -> names.add(checkRate.check());
        case Metric.Counter counter -> names.add(counter.name());
        case Metric.Distribution distribution -> names.add(distribution.name());
        case Metric.Dropped dropped -> {}
      }
    }
    return names;
  }

  /**
   * Adds a part of a snapshot, once each.
   *
   * @param drone the index in the team
   * @param closes whether it is the last part of its seconds
   * @return what was added: step names above the limit are under "other"
   */
  public MetricsSnapshot add(int drone, MetricsSnapshot received, boolean closes) {
    drones.get(drone).add(received, closes);
    MetricsSnapshot added = names.limited(drone, received).of(drone);
    add(added);
    judgeCovered();
    return added;
  }

  private void add(MetricsSnapshot snapshot) {
    whole.add(snapshot);
    if (snapshot.from() >= covered) {
      seconds.computeIfAbsent(snapshot.from(), second -> new MetricsAggregator()).add(snapshot);
    } else {
      // Late data must not change seconds already judged; the totals include it.
      seconds.computeIfAbsent(covered, second -> new MetricsAggregator()).add(snapshot);
    }
    if (snapshot.to() - snapshot.from() > 1) {
      coarse.add(snapshot.onlySeries(List.of()));
    }
  }

  /** Marks a drone as finished or lost, and stops waiting for it. */
  public void finish(int drone) {
    drones.get(drone).finish();
    judgeCovered();
  }

  private void judgeCovered() {
    int reached = reached();
    while (covered < reached) {
      long inFlight = drones.stream().mapToLong(drone -> drone.last().inFlight()).sum();
      intervals.add(cover(inFlight));
    }
  }

  /** Closes the last, partial interval of the whole team. */
  public void closeInterval() {
    intervals.close();
  }

  /** Finalizes the next second. */
  private Interval cover(long inFlight) {
    Interval latest = interval(covered, inFlight);
    timeline.add(latest);
    timeSeries.add(covered, seconds.getOrDefault(covered, new MetricsAggregator()));
    seconds.computeIfPresent(covered, (second, counts) -> counts.judged(judge));
    covered++;
    judge.judge(covered, whole, this::window);
    int kept = covered - judge.longestWindow();
    seconds.headMap(kept).clear();
    coarse.removeIf(span -> span.to() <= kept);
    return latest;
  }

  /**
   * Returns the second that all active drones have reached, unless one is too far behind. At the
   * end, returns the furthest.
   */
  private int reached() {
    int furthest = drones.stream().mapToInt(DroneAggregator::covered).max().orElse(0);
    int slowest =
        drones.stream()
            .filter(drone -> !drone.isFinished())
            .mapToInt(DroneAggregator::covered)
            .min()
            .orElse(furthest);
    return Math.max(slowest, furthest - MAX_BEHIND);
  }

  /** Returns the first threshold that demands the run to end now. */
  public Optional<Threshold> abortDemanded() {
    return judge.abortDemanded();
  }

  /** Returns the second up to which every drone's data has arrived. */
  public int covered() {
    return covered;
  }

  /** Tells whether the data received from a drone matches its checksum. */
  public boolean agrees(int drone, MetricsChecksum recorded) {
    return drones.get(drone).sums().build().equals(recorded);
  }

  /** Returns every series, in order. */
  public List<SeriesStats> series() {
    return whole.series(key -> true);
  }

  /** Returns the check results. */
  public List<CheckResult> checks() {
    return whole.checks();
  }

  /** Returns the custom counters. */
  public Map<String, Long> counters() {
    return Map.copyOf(whole.counters());
  }

  /** Returns the custom distributions. */
  public Map<String, Distribution> distributions() {
    return whole.distributions();
  }

  /** Returns the errors, most frequent first. */
  public List<ErrorGroup> errorGroups() {
    return whole.errors().groups();
  }

  /** Returns the slowest iterations of each scenario, the slowest first. */
  public List<SlowIteration> slowest() {
    return whole.slowest();
  }

  /** Returns the timeline. */
  public List<Interval> intervals() {
    return timeline.intervals();
  }

  /** Returns the time series of every series, in order. */
  public List<TimeSeries> timeSeries() {
    return timeSeries.with(seconds.tailMap(covered));
  }

  /** Tells whether step names above the limit were put under "other". */
  public boolean namesOverflowed() {
    return names.overflowed();
  }

  MetricsAggregator whole() {
    return whole;
  }

  List<DroneAggregator> drones() {
    return drones;
  }

  DroneAggregator drone(int number) {
    return drones.get(number);
  }

  Timeline timeline() {
    return timeline;
  }

  ErrorAggregator errors() {
    return whole.errors();
  }

  ThresholdEvaluator judge() {
    return judge;
  }

  /** Returns how many whole seconds of warm-up come first; the longest of all workloads. */
  static int warmUpEnd(Plan plan) {
    return plan.workloads().stream()
        .mapToInt(
            workload -> (int) Math.ceil(workload.profile().bounds().warmUp().toMillis() / 1e3))
        .max()
        .orElse(0);
  }

  private Interval interval(int second, long inFlight) {
    MetricsAggregator counts = seconds.getOrDefault(second, new MetricsAggregator());
    Totals totals = counts.totals(workload -> true, true);
    return IntervalBuilder.builder()
        .fromSecond(second)
        .toSecond(second + 1)
        .target(totals.planned())
        .started(totals.started())
        .succeeded(totals.succeeded())
        .failed(totals.failed() + totals.interrupted())
        .dropped(totals.dropped().total())
        .inFlight(inFlight)
        .response(counts.judged(RunAggregator::isSuccess))
        .service(counts.service(RunAggregator::isSuccess))
        .build();
  }

  private static boolean isSuccess(SeriesKey key) {
    return key.isIteration() && key.outcome() == Outcome.SUCCEEDED;
  }

  /** Sums the last seconds; empty where a longer snapshot overlaps them only in part. */
  private Optional<MetricsAggregator> window(int length) {
    int from = covered - length;
    for (MetricsSnapshot span : coarse) {
      boolean apart = span.to() <= from || span.from() >= covered;
      boolean within = span.from() >= from && span.to() <= covered;
      if (!apart && !within) {
        return Optional.empty();
      }
    }
    MetricsAggregator sum = new MetricsAggregator();
    seconds.subMap(from, covered).values().forEach(sum::add);
    return Optional.of(sum);
  }
}
