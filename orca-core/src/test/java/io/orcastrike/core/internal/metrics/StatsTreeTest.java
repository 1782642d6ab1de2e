package io.orcastrike.core.internal.metrics;

import static io.orcastrike.core.internal.metrics.SeriesKey.Kind.GROUP;
import static io.orcastrike.core.internal.metrics.SeriesKey.Kind.ITERATION;
import static io.orcastrike.core.internal.metrics.SeriesKey.Kind.PHASE;
import static io.orcastrike.core.internal.metrics.SeriesKey.Kind.REQUEST;
import static io.orcastrike.core.internal.metrics.SeriesKey.Kind.UNTIMED;
import static io.orcastrike.result.IterationOutcome.FAILED;
import static io.orcastrike.result.IterationOutcome.INTERRUPTED;
import static io.orcastrike.result.IterationOutcome.SUCCEEDED;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Stats.Point;
import io.orcastrike.result.internal.LoadPeriod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The tree of a run whose workloads were measured for 10 s, unless a test says otherwise. */
class StatsTreeTest {
  private final List<SeriesStats> series = new ArrayList<>();

  @Test
  void nestsStepsAndAddsUpOnlyRequests() {
    add(ITERATION, "", "", 1);
    add(GROUP, "", "checkout", 1);
    add(REQUEST, "checkout", "pay", 2);
    add(PHASE, "pay", "pay > first byte", 2);
    add(REQUEST, "", "home", 3);
    add(REQUEST, "", "", 4);

    assertThat(outline())
        .isEqualTo(
            "buy 9 [ITERATIONS 1, GROUP checkout 1 [REQUEST pay 2 [PHASE pay > first byte 2]],"
                + " REQUEST home 3, UNNAMED 4]");
    assertThat(run().count()).isEqualTo(9);
    assertThat(run().iterations().count()).isEqualTo(1);
    assertThat(run().requests()).extracting(Stats::name).containsExactly("pay", "home");
  }

  @Test
  void givesStepsWhoseParentHasNotEndedAnEmptyOne() {
    add(REQUEST, "visit", "home", 2);
    add(GROUP, "loop", "visit", 2);
    add(PHASE, "stream", "stream > gap", 5);

    assertThat(outline())
        .isEqualTo(
            "buy 2 [GROUP loop 0 [GROUP visit 2 [REQUEST home 2]], REQUEST stream 0 [PHASE stream >"
                + " gap 5]]");
  }

  @Test
  void keepsEverySeriesOnceIfNamesFormACircle() {
    add(GROUP, "a", "b", 1);
    add(GROUP, "b", "a", 2);
    add(REQUEST, "b", "pay", 3);
    add(GROUP, "c", "c", 4);

    assertThat(outline())
        .isEqualTo(
            "buy 3 [GROUP a 0 [GROUP b 1 [GROUP a 2, REQUEST pay 3]], GROUP c 0 [GROUP c 4]]");
  }

  @Test
  void keepsStepsThatAreNestedAsDeeplyAsThereAreNames() {
    IntStream.range(0, MetricLimits.MAX_NAMES).forEach(i -> add(GROUP, "" + i, "" + (i + 1), 1));
    add(REQUEST, "" + MetricLimits.MAX_NAMES, "pay", 3);

    assertThat(run().includingFailures().step("pay").count()).isEqualTo(3);
  }

  @Test
  void letsAGroupStandForARequestOfItsName() {
    add(GROUP, "", "login", 1);
    add(REQUEST, "login", "login", 2);
    add(PHASE, "login", "login > connect", 2);

    assertThat(outline())
        .isEqualTo("buy 2 [GROUP login 1 [REQUEST login 2 [PHASE login > connect 2]]]");
    assertThat(run().step("login").count()).isEqualTo(1);
    assertThat(run().requests()).extracting(Stats::count).containsExactly(2L);
  }

  @Test
  void addsUpAStepThatIsUsedInTwoPlaces() {
    add(GROUP, "", "a", 1);
    add(GROUP, "", "b", 1);
    add(GROUP, "a", "login", 2);
    add(GROUP, "b", "login", 3);
    add(REQUEST, "login", "token", 5);
    add(REQUEST, "", "token", 1);

    assertThat(run().count()).isEqualTo(6);
    assertThat(run().step("login").count()).isEqualTo(5);
    assertThat(run().step("token").count()).isEqualTo(6);
  }

  @Test
  void joinsAScenarioOfTwoWorkloadsAndKeepsTheFiguresOfEach() {
    add(REQUEST, "", "pay", 20);
    series.add(
        new SeriesStats(new SeriesKey("late", "buy", "pay", SUCCEEDED, false), Slices.times(6, 1)));

    Stats run =
        new StatsTree(series)
            .measured(
                name ->
                    name.equals("late")
                        ? new LoadPeriod(name, 8, 13)
                        : new LoadPeriod(name, 0, 10));

    assertThat(outline()).isEqualTo("buy 26 [REQUEST pay 26]");
    assertThat(run.scenario("buy").throughput()).hasValue(26 / 13.0);
    assertThat(run.workloads()).extracting(Stats::name).containsExactly("late", "load");
    assertThat(run.workload("late").step("pay").throughput()).hasValue(6 / 5.0);
    assertThat(run.workload("late").scenario("buy").p95()).hasValue(Duration.ofNanos(1_000));
    assertThat(run.scenario("buy").workload("load").min()).hasValue(ofMillis(1));
    assertThat(run.workload("late").workload("load").count()).isZero();
  }

  @Test
  void dividesByAtLeastOneSecond() {
    add(REQUEST, "", "pay", 10);

    assertThat(new StatsTree(series).measured(0.014).throughput()).hasValue(10);
  }

  @Test
  void findsAStepThatHasTheNameOfItsWorkload() {
    add(ITERATION, "", "", 1);
    add(REQUEST, "", "load", 2);

    assertThat(run().workload("load").step("load").count()).isEqualTo(2);
    assertThat(run().workload("load").iterations().count()).isEqualTo(1);
    assertThat(run().workload("load").scenario("buy")).isEqualTo(run().scenario("buy"));
  }

  @Test
  void addsThroughputsWithoutARoundingError() {
    IntStream.range(0, 10).forEach(i -> add(REQUEST, "", "page " + i, 1));

    assertThat(run().throughput()).hasValue(1);
  }

  @Test
  void countsWhatEndedAfterTheLoadButNotInTheThroughput() {
    series.add(pay(SUCCEEDED, false, 25).duringLoad(20).afterLoad(5).build());
    series.add(pay(FAILED, false, 5).duringLoad(4).afterLoad(1).build());

    assertThat(run().count()).isEqualTo(30);
    assertThat(run().afterLoad()).isEqualTo(6);
    assertThat(run().throughput()).hasValue(2);
    assertThat(new StatsTree(series).measured(0).throughput()).isEmpty();
  }

  @Test
  void addsWhatBeganInTheWarmUpAndEndedLaterOnlyToTheMeasuredThroughput() {
    series.add(pay(SUCCEEDED, true, 8).duringLoad(2).build());
    series.add(pay(SUCCEEDED, false, 18).build());

    Stats warmUp = new StatsTree(series).warmUp(2);

    assertThat(warmUp.count()).isEqualTo(8);
    assertThat(warmUp.throughput()).hasValue(3);
    assertThat(run().count()).isEqualTo(18);
    assertThat(run().timesMicros().count()).isEqualTo(18);
    assertThat(run().throughput()).hasValue(2);
  }

  @Test
  void timesOnlySuccessesUnlessFailuresAreIncluded() {
    series.add(pay(SUCCEEDED, false, 5).build());
    series.add(pay(FAILED, false, 0).times(Slices.micros(2_000, 2_000)).build());
    series.add(pay(INTERRUPTED, false, 0).times(Slices.micros(9_000)).build());
    series.add(
        new SeriesStats(
            new SeriesKey("load", "buy", UNTIMED, "", "", FAILED, false), Slices.micros(0, 0)));

    assertThat(run().errorRate()).hasValue(0.4);
    assertThat(run().max()).hasValue(ofMillis(1));
    assertThat(run().includingFailures().min()).hasValue(ofMillis(1));
    assertThat(run().includingFailures().step("pay").max()).hasValue(ofMillis(2));
  }

  @Test
  void addsUpStatusesSizesAndTheTimeoutsOfFailures() {
    series.add(
        pay(SUCCEEDED, false, 3)
            .statuses(Map.of("404", 1L, "200", 2L))
            .sentBytes(1)
            .receivedBytes(10)
            .build());
    series.add(pay(FAILED, false, 3).statuses(Map.of("404", 2L)).sentBytes(2).timeouts(1).build());
    series.add(pay(INTERRUPTED, false, 1).timeouts(1).build());

    assertThat(run().statuses()).containsExactly(Map.entry("200", 2L), Map.entry("404", 3L));
    assertThat(run().sentBytes()).isEqualTo(3);
    assertThat(run().receivedBytes()).isEqualTo(10);
    assertThat(run().timeouts()).isEqualTo(1);
  }

  @Test
  void addsUpPointsBySecond() {
    SeriesStats good = pay(SUCCEEDED, false, 2).build();
    SeriesStats bad = pay(FAILED, false, 3).build();
    Point early = new Point(0, 5, 0, 1, Distribution.EMPTY);
    Map<SeriesKey, List<Point>> points =
        Map.of(
            good.key(),
            List.of(new Point(5, 8, 2, 0, good.times())),
            bad.key(),
            List.of(early, new Point(5, 8, 0, 2, Distribution.EMPTY)));

    assertThat(new StatsTree(List.of(good, bad), points).measured(8).points())
        .containsExactly(early, new Point(5, 8, 2, 2, good.times()));
  }

  @Test
  void givesEachNamedPercentile() {
    Distribution times = Slices.micros(LongStream.rangeClosed(1, 100).toArray());
    series.add(new SeriesStats(new SeriesKey("load", "buy", "pay", SUCCEEDED, false), times));

    assertThat(List.of(run().p50(), run().p90(), run().p95(), run().p99()))
        .map(time -> time.orElseThrow().toNanos())
        .containsExactly(50_000L, 90_000L, 95_000L, 99_000L);
  }

  @Test
  void hasOnlyACountOfZeroForAnUnknownName() {
    add(REQUEST, "", "pay", 1);

    assertThat(
            List.of(run().step("buy"), run().step(""), run().scenario("pay"), run().iterations()))
        .allSatisfy(
            none -> {
              assertThat(none.count()).isZero();
              assertThat(none.errorRate()).isEmpty();
              assertThat(none.throughput()).isEmpty();
              assertThat(none.p95()).isEmpty();
              assertThat(none.mean()).isEmpty();
            });
  }

  private void add(SeriesKey.Kind kind, String parent, String step, long count) {
    SeriesKey key = new SeriesKey("load", "buy", kind, parent, step, SUCCEEDED, false);
    series.add(new SeriesStats(key, Slices.times(count, 1_000)));
  }

  /** Begins a series of requests that took 1 ms. */
  private static SeriesStatsBuilder pay(IterationOutcome outcome, boolean warmUp, long count) {
    SeriesKey key = new SeriesKey("load", "buy", "pay", outcome, warmUp);
    return SeriesStatsBuilder.builder(new SeriesStats(key, Slices.times(count, 1_000)));
  }

  private Stats run() {
    return new StatsTree(series).measured(10);
  }

  private String outline() {
    return run().children().stream()
        .map(StatsTreeTest::outline)
        .collect(Collectors.joining())
        .replace("SCENARIO ", "");
  }

  private static String outline(Stats node) {
    List<String> children = node.children().stream().map(StatsTreeTest::outline).toList();
    return (node.kind() + " " + node.name()).strip()
        + " "
        + node.count()
        + (children.isEmpty() ? "" : " " + children);
  }
}
