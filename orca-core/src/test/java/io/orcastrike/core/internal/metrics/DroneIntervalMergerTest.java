package io.orcastrike.core.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.RandomCases;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.internal.DroneHealthData;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Every snapshot is counted in exactly one interval of its drone, in whatever order snapshots
 * arrive.
 */
class DroneIntervalMergerTest {
  private static final int SEEDS = RandomCases.times(5);

  private record Sent(MetricsSnapshot snapshot, boolean closes) {}

  private record Closed(int drone, long number, MetricsSnapshot interval) {}

  private final List<Closed> closed = new ArrayList<>();

  /** What a drone sends: seconds, sometimes many at once, some in parts. */
  private static List<Sent> sent(SplittableRandom random, int longest) {
    List<Sent> sent = new ArrayList<>();
    int second = random.nextInt(4);
    for (int i = random.nextInt(40); i > 0; i--) {
      int to = second + (random.nextInt(6) == 0 ? 1 + random.nextInt(longest) : 1);
      for (int parts = random.nextInt(4) == 0 ? 3 : 1; parts > 0; parts--) {
        sent.add(new Sent(snapshot(random, second, to), parts == 1));
      }
      second = to;
    }
    return sent;
  }

  private static MetricsSnapshot snapshot(SplittableRandom random, int from, int to) {
    return Slices.of(from, to)
        .load(random.nextInt(300), random.nextInt(300), random.nextInt(30))
        .succeeded(1 + random.nextInt(20), 1 + random.nextInt(150))
        .series(Slices.key("b", "step", IterationOutcome.FAILED), 5, 1 + random.nextInt(9_000))
        .check("a", "ok", random.nextInt(9), random.nextInt(9))
        .counter("n", random.nextInt(100))
        .value("v", random.nextInt(1_000_000), random.nextInt(10))
        .error("no " + random.nextInt(2), random.nextInt(5))
        .generator(
            Slices.micros(random.nextInt(9_000)),
            Slices.micros(random.nextInt(9_000), 5),
            new DroneHealthData(random.nextInt(100) / 100.0, 0.5, random.nextInt(500)),
            false)
        .build();
  }

  @Test
  void preservesTotalsForAnyInput() {
    for (int seed = 0; seed < SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int team = 1 + random.nextInt(4);
      int longest = 1 + random.nextInt(30);
      closed.clear();
      DroneIntervalMerger intervals = new DroneIntervalMerger(team, this::close);
      List<List<Sent>> given = new ArrayList<>();
      for (int drone = 0; drone < team; drone++) {
        given.add(sent(random, longest));
      }
      give(random, intervals, given);
      intervals.close();

      for (int drone = 0; drone < team; drone++) {
        int place = drone;
        List<Closed> of = closed.stream().filter(each -> each.drone() == place).toList();
        assertSums(seed, of.stream().map(Closed::interval).toList(), given.get(drone));
        assertThat(of.stream().map(Closed::number).toList())
            .as("seed %d: no two have the same number, nor come in another order", seed)
            .isSorted()
            .doesNotHaveDuplicates();
      }
      intervals.close();
      assertThat(closed.stream().map(Closed::interval)).allMatch(each -> each.from() <= each.to());
      int before = closed.size();
      intervals.close();
      assertThat(closed).as("nothing is written twice").hasSize(before);
    }
  }

  private void close(int drone, long number, MetricsSnapshot interval) {
    closed.add(new Closed(drone, number, interval));
  }

  /** Gives it in any order across drones, with checkpoints and losses where it may be. */
  private static void give(
      SplittableRandom random, DroneIntervalMerger intervals, List<List<Sent>> given) {
    int[] next = new int[given.size()];
    int left = given.stream().mapToInt(List::size).sum();
    while (left > 0) {
      int drone = random.nextInt(given.size());
      if (next[drone] < given.get(drone).size()) {
        Sent part = given.get(drone).get(next[drone]++);
        intervals.add(drone, next[drone], part.snapshot(), part.closes());
        left--;
      }
      if (random.nextInt(15) == 0) {
        intervals.close();
      }
      if (random.nextInt(60) == 0) {
        intervals.finish(drone);
      }
    }
    intervals.finish(random.nextInt(given.size()));
  }

  private static void assertSums(int seed, List<MetricsSnapshot> intervals, List<Sent> sent) {
    MetricsAggregator expected = new MetricsAggregator();
    DistributionBuilder lag = new DistributionBuilder();
    DistributionBuilder wakeUpLag = new DistributionBuilder();
    DroneHealth worst = DroneHealthData.UNKNOWN;
    for (Sent part : sent) {
      expected.add(part.snapshot());
      if (part.closes()) {
        lag.add(part.snapshot().drone().lag());
        wakeUpLag.add(part.snapshot().drone().wakeUpLag());
        worst = worst.worst(part.snapshot().drone().health());
      }
    }
    MetricsAggregator actual = new MetricsAggregator();
    DistributionBuilder actualLag = new DistributionBuilder();
    DistributionBuilder actualWakeUpLag = new DistributionBuilder();
    DroneHealth actualWorst = DroneHealthData.UNKNOWN;
    for (MetricsSnapshot interval : intervals) {
      actual.add(interval);
      actualLag.add(interval.drone().lag());
      actualWakeUpLag.add(interval.drone().wakeUpLag());
      actualWorst = actualWorst.worst(interval.drone().health());
    }
    assertThat(actual.series(_ -> true)).as("seed %d", seed).isEqualTo(expected.series(_ -> true));
    assertThat(actual.totals(_ -> true, true)).isEqualTo(expected.totals(_ -> true, true));
    assertThat(intervals)
        .as("no text from the target")
        .allMatch(
            each ->
                each.errors().isEmpty() && each.checks().isEmpty() && each.redirects().isEmpty())
        .map(MetricsSnapshot::drone)
        .allMatch(drone -> drone.departures().isEmpty() && drone.mergedNames().isEmpty());
    assertThat(actualLag.build()).isEqualTo(lag.build());
    assertThat(actualWakeUpLag.build()).isEqualTo(wakeUpLag.build());
    assertThat(actualWorst).isEqualTo(worst);
  }

  @Test
  void buildsDisjointTenSecondIntervalsUnlessSliceIsLonger() {
    for (int seed = 0; seed < SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int longest = seed % 2 == 0 ? 1 : 1 + random.nextInt(30);
      closed.clear();
      DroneIntervalMerger intervals = new DroneIntervalMerger(1, this::close);
      List<Sent> sent = sent(random, longest);
      for (int i = 0; i < sent.size(); i++) {
        intervals.add(0, i + 1, sent.get(i).snapshot(), sent.get(i).closes());
        // A checkpoint amid the parts of a second divides it; all else is whole.
        if (sent.get(i).closes() && random.nextInt(20) == 0) {
          intervals.close();
        }
      }
      intervals.finish(0);

      int reached = 0;
      for (Closed each : closed) {
        MetricsSnapshot interval = each.interval();
        assertThat(interval.from()).as("seed %d, %s", seed, each).isGreaterThanOrEqualTo(reached);
        assertThat(interval.to() - interval.from()).isLessThanOrEqualTo(9 + longest);
        if (longest == 1) {
          assertThat((interval.to() - 1) / 10).isEqualTo(interval.from() / 10);
        }
        reached = interval.to();
      }
    }
  }

  @Test
  void closesIntervalAtTenthSecondWithLastBatchNumber() {
    DroneIntervalMerger intervals = new DroneIntervalMerger(2, this::close);
    for (int second = 0; second < 25; second++) {
      intervals.add(1, second + 1, Slices.second(second).load(1, 1, 0).build(), true);
    }
    assertThat(closed).extracting(Closed::number).containsExactly(10L, 20L);
    assertThat(closed).extracting(Closed::drone).containsOnly(1);
    assertThat(closed.get(1).interval().from()).isEqualTo(10);
    assertThat(closed.get(1).interval().to()).isEqualTo(20);
    intervals.finish(1);
    assertThat(closed).extracting(Closed::number).containsExactly(10L, 20L, 25L);
    assertThat(closed.get(2).interval().to()).isEqualTo(25);
  }

  @Test
  void emitsDataAfterDroneEndSeparately() {
    DroneIntervalMerger intervals = new DroneIntervalMerger(1, this::close);
    intervals.add(0, 1, Slices.second(0).succeeded(1, 1).build(), true);
    intervals.finish(0);
    intervals.add(0, 2, Slices.second(1).succeeded(2, 1).build(), false);
    assertThat(closed).hasSize(1);
    intervals.add(0, 3, Slices.second(1).succeeded(3, 1).build(), true);
    intervals.add(0, 4, Slices.of(2, 5).succeeded(4, 1).build(), true);
    assertThat(closed).extracting(Closed::number).containsExactly(1L, 3L, 4L);
    assertThat(closed.get(1).interval().series().get(0).count()).isEqualTo(5);
    assertThat(closed.get(2).interval().from()).isEqualTo(2);
  }

  @Test
  void reportsFinalInFlightCountAndWorstHealth() {
    DroneIntervalMerger intervals = new DroneIntervalMerger(1, this::close);
    DroneHealth hot = new DroneHealthData(0.9, 0.1, 64);
    intervals.add(
        0,
        1,
        Slices.second(0).generator(Slices.micros(5), Slices.micros(7), hot, false).build(),
        true);
    intervals.add(0, 2, Slices.second(1).succeeded(1, 1).build(), false);
    intervals.add(0, 3, Slices.second(1).build(), true);
    intervals.close();
    MetricsSnapshot.DroneStats generator = closed.get(0).interval().drone();
    assertThat(generator.health()).isEqualTo(hot);
    assertThat(generator.lag()).isEqualTo(Slices.micros(5));
    assertThat(generator.inFlight()).as("of the last second").isZero();
  }
}
