package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.DelayHistory;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationTotals;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Estimates what one second might have been like if the drones had not been late, for example
 * through a pause for garbage collection.
 *
 * <p>The estimates are generous upper bounds. They can turn a failed threshold into an undecided
 * one, but never into a passed one.
 *
 * <p>Used by one thread at a time.
 */
final class GeneratorLag {
  /** A timeout that is shorter than this is never attributed to the drones. */
  private static final long MIN_TIMEOUT_MICROS = 100_000;

  /** A step may wait several times, and an iteration may have more steps than the average. */
  private static final int WAKE_UPS_PER_STEP = 2;

  /** A target at 75% of its capacity takes three times as long as a stall to work off its burst. */
  private static final int BURST_PER_STALL = 3;

  /** Servers drop clients that miss a heartbeat, and hardly any expects more than one a second. */
  private static final long HEARTBEAT_MICROS = 1_000_000;

  /**
   * A drone drops arrivals that are later than this. A run that allows more lag also accepts those
   * drops.
   */
  private static final Duration CATCH_UP = Duration.ofSeconds(1);

  private final Second second;
  private final Duration maxLag;
  private final GeneratorLag all;

  // These take a look at all series, and a rule on each request asks for them once for each name.
  private final Map<Optional<String>, Long> timeoutsByScenario = new HashMap<>();
  private final Map<String, Long> requestsByWorkload = new HashMap<>();

  /**
   * Creates the estimates for a second.
   *
   * @param maxLag delays up to this are ignored
   */
  GeneratorLag(Second second, Duration maxLag) {
    this.second = second;
    this.maxLag = maxLag;
    this.all = maxLag.isZero() ? this : new GeneratorLag(second, Duration.ZERO);
  }

  /** Returns the estimates for the same second that ignore no delay. */
  GeneratorLag all() {
    return all;
  }

  /** Tells whether short delays are ignored. That is the same in every second of a run. */
  boolean ignoresSome() {
    return !maxLag.isZero();
  }

  Second second() {
    return second;
  }

  /**
   * Returns the best case of what a reader has measured in this second.
   *
   * @param workloads those that make the selected requests
   */
  Sample bestCase(MetricReader reader, Selector of, List<Schedule> workloads, Sample measured) {
    return switch (reader) {
      case StatisticReader times when times.isTime() && measured.total > 0 ->
          times.sample(shortened(of, measured.values.build()));
      case ShareReader.Errors errors -> {
        // A call that the drones spoiled is no proof that the request can succeed.
        long own = Math.min(failures(of), Math.round(measured.amount));
        yield measured.minus(Sample.of(own, errors.needsSuccess() ? own : 0));
      }
      case ShareReader.LostConnections _ -> measured.minus(Sample.of(lostAfterFreeze(of), 0));
      case ShareReader.FailedTime time -> {
        long ofAll =
            second.counts().series(time::isFailure).stream().mapToLong(SeriesStats::timeouts).sum();
        double own = Math.min(measured.badCases, (double) timeouts(of, ofAll));
        yield measured.minus(
            Sample.of(measured.amount * own / Math.max(1, measured.badCases), 0, own));
      }
      case ShareReader.Dropped dropped -> {
        double own =
            workloads.stream()
                .filter(_ -> dropped.lifts().at(second.number()).isEmpty())
                .filter(each -> dropped.workloads().test(each.name()))
                .mapToDouble(this::drops)
                .sum();
        yield Sample.of(measured.badCases - own, measured.total, measured.badCases - own);
      }
      case TotalReader _ -> {
        Sample best = new Sample().add(measured);
        best.idleSeconds = idleSeconds(of, workloads);
        DelayHistory.Delay earlier = during(longest(second.whole(), of));
        best.earlierGap = Math.max(earlier.start(), earlier.wakeUp()) / 1e6;
        best.lost = Math.round(workloads.stream().mapToDouble(this::drops).sum());
        yield best;
      }
      default -> new Sample().add(measured);
    };
  }

  /** Returns the iterations of some workloads that were due, and those that the drones dropped. */
  Sample load(List<Schedule> workloads) {
    IterationTotals totals = second.counts().totals(Selection.names(workloads)::contains, false);
    Sample load = new Sample();
    load.planned = totals.planned();
    load.lost = lost(totals, maxLag);
    return load;
  }

  /**
   * Returns how many failures the drones may have caused: timeouts, and uses of a connection that
   * the target closed while a drone was frozen.
   */
  private long failures(Selector of) {
    return timeouts(of, second.select(of).timeouts()) + lostAfterFreeze(of);
  }

  /** Returns the iterations that the drones dropped for reasons of their own. */
  static long lost(IterationTotals load, Duration maxLag) {
    return maxLag.compareTo(CATCH_UP) > 0 ? 0 : load.dropped().generator() + load.dropped().late();
  }

  /**
   * Returns for how long the drones did not run some workloads' users: through stalls, or through
   * pauses that ended late. Those count by each workload's part of the selected requests. Arrivals
   * lose no time, since a late one is either caught up or dropped.
   */
  private double idleSeconds(Selector of, List<Schedule> all) {
    List<Schedule> workloads =
        all.stream()
            .filter(
                each -> !each.hasArrivals() && each.starts() && each.start() / 1e9 < second.end())
            .toList();
    long requests = Selection.count(of, _ -> true, second.whole());
    double paused = 0;
    for (Schedule workload : workloads) {
      double late =
          Math.min(
              second.end(),
              Measurements.lateShare(workload, second.pauses(), maxLag, () -> users(workload)));
      paused +=
          requests == 0 ? late : late * Selection.count(of, workload, second.whole()) / requests;
    }
    return Math.max(paused, lostByStalls(workloads) / 1e6);
  }

  private double users(Schedule workload) {
    return Math.max(1, workload.targetAt(second.number() + 0.5));
  }

  /** Returns how many connections of some scenarios the drones lost just after being frozen. */
  private long lostAfterFreeze(Selector of) {
    return second.losses().stream()
        .filter(drone -> drone.frozenMicros() >= HEARTBEAT_MICROS)
        .filter(drone -> drone.frozenMicros() > maxLag.toNanos() / 1_000)
        .flatMap(drone -> drone.connections().stream())
        .filter(part -> of.covers(part.scenario()))
        .mapToLong(ConnectionResult::lost)
        .sum();
  }

  /**
   * Returns how many microseconds of this second the drones' stalls may have cost some workloads. A
   * user who pauses loses nothing by a stall, so only its requests can have been delayed.
   */
  private long lostByStalls(List<Schedule> workloads) {
    DelayHistory.Delay delay = last(1);

    double mostPerUser = 0;
    for (Schedule workload : workloads) {
      double seconds = second.end() - workload.start() / 1e9;

      long requests =
          requestsByWorkload.computeIfAbsent(
              workload.name(), _ -> Selection.count(Selector.ALL, workload, second.whole()));
      mostPerUser = Math.max(mostPerUser, requests / seconds / users(workload));
    }
    return wakeUps(delay, mostPerUser);
  }

  /**
   * Tells whether one freeze of a drone explains half of the silence since a second. Short delays
   * do not add up, since a drone reads its responses between them.
   */
  boolean explainsSilenceSince(int from) {
    long silentMicros = (second.number() - from) * 1_000_000L;
    return during(silentMicros).wakeUp() >= silentMicros / 2;
  }

  /**
   * Returns by how many microseconds the drones may have lengthened each time up to the given one.
   */
  long delay(Selector of, long longestMicros) {
    return delay(of, during(span(of, longestMicros)));
  }

  /**
   * Returns this second's times without what the drones may have added to them.
   *
   * <p>A delay of the drones while these calls ran may have lengthened all of them. An earlier
   * delay affects only a share: the calls that were under way then, and the calls that queued
   * behind the burst that followed it. So a short pause every few seconds does not excuse a slow
   * target.
   */
  Distribution shortened(Selector of, Distribution micros) {
    long span = span(of, micros.max().orElse(0));
    DelayHistory.Delay recent = during(span);
    long ofAll = delay(of, last(span / 1_000_000 + 1));
    long ofSlowest = delay(of, recent);
    if (ofSlowest == 0) {
      return micros;
    }
    double reach = (span + BURST_PER_STALL * Math.max(recent.stalled(), recent.start())) / 1e6;
    long slowest = (long) Math.ceil(reach * micros.count());
    DistributionBuilder shortened = new DistributionBuilder();
    for (Distribution.Bucket bucket : micros.buckets().reversed()) {
      long reached = Math.min(slowest, bucket.count());
      shortened.record(bucket.upTo() - ofSlowest, reached);
      shortened.record(bucket.upTo() - ofAll, bucket.count() - reached);
      slowest -= reached;
    }
    return shortened.build();
  }

  /** Returns for how long the selected calls may have been running, pauses included. */
  private long span(Selector of, long longestMicros) {
    return of.scope() == Selector.Scope.ITERATIONS
        ? Math.max(longestMicros, longest(second.counts(), of))
        : longestMicros;
  }

  /**
   * Returns the most that a delay can add to one call, in microseconds. A late start always counts,
   * because any step may be the first of its iteration, which is timed from when it was due.
   */
  private long delay(Selector of, DelayHistory.Delay delay) {
    boolean isWhole = of.scope() == Selector.Scope.ITERATIONS && delay.stalled() > 0;
    return delay.start() + wakeUps(delay, isWhole ? (double) steps(of) : 1);
  }

  /**
   * Returns how many of some timeouts of the selected scenarios the drones may have caused. A late
   * drone cannot cause other failures, such as a refused connection or an error status.
   */
  private long timeouts(Selector of, long timeouts) {
    if (timeouts == 0) {
      return 0;
    }
    return Math.clamp(
        timeoutsByScenario.computeIfAbsent(of.scenario(), _ -> explainedFailures(of)), 0, timeouts);
  }

  /** Returns how many failures of the selected scenarios were short enough to be due to lag. */
  private long explainedFailures(Selector of) {
    // A group or an iteration times out with a request inside it.
    DistributionBuilder sum = new DistributionBuilder();
    second.counts().series(key -> of.covers(key.scenario()) && !key.isIteration()).stream()
        .filter(series -> series.timeouts() > 0)
        .forEach(series -> sum.add(series.times()));
    return explainedTimeouts(sum.build());
  }

  /** Tells whether all failures of a series are timeouts that the drones may have caused. */
  boolean explains(SeriesStats failed) {
    return Math.min(failed.timeouts(), explainedTimeouts(failed.times())) == failed.count();
  }

  private long explainedTimeouts(Distribution failures) {
    DelayHistory.Delay delay = during(failures.max().orElse(0));
    long explained = 2 * delay.longestWait() + delay.start();
    return failures.countFrom(MIN_TIMEOUT_MICROS) - failures.countFrom(explained);
  }

  /**
   * Returns how many of the drops by the in-flight limit the drones may have caused: by starting
   * overdue iterations at once, and by making each iteration hold its place for longer. Orca's
   * default limit is never the target's fault.
   */
  private double drops(Schedule workload) {
    IterationTotals load = second.counts().totals(workload.name()::equals, false);
    long dropped = load.dropped().limit();
    if (dropped == 0 || workload.hasDefaultLimit()) {
      return (double) dropped;
    }
    Selector iterations = Inspection.selector(Metric.count().iterations());
    Distribution micros = second.counts().times(SeriesKey::isIteration);
    DelayHistory.Delay delay = during(longest(second.whole(), iterations));
    double longer =
        micros.isEmpty()
            ? 1
            : delay(iterations, micros.max().orElse(0)) / Math.max(1, micros.mean().orElse(0));
    double share =
        Math.max(delay.start(), delay.wakeUp()) / 1e6 + Math.min(longer, delay.stalled() / 1e6);
    return Math.min((double) dropped, Math.max(dropped, load.planned()) * share);
  }

  private static long wakeUps(DelayHistory.Delay delay, double steps) {
    return Math.min(delay.stalled(), Math.round(WAKE_UPS_PER_STEP * steps * delay.longestWait()));
  }

  /** Returns the average number of steps per iteration, for the selected scenario that has most. */
  private long steps(Selector of) {
    Map<String, Long> steps = new HashMap<>();
    Map<String, Long> iterations = new HashMap<>();
    for (SeriesCount series : second.whole().counts()) {
      SeriesKey key = series.key();
      if (of.covers(key.scenario()) && (key.isIteration() || key.isRequestOrGroup())) {
        (key.isIteration() ? iterations : steps).merge(key.scenario(), series.count(), Long::sum);
      }
    }
    steps.replaceAll(
        (name, all) -> Math.ceilDiv(all, Math.max(1, iterations.getOrDefault(name, all))));
    return steps.values().stream().reduce(1L, Math::max);
  }

  /** Returns the longest successful iteration of the selected scenarios, in microseconds. */
  private static long longest(MetricsAggregator counts, Selector of) {
    return counts.longestSuccess((_, scenario) -> of.covers(scenario)).orElse(0);
  }

  private DelayHistory.Delay during(long micros) {
    return last(micros / 1_000_000 + DelayHistory.AFTEREFFECT_SECONDS);
  }

  private DelayHistory.Delay last(long seconds) {
    return second.delays().last(seconds, maxLag.toNanos() / 1_000);
  }
}
