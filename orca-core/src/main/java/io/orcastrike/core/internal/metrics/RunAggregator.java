package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Interval;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.IntervalDataBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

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

  /**
   * The covered seconds. Unlike {@link #whole}, they do not depend on which drone is ahead. A
   * single drone is never ahead, so both are then the same object.
   */
  private final MetricsAggregator soFar;

  private final SlowIterationAggregator slowTraced = new SlowIterationAggregator();
  private final TreeMap<Integer, MetricsAggregator> seconds = new TreeMap<>();
  private final Map<Integer, List<Map<String, PauseSums>>> pauses = new HashMap<>();
  private final DelayHistory delays = new DelayHistory();
  private final Timeline timeline = new Timeline();
  private final TimeSeriesAggregator timeSeries = new TimeSeriesAggregator();
  private final Map<List<String>, StepOrder> journeys = new HashMap<>();
  private final PriorityQueue<Pending> pending =
      new PriorityQueue<>(
          Comparator.comparingInt(Pending::second)
              .thenComparingInt(Pending::drone)
              .thenComparingLong(Pending::arrival));
  private final TeamNameLimit names;
  private final Listener listener;

  /** The users of each drone in the last covered second. */
  private final long[] users;

  private int covered;
  private int furthest;
  private long arrivals;

  /** The end of the latest snapshot that began in a covered second. */
  private int coveredSnapshotsEnd;

  private final List<Follower> followers = new ArrayList<>();

  private record Follower(RunAggregator aggregator, Part part) {}

  /** Selects what another aggregator gets. */
  @FunctionalInterface
  public interface Part {
    /** Returns a part of a drone's next snapshot. */
    MetricsSnapshot of(int drone, MetricsSnapshot all);
  }

  /**
   * The parts of a snapshot whose effect depends on the order of adding. They wait until their
   * second is covered, so that it does not matter which drone delivers first.
   */
  private record Pending(int second, int drone, long arrival, MetricsSnapshot parts) {}

  /** Receives each second of the run, in order. */
  @FunctionalInterface
  public interface Listener {
    /** Receives a second that all drones have reported. */
    void covered(Second second, Interval interval);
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
    this.users = new long[team];
    this.soFar = team == 1 ? whole : new MetricsAggregator();
  }

  /** From now on, passes a part of each snapshot on to another aggregator. */
  public void forwardTo(RunAggregator other, Part part) {
    followers.add(new Follower(other, part));
  }

  /**
   * Adds a part of a snapshot, once each.
   *
   * @param drone the index in the team
   * @param closes whether it is the last part of its seconds
   * @return what was added: step names above the limit are under "other"
   */
  public MetricsSnapshot add(int drone, MetricsSnapshot received, boolean closes) {
    // Late data must not change seconds that were passed on; the totals include it.
    int second = Math.max(covered, received.from());
    if (closes) {
      pauses
          .computeIfAbsent(second, _ -> new ArrayList<>())
          .add(drones.get(drone).newPauses(received.drone()));
    }
    MetricsSnapshot added = addToTotals(drone, received, closes);
    seconds.computeIfAbsent(second, _ -> new MetricsAggregator()).addDeferred(added);
    drones.get(drone).losses().add(second, added);
    coverUpTo(reached());
    followers.forEach(it -> it.aggregator.add(drone, it.part.of(drone, received), closes));
    return added;
  }

  /**
   * Adds a snapshot that covers no second. Its custom metrics count in the next second, where
   * thresholds over a window can see them.
   */
  public void addAfterLoad(int drone, MetricsSnapshot received, boolean closes) {
    MetricsSnapshot added = addToTotals(drone, received, closes);
    followers.forEach(it -> it.aggregator.addAfterLoad(drone, it.part.of(drone, received), closes));
    if (!added.counters().isEmpty() || !added.distributions().isEmpty()) {
      int second = Math.max(covered, received.from());
      seconds.computeIfAbsent(second, _ -> new MetricsAggregator()).addDeferred(added);
    }
  }

  private MetricsSnapshot addToTotals(int drone, MetricsSnapshot received, boolean closes) {
    drones.get(drone).add(received, closes);
    furthest = Math.max(furthest, drones.get(drone).covered());
    MetricsSnapshot added = names.limited(drone, received).of(drone);
    whole.addDeferred(added);
    added.slowest().stream().filter(each -> !each.trace().isEmpty()).forEach(slowTraced::add);
    int second = Math.max(covered, received.from());
    MetricsSnapshot parts =
        MetricsSnapshotBuilder.builder()
            .from(added.from())
            .to(added.to())
            .errors(added.errors())
            .journeys(received.journeys())
            .drone(drones.get(drone).last())
            .build();
    pending.add(new Pending(second, drone, arrivals++, parts));
    return added;
  }

  /** Adds what is pending up to and including a second. */
  private void addInOrder(int second) {
    while (!pending.isEmpty() && pending.element().second <= second) {
      Pending next = pending.remove();
      users[next.drone] = next.parts.drone().users();
      whole.addErrors(next.parts);
      for (MetricsSnapshot.Journey journey : next.parts.journeys()) {
        journeys
            .computeIfAbsent(List.of(journey.workload(), journey.scenario()), _ -> new StepOrder())
            .addAll(journey.steps());
      }
    }
  }

  /** Marks a drone as finished or lost, and stops waiting for it. */
  public void finish(int drone) {
    drones.get(drone).finish();
    coverUpTo(reached());
    followers.forEach(it -> it.aggregator.finish(drone));
  }

  /**
   * Passes on the seconds that only some drones have reported. Call when no more data will come.
   */
  public void close() {
    coverUpTo(Math.max(whole.to(), seconds.isEmpty() ? 0 : seconds.lastKey() + 1));
    addInOrder(Integer.MAX_VALUE);
    followers.forEach(it -> it.aggregator.close());
  }

  private void coverUpTo(int end) {
    while (covered < end) {
      MetricsAggregator counts =
          Objects.requireNonNullElseGet(seconds.remove(covered), MetricsAggregator::new);
      if (drones.size() != 1) {
        soFar.addTotals(counts);
      }
      addInOrder(covered);
      delays.add(counts.delay());
      coveredSnapshotsEnd = Math.max(coveredSnapshotsEnd, counts.to());
      List<Second.Losses> losses =
          drones.stream().flatMap(drone -> drone.losses().release(covered).stream()).toList();
      List<Map<String, PauseSums>> paused =
          Objects.requireNonNullElse(pauses.remove(covered), List.of());
      Second second =
          new Second(
              covered,
              counts,
              new IndexedStats(new StatsTree(counts.series(_ -> true)).second()),
              soFar,
              delays,
              losses,
              paused,
              coveredSnapshotsEnd <= covered + 1);

      Interval interval = interval(second);
      timeline.add(interval, counts.to());
      timeSeries.add(covered, counts);
      covered++;
      listener.covered(second, interval);
    }
  }

  /**
   * Returns the second that all active drones have reached, unless one is too far behind. At the
   * end, returns the furthest.
   */
  private int reached() {
    int slowest = furthest;
    for (DroneAggregator drone : drones) {
      slowest = drone.isFinished() ? slowest : Math.min(slowest, drone.covered());
    }
    return Math.max(slowest, furthest - MAX_BEHIND);
  }

  /** Returns the second up to which any drone's data has arrived. */
  public int furthest() {
    return furthest;
  }

  /** Returns the second up to which every drone's data has arrived. */
  public int covered() {
    return covered;
  }

  /** Returns every series, in order. */
  public List<SeriesStats> series() {
    return whole.series(_ -> true);
  }

  /** Orders the series of one scenario: iterations, the steps of its journey, unnamed requests. */
  public Comparator<SeriesKey> journeyOrder() {
    Map<List<String>, Map<StepOrder.NestedStep, Integer>> positions = new HashMap<>();
    journeys.forEach((scenario, order) -> positions.put(scenario, order.positions()));
    return Comparator.comparingInt(
        key -> {
          if (key.isIteration() || key.step().equals(Stats.WAITING)) {
            return -1;
          }
          return positions
              .getOrDefault(List.of(key.workload(), key.scenario()), Map.of())
              .getOrDefault(new StepOrder.NestedStep(key.parent(), key.step()), Integer.MAX_VALUE);
        });
  }

  /** Returns the custom counters. */
  public Map<String, Long> counters() {
    return Map.copyOf(whole.counters());
  }

  /** Returns the slowest traced iterations of each scenario, the slowest first. */
  public List<SlowIteration> slowestTraced() {
    return slowTraced.slowest();
  }

  /** Returns the timeline. */
  public List<Interval> intervals() {
    return timeline.intervals();
  }

  /** Returns the points of every series over time. */
  public Map<SeriesKey, List<Stats.Point>> points() {
    return timeSeries.with(seconds.tailMap(covered));
  }

  /** Returns a few of the names that could not be kept apart; empty if all were. */
  public List<String> mergedNames() {
    return names.merged();
  }

  /** Returns the intervals of the last minute. */
  public List<Interval> recent() {
    return timeline.recent();
  }

  /** Returns the sum of everything received. Errors are added when their second is covered. */
  public MetricsAggregator whole() {
    return whole;
  }

  /** Returns what each drone has sent, in the order of the team. */
  public List<DroneAggregator> drones() {
    return Collections.unmodifiableList(drones);
  }

  private Interval interval(Second second) {
    MetricsAggregator counts = second.counts();
    IterationTotals totals = counts.totals(_ -> true, true);
    Predicate<SeriesKey> succeeded = key -> key.outcome() == IterationOutcome.SUCCEEDED;
    return IntervalDataBuilder.builder()
        .fromSecond(second.number())
        .toSecond(second.end())
        .dueIterations(totals.planned())
        .startedIterations(totals.started())
        .succeededIterations(totals.succeeded())
        .failedIterations(totals.failed())
        .droppedIterations(totals.dropped().total())
        .users(
            IntStream.range(0, users.length)
                .filter(i -> !drones.get(i).isFinished() || drones.get(i).covered() >= second.end())
                .mapToLong(i -> users[i])
                .sum())
        .iterationTimesMicros(counts.times(succeeded.and(SeriesKey::isIteration)))
        .requestTimesMicros(
            counts.times(succeeded.and(key -> key.kind() == SeriesKey.Kind.REQUEST)))
        .succeededRequests(counts.count(key -> key.isRequest() && key.isServed()))
        .failedRequests(
            counts.count(key -> key.isRequest() && key.outcome() == IterationOutcome.FAILED))
        .build();
  }
}
