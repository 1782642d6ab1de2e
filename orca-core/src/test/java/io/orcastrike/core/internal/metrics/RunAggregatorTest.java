package io.orcastrike.core.internal.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.load.Plans;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Interval;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.SlowIterationData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RunAggregatorTest {

  @Test
  void aggregatesExactlyInAnyOrder() {
    MetricsSnapshot one =
        Slices.second(0).load(5, 5, 0).succeeded(3, 10).check("a", "ok", 1, 2).build();
    MetricsSnapshot two =
        Slices.second(1).load(7, 6, 1).succeeded(4, 20).counter("n", 3).value("v", 5).build();
    MetricsAggregator forward = new MetricsAggregator();
    forward.add(one);
    forward.add(two);
    MetricsAggregator backward = new MetricsAggregator();
    backward.add(two);
    backward.add(one);

    assertThat(forward.series(_ -> true)).isEqualTo(backward.series(_ -> true));
    assertThat(forward.totals(_ -> true, true)).isEqualTo(backward.totals(_ -> true, true));
    assertThat(forward.checks()).isEqualTo(backward.checks());
    assertThat(forward.counters()).isEqualTo(backward.counters());
    assertThat(forward.distributions()).isEqualTo(backward.distributions());
    assertThat(forward.series(SeriesKey::isIteration))
        .extracting(SeriesStats::count)
        .containsExactly(7L);
    assertThat(forward.totals(_ -> true, true).planned()).isEqualTo(12);
    assertThat(forward.check("ok").failed()).isEqualTo(2);
  }

  @Test
  void mergesManyDronesIntoSameHistogramAsOne() {
    List<List<MetricsSnapshot>> sent = sent(7, 3);
    RunAggregator many = aggregator(7);
    RunAggregator one = aggregator(1);
    for (int second = 0; second < 10; second++) {
      for (int drone = 0; drone < 7; drone++) {
        many.add(drone, sent.get(drone).get(second), true);
        one.add(0, sent.get(drone).get(second), drone == 6);
      }
    }

    assertThat(many.series()).extracting(part -> part.times().encoded()).isNotEmpty();
    for (int i = 0; i < many.series().size(); i++) {
      assertThat(many.series().get(i).times().encoded())
          .isEqualTo(one.series().get(i).times().encoded());
    }
  }

  /** Enough data for times to be merged on several threads, and before they are read. */
  @Test
  void mergesEachSecondOfALargeTeamExactly() {
    int drones = 60;
    SplittableRandom random = new SplittableRandom(1);
    Map<String, DistributionBuilder> expected = new HashMap<>();
    Map<String, Distribution> merged = new HashMap<>();
    RunAggregator aggregation =
        new RunAggregator(
            drones,
            Set.of(),
            (second, _) ->
                second
                    .counts()
                    .series(_ -> true)
                    .forEach(
                        each -> merged.put(each.key().step() + second.number(), each.times())));
    for (int second = 0; second < 2; second++) {
      for (int drone = 0; drone < drones; drone++) {
        List<SeriesStats> series = new ArrayList<>();
        for (String step : IntStream.range(0, 100).mapToObj(i -> i + " in ").toList()) {
          long[] times = random.longs(100, 0, 50_000).toArray();
          for (String sum : List.of(step + second, step + "all")) {
            LongStream.of(times)
                .forEach(expected.computeIfAbsent(sum, _ -> new DistributionBuilder())::record);
          }
          SeriesKey key = new SeriesKey("load", "a", step, IterationOutcome.SUCCEEDED, false);
          series.add(new SeriesStats(key, Slices.micros(times)));
        }
        MetricsSnapshot empty = Slices.second(second).build();
        aggregation.add(drone, MetricsSnapshotBuilder.builder(empty).series(series).build(), true);
      }
    }

    aggregation.series().forEach(each -> merged.put(each.key().step() + "all", each.times()));
    assertThat(merged).hasSameSizeAs(expected);
    expected.forEach((sum, times) -> assertThat(merged.get(sum)).as(sum).isEqualTo(times.build()));
  }

  @Test
  void addsUpTheTimesOfASingleDroneOnlyOnce() {
    List<MetricsAggregator> totals = new ArrayList<>();
    RunAggregator aggregation =
        new RunAggregator(1, Set.of(), (second, _) -> totals.add(second.whole()));
    SeriesKey key = new SeriesKey("load", "a", "pay", IterationOutcome.SUCCEEDED, false);
    aggregation.add(
        0,
        MetricsSnapshotBuilder.builder(Slices.second(0).build())
            .series(List.of(new SeriesStats(key, Slices.micros(1, 2, 3))))
            .build(),
        true);

    assertThat(totals).singleElement().isSameAs(aggregation.whole());
    assertThat(aggregation.whole().timesOf(key).count()).isEqualTo(3);
  }

  @Test
  void keepsSlowestTracedIterationsBesideSlowerOnes() {
    RunAggregator aggregation = aggregator(2);
    Slices untraced = Slices.second(0);
    Slices traced = Slices.second(0);
    for (long number = 1; number <= 7; number++) {
      untraced.slow(100 + number, 1_000 + number);
      SlowIteration fast = Slices.second(0).slow(number, number).build().slowest().getFirst();
      traced.slow(SlowIterationData.toBuilder(fast).trace("4bf9").build());
    }
    aggregation.add(0, untraced.build(), true);
    aggregation.add(1, traced.build(), true);

    assertThat(aggregation.whole().slowest())
        .extracting(SlowIteration::number)
        .containsExactly(107L, 106L, 105L, 104L, 103L);
    assertThat(aggregation.slowestTraced())
        .extracting(SlowIteration::number)
        .containsExactly(7L, 6L, 5L, 4L, 3L);
  }

  @Test
  void requestsOfDronesAddUpToThoseOfTheRun() {
    RunAggregator aggregation = aggregator(2);
    for (int drone = 0; drone < 2; drone++) {
      Slices second = Slices.second(0);
      for (SeriesKey.Kind kind : SeriesKey.Kind.values()) {
        String step =
            kind == SeriesKey.Kind.ITERATION || kind == SeriesKey.Kind.UNTIMED ? "" : kind.name();
        for (IterationOutcome outcome : IterationOutcome.values()) {
          second.series(new SeriesKey("load", "a", kind, "", step, outcome, true), 7, 900);
          second.series(
              new SeriesKey("load", "a", kind, "", step, outcome, false), 10 + drone, 1 + drone);
        }
      }
      aggregation.add(drone, second.build(), true);
    }

    // Each drone has timed and untimed requests, with three outcomes.
    List<DroneAggregator> drones = aggregation.drones();
    assertThat(drones).extracting(DroneAggregator::requests).containsExactly(60L, 66L);
    assertThat(drones).extracting(DroneAggregator::failedRequests).containsExactly(20L, 22L);
    assertThat(drones)
        .extracting(DroneAggregator::requestTimes)
        .containsExactly(Slices.times(10, 1_000), Slices.times(11, 2_000));
    Stats run = new StatsTree(aggregation.series()).measured(1);
    assertThat(run.count()).isEqualTo(60 + 66);
    assertThat(run.failed()).isEqualTo(20 + 22);
    assertThat(run.timesMicros())
        .isEqualTo(drones.get(0).requestTimes().plus(drones.get(1).requestTimes()));
  }

  @Test
  void waitsAtMostNinetySecondsForDroneResults() {
    RunAggregator aggregation = aggregator(2);
    for (int second = 0; second < 100; second++) {
      aggregation.add(0, Slices.second(second).load(3, 3, 0).build(), true);
    }
    assertThat(aggregation.covered()).isEqualTo(10);
    aggregation.add(1, Slices.second(0).load(3, 3, 0).build(), true);
    assertThat(aggregation.whole().totals(_ -> true, true).started()).isEqualTo(303);
  }

  @Test
  void preventsOneDroneFromExhaustingNameLimit() {
    RunAggregator aggregation = aggregator(2);
    for (int i = 0; i < 2_000; i++) {
      aggregation.add(0, Slices.second(0).series(step("hostile " + i), 1, 1).build(), false);
    }
    for (int i = 0; i < 50; i++) {
      aggregation.add(1, Slices.second(0).series(step("honest " + i), 1, 1).build(), false);
    }
    assertThat(aggregation.series())
        .filteredOn(part -> part.key().step().startsWith("honest"))
        .hasSize(50);
    assertThat(aggregation.series()).hasSize(1_000 + 50 + 1);
    assertThat(aggregation.mergedNames()).contains("hostile 1000");
  }

  @Test
  void keepsFewerPointsOfEachSeriesIfThereAreMany() {
    RunAggregator aggregation = aggregator(1);
    for (int second = 0; second < 110; second++) {
      Slices snapshot = Slices.second(second);
      IntStream.range(0, 1_000).forEach(i -> snapshot.series(step("step " + i), 1, 1));
      aggregation.add(0, snapshot.build(), true);
    }

    assertThat(aggregation.points().get(step("step 7")))
        .hasSize(110 / 5)
        .allMatch(point -> point.succeeded() == 5);
  }

  @Test
  void preventsOneDroneFromExhaustingStatusLimit() {
    RunAggregator aggregation = aggregator(2);
    for (int i = 0; i < 1_000; i++) {
      aggregation.add(0, withStatus("hostile " + i), false);
    }
    aggregation.add(1, withStatus("200"), false);

    Map<String, Long> statuses = aggregation.series().getFirst().statuses();
    assertThat(statuses)
        .containsEntry("200", 1L)
        .containsKey(Stats.OTHER)
        .hasSizeLessThanOrEqualTo(SeriesStats.MAX_STATUSES + 1);
    assertThat(statuses.values().stream().reduce(0L, Long::sum)).isEqualTo(1_001);
  }

  private static MetricsSnapshot withStatus(String status) {
    SeriesStats call = new SeriesStats(step("pay"), Slices.micros(1));
    return Slices.second(0)
        .series(SeriesStatsBuilder.builder(call).statuses(Map.of(status, 1L)).build())
        .build();
  }

  @Test
  void doesNotTakeTheOtherValuesForAShare() {
    RunAggregator aggregation = aggregator(1);
    Slices snapshot = Slices.second(0);
    IntStream.rangeClosed(0, MetricLimits.MAX_NAMES).forEach(i -> snapshot.share("hit " + i, 1, 2));
    aggregation.add(0, snapshot.value("size", 70).build(), true);

    assertThat(aggregation.whole().distributions().get("hit 0").isShare()).isTrue();
    assertThat(aggregation.whole().distributions().get(Stats.OTHER).isShare()).isFalse();
  }

  private static SeriesKey step(String name) {
    return Slices.key("browse", name, IterationOutcome.SUCCEEDED);
  }

  @Test
  void completesSecondWhenAllDronesReported() {
    RunAggregator aggregation = aggregator(2);
    aggregation.add(0, Slices.second(0).load(3, 3, 0).build(), true);
    aggregation.add(0, Slices.second(1).load(3, 3, 0).build(), true);
    assertThat(aggregation.covered()).isZero();
    assertThat(aggregation.intervals()).isEmpty();

    aggregation.add(1, Slices.second(0).load(4, 4, 0).build(), true);
    assertThat(aggregation.covered()).isEqualTo(1);
    assertThat(aggregation.intervals()).extracting(Interval::startedIterations).containsExactly(7L);
  }

  @Test
  void completesSecondOnlyAfterLastPart() {
    RunAggregator aggregation = aggregator(1);
    aggregation.add(0, Slices.second(0).succeeded(5, 1).build(), false);
    assertThat(aggregation.covered()).isZero();
    aggregation.add(0, Slices.second(0).succeeded(6, 1).build(), true);

    assertThat(aggregation.covered()).isEqualTo(1);
    assertThat(aggregation.intervals())
        .extracting(Interval::succeededIterations)
        .containsExactly(11L);
  }

  @Test
  void stopsWaitingForFinishedDrone() {
    RunAggregator aggregation = aggregator(3);
    for (int second = 0; second < 5; second++) {
      aggregation.add(0, Slices.second(second).build(), true);
    }
    aggregation.add(1, Slices.second(0).build(), true);
    assertThat(aggregation.covered()).isZero();
    aggregation.finish(2);
    assertThat(aggregation.covered()).isEqualTo(1);
    aggregation.finish(1);
    assertThat(aggregation.covered()).isEqualTo(5);
  }

  @Test
  void completesAllReportedSecondsAtEnd() {
    RunAggregator aggregation = aggregator(2);
    aggregation.add(0, Slices.of(0, 3).load(1, 1, 0).build(), true);
    aggregation.finish(0);
    aggregation.finish(1);

    assertThat(aggregation.covered()).isEqualTo(3);
    assertThat(aggregation.intervals()).map(Interval::toSecond).containsExactly(2, 3);
  }

  @Test
  void includesLateDataInTotals() {
    RunAggregator aggregation = aggregator(2);
    aggregation.finish(1);
    aggregation.add(0, Slices.second(0).succeeded(1, 1).build(), true);
    aggregation.add(0, Slices.second(1).succeeded(1, 1).build(), true);
    aggregation.add(1, Slices.second(0).succeeded(5, 1).build(), true);
    aggregation.add(0, Slices.second(2).succeeded(1, 1).build(), true);

    assertThat(aggregation.series().get(0).count()).isEqualTo(8);
    assertThat(aggregation.intervals())
        .extracting(Interval::succeededIterations)
        .containsExactly(1L, 1L, 6L);
  }

  @Test
  void keepsAThousandNamesPlusThresholdNames() {
    Plan plan = Slices.plan(Metric.p95().scenario("a").step("judged").below(Duration.ofMillis(10)));
    RunAggregator aggregation =
        new RunAggregator(1, Plans.runPlan(plan).thresholdNames(), (_, _) -> {});
    Slices snapshots = Slices.second(0);
    for (int i = 0; i < 1_300; i++) {
      snapshots.series(Slices.key("a", "step " + i, IterationOutcome.SUCCEEDED), 1, 1);
    }
    snapshots.series(Slices.key("a", "judged", IterationOutcome.SUCCEEDED), 1, 1).succeeded(1, 1);
    aggregation.add(0, snapshots.build(), true);

    assertThat(aggregation.mergedNames()).contains("step 1000");
    assertThat(aggregation.series()).hasSize(1_000 + 3);
    assertThat(aggregation.series())
        .filteredOn(part -> part.key().step().equals(Stats.OTHER))
        .extracting(SeriesStats::count)
        .containsExactly(300L);
    assertThat(aggregation.series())
        .extracting(part -> part.key().step())
        .contains("judged", "step 0", "");
  }

  @Test
  void matchesTotalsReportedByDrone() {
    RunAggregator aggregation = aggregator(1);
    CountAggregator sums = new CountAggregator();
    for (MetricsSnapshot snapshot : sent(1, 5).get(0)) {
      sums.add(snapshot);
      aggregation.add(0, snapshot, true);
    }
    assertThat(aggregation.drones().getFirst().agrees(sums.build())).isTrue();
    sums.add(Slices.second(10).succeeded(1, 1).build());
    assertThat(aggregation.drones().getFirst().agrees(sums.build())).isFalse();
  }

  @Test
  void matchesDroneTotalsWhenNamesAreGrouped() {
    RunAggregator aggregation = aggregator(1);
    Slices snapshots = Slices.second(0);
    for (int i = 0; i < 400; i++) {
      snapshots.series(Slices.key("a", "step " + i, IterationOutcome.SUCCEEDED), 1, 1);
    }
    CountAggregator sums = new CountAggregator();
    sums.add(snapshots.build());
    aggregation.add(0, snapshots.build(), true);

    assertThat(aggregation.drones().getFirst().agrees(sums.build())).isTrue();
  }

  @Test
  void stopsCountingTheUsersOfALostDrone() {
    RunAggregator aggregation = aggregator(2);
    IntFunction<MetricsSnapshot> withUsers =
        second ->
            Slices.second(second)
                .generator(Distribution.EMPTY, Distribution.EMPTY, DroneHealthData.UNKNOWN, false)
                .build();
    aggregation.add(0, withUsers.apply(0), true);
    aggregation.add(1, withUsers.apply(0), true);

    aggregation.finish(1);
    aggregation.add(0, withUsers.apply(1), true);

    assertThat(aggregation.intervals()).map(Interval::users).containsExactly(14L, 7L);
  }

  @Test
  void reportsUsersAtEndOfSecond() {
    RunAggregator aggregation = aggregator(2);
    for (int drone = 0; drone < 2; drone++) {
      aggregation.add(
          drone,
          Slices.second(0)
              .load(20, 18, 1)
              .succeeded(10, 5)
              .failed(2, 5)
              .series(Slices.key("a", "", IterationOutcome.INTERRUPTED), 1, 5)
              .generator(Distribution.EMPTY, Distribution.EMPTY, DroneHealthData.UNKNOWN, false)
              .build(),
          true);
    }
    Interval second = aggregation.intervals().get(0);

    assertThat(second.dueIterations()).isEqualTo(40);
    assertThat(second.startedIterations()).isEqualTo(36);
    assertThat(second.succeededIterations()).isEqualTo(20);
    assertThat(second.failedIterations()).isEqualTo(4);
    assertThat(second.droppedIterations()).isEqualTo(2);
    assertThat(second.users()).isEqualTo(14);
    assertThat(second.iterationTimesMicros().count()).isEqualTo(20);
    assertThat(second.requestTimesMicros().count()).isEqualTo(20);
    assertThat(second.succeededRequests()).isEqualTo(20);
    assertThat(second.failedRequests()).isEqualTo(4);
  }

  private static List<List<MetricsSnapshot>> sent(int team, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<List<MetricsSnapshot>> sent = new ArrayList<>();
    for (int drone = 0; drone < team; drone++) {
      List<MetricsSnapshot> snapshots = new ArrayList<>();
      for (int second = 0; second < 10; second++) {
        snapshots.add(
            Slices.second(second)
                .load(random.nextInt(300), random.nextInt(300), random.nextInt(30))
                .succeeded(random.nextInt(300), 1 + random.nextInt(150))
                .failed(random.nextInt(50), 1 + random.nextInt(1_500))
                .series(
                    Slices.key("b", "step", IterationOutcome.SUCCEEDED),
                    5,
                    1 + random.nextInt(9_000))
                .check("a", "ok", random.nextInt(9), random.nextInt(9))
                .counter("n", random.nextInt(100))
                .value("v", random.nextInt(1_000_000), random.nextInt(10))
                .build());
      }
      sent.add(snapshots);
    }
    return sent;
  }

  private static RunAggregator aggregator(int team) {
    return new RunAggregator(team, Set.of(), (_, _) -> {});
  }
}
