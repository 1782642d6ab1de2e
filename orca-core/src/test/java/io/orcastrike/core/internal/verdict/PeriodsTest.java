package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.checkRate;
import static io.orcastrike.api.Metric.count;
import static io.orcastrike.api.Metric.counter;
import static io.orcastrike.api.Metric.dropped;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.max;
import static io.orcastrike.api.Metric.mean;
import static io.orcastrike.api.Metric.p50;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.throughput;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.result.Verdict.FAILED;
import static io.orcastrike.result.Verdict.PASSED;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Thresholds with {@code from} and {@code until}, on a load of 30 s. */
class PeriodsTest {
  private static final ArrivalRate LOAD = arrivalRate(perSecond(100)).hold(ofSeconds(30));
  private static final Threshold MAX = max().below(ofMillis(100));
  private static final Threshold P95 = p95().below(ofMillis(100));
  private static final UnaryOperator<Slices> GOOD = s -> s.iterations(100, 0, 10);
  private static final UnaryOperator<Slices> SLOW = s -> s.iterations(100, 0, 500);

  /** The target is slow between two times. */
  private static ScriptedRun slow(int from, int until, Threshold threshold) {
    return ScriptedRun.of(LOAD, threshold)
        .seconds(from, GOOD)
        .seconds(until - from, SLOW)
        .seconds(30 - until, GOOD);
  }

  private static Threshold during(int from, int until, Threshold threshold) {
    return threshold.from(ofSeconds(from)).until(ofSeconds(until));
  }

  private static double observed(ScriptedRun run) {
    return run.result().observed().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"9, PASSED", "10, FAILED", "19, FAILED", "20, PASSED"})
  void holdsWhatEndedInItsSeconds(int slowSecond, State expected) {
    for (Metric.Latency metric : List.of(max(), max().iterations(), max().scenario("a"))) {
      Threshold threshold = during(10, 20, metric.below(ofMillis(100)));
      assertThat(slow(slowSecond, slowSecond + 1, threshold).state()).isEqualTo(expected);
    }
  }

  @Test
  void needsOnlyOneOfItsEnds() {
    assertThat(slow(0, 10, MAX.from(ofSeconds(10))).verdict()).isEqualTo(PASSED);
    assertThat(slow(29, 30, MAX.until(ofSeconds(29))).verdict()).isEqualTo(PASSED);
    assertThat(slow(0, 0, MAX.from(ofSeconds(10))).second(SLOW).verdict())
        .as("after the load")
        .isEqualTo(FAILED);
  }

  @Test
  void saysWhenItFailedInSecondsOfTheRun() {
    ScriptedRun run = slow(5, 15, during(10, 20, P95));
    assertThat(run.period().from()).hasSeconds(10);
    assertThat(run.notices())
        .containsExactly(
            "p95 of all requests from 00:10 until 00:20 was 500 ms, limit 100 ms; it"
                + " failed from 00:10 (100 arrivals a second) to 00:15, and then recovered");
  }

  @Test
  void judgesEveryMetricThatHasWindows() {
    Threshold[] thresholds =
        Stream.of(
                errorRate().below(0.5),
                errorRate().step("pay").below(0.5),
                checkRate("ok").above(0.5),
                counter("n").below(99),
                count().below(999),
                dropped().below(0.5),
                Metric.meanOf("v").below(9),
                Metric.share("hit").above(0.5),
                mean().eachRequest().below(ofMillis(99)))
            .map(each -> during(2, 4, each))
            .toArray(Threshold[]::new);
    UnaryOperator<Slices> outside =
        s ->
            s.load(99, 0, 99)
                .requests("pay", 1, 999, 900)
                .check("a", "ok", 0, 99)
                .counter("n", 99)
                .value("v", 99)
                .share("hit", 0, 99);
    UnaryOperator<Slices> inside =
        s ->
            s.load(10, 8, 2)
                .requests("pay", 9, 1, 2)
                .check("a", "ok", 3, 1)
                .counter("n", 3)
                .value("v", 1.5)
                .share("hit", 3, 5);
    RunReport report =
        ScriptedRun.of(thresholds)
            .seconds(2, outside)
            .seconds(2, inside)
            .seconds(2, outside)
            .report();
    assertThat(report.thresholds().subList(0, thresholds.length))
        .allMatch(each -> each.state() == State.PASSED)
        .map(each -> each.observed().orElseThrow())
        .containsExactly(0.1, 0.1, 0.75, 6.0, 20.0, 0.2, 1.5, 0.6, 2.0);
  }

  @Test
  void judgesOnlyWindowsThatLieInIt() {
    Threshold windowed = during(10, 28, p50().below(ofMillis(100))).over(ofSeconds(5));
    assertThat(slow(0, 12, windowed).state()).as("two of five seconds").isEqualTo(State.PASSED);
    assertThat(slow(26, 30, windowed).state()).isEqualTo(State.PASSED);
    assertThat(slow(0, 13, windowed).period().from()).hasSeconds(10);
    assertThat(slow(25, 30, windowed).period().from()).hasSeconds(25);
  }

  @Test
  void abortsOnlyWithinIt() {
    for (Threshold threshold : List.of(P95, P95.over(ofSeconds(1)))) {
      Threshold aborting = during(10, 20, threshold).abort();
      ScriptedRun early = ScriptedRun.of(LOAD, aborting).seconds(10, SLOW);
      assertThat(early.aborts()).isFalse();
      assertThat(early.second(SLOW).aborts()).isTrue();
      assertThat(slow(20, 30, aborting).aborts()).isFalse();
    }
  }

  @Test
  void leavesOutTheWarmUpButCountsFromTheStartOfTheRun() {
    SeriesKey warm = new SeriesKey("load", "a", "", IterationOutcome.SUCCEEDED, true);
    ScriptedRun run =
        ScriptedRun.of(
                LOAD.warmUp(ofSeconds(10)),
                during(5, 15, MAX),
                during(5, 15, throughput().above(perSecond(1))))
            .seconds(10, s -> s.series(warm, 7, 500))
            .seconds(5, GOOD)
            .seconds(15, s -> s.iterations(1, 0, 500));
    assertThat(run.state()).isEqualTo(State.PASSED);
    assertThat(run.result("throughput").observed()).hasValue(100);
  }

  @Test
  void dividesAThroughputByItsPartOfTheLoad() {
    Function<Threshold, ScriptedRun> rising =
        threshold ->
            ScriptedRun.of(LOAD, threshold)
                .seconds(20, s -> s.iterations(40, 0, 10))
                .seconds(10, GOOD)
                .seconds(5, s -> s.iterations(7, 0, 10));
    Threshold rate = throughput().atLeast(perSecond(100));
    assertThat(observed(rising.apply(rate.until(ofSeconds(20))))).isEqualTo(40);
    assertThat(observed(rising.apply(during(15, 25, rate)))).isEqualTo(70);
    assertThat(observed(rising.apply(rate.from(ofSeconds(20))))).isEqualTo(100);
    assertThat(rising.apply(rate.from(ofSeconds(20)).over(ofSeconds(3))).verdict())
        .isEqualTo(PASSED);
  }

  @Test
  void dividesTheThroughputOfARequestThatAppearsLateByTheWholePeriod() {
    for (Metric.Throughput metric : List.of(throughput().eachRequest(), throughput().step("pay"))) {
      ScriptedRun run =
          ScriptedRun.of(LOAD, metric.above(perSecond(5)).from(ofSeconds(10)))
              .seconds(28, GOOD)
              .seconds(2, s -> s.requests("pay", 10, 0, 5));
      assertThat(observed(run)).as("%s", metric).isEqualTo(1);
    }
  }

  @Test
  void isInconclusiveWithoutDataButCountsZero() {
    Function<Threshold, ScriptedRun> gap =
        threshold ->
            ScriptedRun.of(LOAD, during(10, 14, threshold))
                .seconds(10, GOOD)
                .idle(4)
                .seconds(16, GOOD);
    assertThat(gap.apply(P95).verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(gap.apply(P95).notices())
        .containsExactly(
            "p95 of all requests from 00:10 until 00:14 has no data: nothing was measured for this"
                + " metric");
    assertThat(gap.apply(errorRate().below(0.1)).state()).isEqualTo(State.NO_DATA);
    assertThat(observed(gap.apply(count().atMost(0)))).isZero();
    assertThat(observed(gap.apply(throughput().above(perSecond(1))))).isZero();
  }

  @Test
  void hasNoDataIfTheRunEndedBeforeIt() {
    for (Threshold threshold : List.of(P95, throughput().above(perSecond(1)))) {
      assertThat(ScriptedRun.of(LOAD, threshold.from(ofSeconds(20))).seconds(10, GOOD).state())
          .isEqualTo(State.NO_DATA);
    }
  }

  /** Scenario "a" has 10 successes a second for 10 s, and then "c" has 20 for as long. */
  private static ScriptedRun oneAfterTheOther(int failuresOfA, Threshold threshold) {
    ArrivalRate load = arrivalRate(perSecond(20)).hold(ofSeconds(10));
    Plan plan =
        Plan.named("plan")
            .load("load", load)
            .scenario("a", _ -> {})
            .load("other", load)
            .startAfter(ofSeconds(10))
            .scenario("c", _ -> {})
            .threshold(threshold)
            .build();
    SeriesKey late = Slices.key("c", "", IterationOutcome.SUCCEEDED);
    return new ScriptedRun(plan, 1)
        .seconds(10, s -> s.iterations(10, failuresOfA, 5))
        .seconds(10, s -> s.load("other", 20, 20, 0, 0).series(late, 20, 5));
  }

  @Test
  void liftsTheDefaultsOnlyWithinIt() {
    Threshold lenient = errorRate().below(0.5);
    ScriptedRun missed = oneAfterTheOther(2, lenient.from(ofSeconds(10)));
    assertThat(missed.state()).isEqualTo(State.PASSED);
    assertThat(missed.verdict()).isEqualTo(FAILED);
    assertThat(oneAfterTheOther(2, lenient.from(ofSeconds(9))).verdict()).isEqualTo(FAILED);
    assertThat(oneAfterTheOther(2, lenient.until(ofSeconds(10))).verdict()).isEqualTo(PASSED);
  }

  @Test
  void dividesByTheTimeInWhichAnyWorkloadRan() {
    Threshold rate = throughput().above(perSecond(1));
    assertThat(observed(oneAfterTheOther(0, during(5, 12, rate))))
        .isCloseTo((5 * 10 + 2 * 20) / 7.0, within(1e-6));
    assertThat(observed(oneAfterTheOther(0, during(10, 12, rate)))).isEqualTo(20);
  }
}
