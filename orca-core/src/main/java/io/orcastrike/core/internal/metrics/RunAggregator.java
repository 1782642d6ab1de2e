package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.Interval;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.TimeSeries;
import io.orcastrike.result.Totals;
import io.orcastrike.result.internal.IntervalDataBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Merges the snapshots of a team, exactly and in any order, and passes on each second once all
 * drones have reported it.
 *
 * <p>Used by one thread at a time.
 */
public final class RunAggregator {
  /** The maximum wait for a drone's results, in seconds. The others' are buffered meanwhile. */
  private static final int MAX_BEHIND = 90;

  private final List<DroneAggregator> drones = new ArrayList<>();
  private final MetricsAggregator whole = new MetricsAggregator();
  private final TreeMap<Integer, MetricsAggregator> seconds = new TreeMap<>();
  private final DelayHistory delays = new DelayHistory();
  private final Timeline timeline = new Timeline();
  private final TimeSeriesAggregator timeSeries = new TimeSeriesAggregator();
  private final TeamNameLimit names;
  private final Listener listener;
  private int covered;

  /** The end of the latest snapshot that began in a covered second. */
  private int coveredSnapshotsEnd;

  /** Receives each second of the run, in order. */
  public interface Listener {
    /** Returns how many of the unfinished iterations failed. The others were interrupted. */
    default long failed(Unfinished iterations, Second second) {
      return 0;
    }

    /** Receives a drone's unfinished iterations with their outcomes. */
    default void decided(int drone, MetricsSnapshot iterations) {}

    /** Receives a second, after its unfinished iterations were added to it. */
    default void covered(Second second, Interval interval) {}
  }

  /** Creates an aggregator for a team of the given size. */
  public RunAggregator(int team) {
    this(team, Set.of(), new Listener() {});
  }

  /**
   * Creates an aggregator for a team of the given size.
   *
   * @param reserved names that are never counted under "other"
   */
  public RunAggregator(int team, Set<String> reserved, Listener listener) {
    for (int i = 0; i < team; i++) {
      drones.add(new DroneAggregator());
    }
    this.names = new TeamNameLimit(reserved, team, Runtime.getRuntime().maxMemory());
    this.listener = listener;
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
    // Late data must not change seconds that were passed on; the totals include it.
    int second = Math.max(covered, added.from());
    whole.add(added);
    seconds.computeIfAbsent(second, unused -> new MetricsAggregator()).add(added);
    drones.get(drone).losses().add(second, added);
    for (Unfinished iterations : received.unfinished()) {
      // They were cut off at the end of the snapshot.
      int cut = Math.max(second, added.to() - 1);
      drones.get(drone).hold(names.limited(drone, iterations), cut);
    }
    coverUpTo(reached());
    return added;
  }

  /** Marks a drone as finished or lost, and stops waiting for it. */
  public void finish(int drone) {
    drones.get(drone).finish();
    coverUpTo(reached());
  }

  /**
   * Passes on the seconds that only some drones have reported. Call when no more data will come.
   */
  public void close() {
    coverUpTo(Math.max(whole.to(), seconds.isEmpty() ? 0 : seconds.lastKey() + 1));
  }

  private void coverUpTo(int end) {
    while (covered < end) {
      MetricsAggregator counts =
          Objects.requireNonNullElseGet(seconds.remove(covered), MetricsAggregator::new);
      delays.add(counts.delay());
      coveredSnapshotsEnd = Math.max(coveredSnapshotsEnd, counts.to());
      List<Second.Losses> losses =
          drones.stream().flatMap(drone -> drone.losses().release(covered).stream()).toList();
      Second second =
          new Second(covered, counts, whole, delays, losses, coveredSnapshotsEnd <= covered + 1);
      for (int drone = 0; drone < drones.size(); drone++) {
        decide(drone, second);
      }
      Interval interval = interval(second);
      timeline.add(interval);
      timeSeries.add(covered, counts);
      covered++;
      listener.covered(second, interval);
    }
  }

  /** Adds a drone's unfinished iterations to a second, as failed or interrupted. */
  private void decide(int drone, Second second) {
    List<Unfinished> unfinished = drones.get(drone).release(second.number());
    if (unfinished.isEmpty()) {
      return;
    }
    List<SeriesStats> series = new ArrayList<>();
    List<MetricsSnapshot.Failures> errors = new ArrayList<>();
    for (Unfinished iterations : unfinished) {
      long failed = listener.failed(iterations, second);
      series.addAll(iterations.series(failed));
      if (failed > 0) {
        errors.add(iterations.error(failed));
      }
    }
    MetricsAggregator merged = new MetricsAggregator(); // a series must occur only once
    merged.add(
        MetricsSnapshotBuilder.builder()
            .from(second.number())
            .to(second.end())
            .series(series)
            .errors(errors)
            .drone(MetricsSnapshot.DroneStats.UNKNOWN)
            .build());
    MetricsSnapshot decided = merged.snapshot(second.number(), second.end(), 0);
    drones.get(drone).sums().add(decided);
    whole.addUnfinished(decided);
    second.counts().addUnfinished(decided);
    listener.decided(drone, decided);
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

  /** Returns the second up to which every drone's data has arrived. */
  public int covered() {
    return covered;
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
    return whole.errors();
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

  /** Returns the seconds of the last minute. */
  public List<Interval> recent() {
    return timeline.recent();
  }

  /** Returns the sum of everything received. */
  public MetricsAggregator whole() {
    return whole;
  }

  /** Returns what each drone has sent, in the order of the team. */
  public List<DroneAggregator> drones() {
    return Collections.unmodifiableList(drones);
  }

  private Interval interval(Second second) {
    MetricsAggregator counts = second.counts();
    Totals totals = counts.totals(workload -> true, true);
    return IntervalDataBuilder.builder()
        .fromSecond(second.number())
        .toSecond(second.end())
        .target(totals.planned())
        .started(totals.started())
        .succeeded(totals.succeeded())
        .failed(totals.failed())
        .dropped(totals.dropped().total())
        .inFlight(drones.stream().mapToLong(drone -> drone.last().inFlight()).sum())
        .response(counts.judged(RunAggregator::isSuccess))
        .service(counts.service(RunAggregator::isSuccess))
        .build();
  }

  private static boolean isSuccess(SeriesKey key) {
    return key.isIteration() && key.outcome() == IterationOutcome.SUCCEEDED;
  }
}
