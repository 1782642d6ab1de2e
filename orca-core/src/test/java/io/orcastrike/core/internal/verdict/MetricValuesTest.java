package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Rates;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What each metric measures, and how uncertain that is. */
class MetricValuesTest {
  private static final Duration BOUND = ofMillis(100);

  private UnaryOperator<Slices> content = second -> second;

  private ScriptedRun run(Threshold threshold) {
    return ScriptedRun.of(threshold).second(content);
  }

  private double value(Threshold threshold) {
    return run(threshold).result().observed().orElseThrow();
  }

  private void assertMillis(Metric.Latency metric, double millis) {
    assertThat(value(metric.below(BOUND)))
        .as("%s", metric)
        .isCloseTo(millis, within(millis / 1_000));
  }

  @Test
  void readsTheLatencyOfSuccessesButTheMaximumOfAll() {
    content = s -> s.succeeded(90, 10).failed(10, 500);

    assertMillis(Metric.p99(), 10);
    assertMillis(Metric.mean(), 10);
    assertMillis(Metric.max(), 500);
    assertMillis(Metric.p99().includingFailures(), 500);
    assertMillis(Metric.p90().includingFailures(), 10);
  }

  @Test
  void readsIterationsAndStepsSeparately() {
    content = s -> s.succeeded(5, 30).step("card", 7, 0, 3);

    assertMillis(Metric.p50(), 3);
    assertMillis(Metric.p50().iterations(), 30);
    assertMillis(Metric.p50().scenario("a").step("card"), 3);
    assertMillis(Metric.max().step("card"), 3);
  }

  @Test
  void selectsAScenarioAndNeverTheWarmUp() {
    SeriesKey warm = new SeriesKey("load", "a", "", IterationOutcome.SUCCEEDED, true);
    content =
        s ->
            s.succeeded(5, 10)
                .series(Slices.key("b", "", IterationOutcome.SUCCEEDED), 5, 90)
                .series(warm, 50, 900);

    assertMillis(Metric.max().scenario("a"), 10);
    assertMillis(Metric.max().scenario("b"), 90);
    assertMillis(Metric.mean(), 50);
    assertThat(value(Metric.throughput().above(perSecond(1)))).isEqualTo(10);
  }

  @Test
  void countsInterruptedIterationsAsNotFailed() {
    content =
        s ->
            s.iterations(90, 10, 10)
                .series(Slices.key("a", "", IterationOutcome.INTERRUPTED), 100, 10)
                .step("cart", 96, 0, 10)
                .step("card", 1, 3, 10);
    assertThat(value(Metric.errorRate().iterations().below(0.01))).isEqualTo(0.05);
    assertThat(value(Metric.errorRate().below(0.01)))
        .as("7 failed outside of a request")
        .isEqualTo(10.0 / 107);
    assertThat(value(Metric.errorRate().scenario("a").step("card").below(0.01))).isEqualTo(0.75);
  }

  /** A steady load puts the journeys that it cuts off in this series. */
  @Test
  void reportDoesNotDiluteErrorRateWithUnmeasuredIterations() {
    SeriesKey cutOff = new SeriesKey("load", "a", "", IterationOutcome.INTERRUPTED, true);
    content = s -> s.iterations(80, 20, 30).series(cutOff, 100, 900);

    assertThat(ScriptedRun.of().second(content).report().measured().iterations().errorRate())
        .hasValue(0.2);
  }

  @Test
  void readsChecksOfAllScenarios() {
    content = s -> s.check("a", "ok", 8, 1).check("b", "ok", 0, 1).check("a", "x", 0, 9);

    assertThat(value(Metric.checkRate("ok").above(0.9))).isEqualTo(0.8);
    assertThat(run(Metric.checkRate("none").above(0.9)).state()).isEqualTo(State.NO_DATA);
  }

  @Test
  void readsCountersAndDistributions() {
    content = s -> s.counter("bytes", 70).value("size", 1, 2, 3, 10);

    assertThat(value(Metric.counter("bytes").below(9))).isEqualTo(70);
    assertThat(value(Metric.percentileOf("size", 50).below(3))).isEqualTo(2);
    assertThat(value(Metric.maxOf("size").above(3))).isEqualTo(10);
    assertThat(value(Metric.meanOf("size").below(9))).isEqualTo(4);
    assertThat(run(Metric.maxOf("none").below(9)).state()).isEqualTo(State.NO_DATA);
  }

  @Test
  void readsACounterThatWasNeverCountedAsZero() {
    assertThat(run(Metric.counter("retries").below(9)).result())
        .returns(State.PASSED, ThresholdResult::state)
        .returns(OptionalDouble.of(0), ThresholdResult::observed)
        .returns("never counted", ThresholdResult::explanation);
    assertThat(run(Metric.counter("orders").above(9)).state()).isEqualTo(State.FAILED);
  }

  @Test
  void dividesThroughputByIdleSecondsAsWell() {
    Threshold threshold = Metric.throughput().above(perSecond(5));
    content = s -> s.iterations(50, 50, 1);

    assertThat(run(threshold).idle(3).result().observed()).hasValue(12.5);
    assertThat(ScriptedRun.of(threshold).second(s -> s.failed(5, 1)).result().observed())
        .hasValue(0);
    assertThat(ScriptedRun.of(threshold).idle(4).state()).isEqualTo(State.NO_DATA);
    assertThat(ScriptedRun.of(threshold).state()).isEqualTo(State.NO_DATA);
  }

  @Test
  void excludesWarmUpAndGracePeriodFromRates() {
    SeriesKey warm = new SeriesKey("load", "a", "", IterationOutcome.SUCCEEDED, true);
    LoadProfile profile =
        LoadProfile.arrivalRate(perSecond(10)).hold(ofSeconds(18)).warmUp(ofSeconds(8));
    ScriptedRun run =
        ScriptedRun.of(profile, Metric.throughput().above(perSecond(9)))
            .seconds(8, s -> s.series(warm, 10, 5))
            .seconds(9, s -> s.iterations(10, 0, 5))
            .second(s -> s.iterations(7, 2, 5))
            .idle(6)
            .second(s -> s.iterations(1, 0, 7_000));

    assertThat(run.result().observed().orElseThrow()).isEqualTo(9.7);
    assertThat(run.report().measured().afterLoad()).isEqualTo(1);
    assertThat(run.report().workloads().get("load").loadTime()).hasSeconds(10);
    assertThat(run.report().rates())
        .returns(Duration.ofSeconds(10), Rates::loadTime)
        .returns(OptionalDouble.of(10), Rates::plannedPerSecond)
        .returns(OptionalDouble.of(10), Rates::startedPerSecond);
  }

  @Test
  void doesNotBlameTargetForGeneratorDrops() {
    content = s -> s.load("load", 100, 85, 10, 5);

    assertThat(value(Metric.dropped().below(0.05))).isEqualTo(0.15);
    assertThat(run(Metric.dropped().below(0.1)).state()).isEqualTo(State.FAILED);
    assertThat(run(Metric.dropped().below(0.101)).state()).isEqualTo(State.UNDECIDED);
    assertThat(run(Metric.dropped().below(0.151)).state()).isEqualTo(State.PASSED);
    assertThat(run(Metric.dropped("other").below(0.05)).state()).isEqualTo(State.NO_DATA);
  }

  @Test
  void allowsAnyOutcomeForIterationsThatTheGeneratorDropped() {
    content = s -> s.load("load", 100, 90, 0, 10).succeeded(90, 1);

    assertMillis(Metric.p95(), 1);
    assertThat(run(Metric.p95().below(BOUND)).state()).isEqualTo(State.UNDECIDED);
    assertThat(value(Metric.errorRate().below(0.05))).isZero();
    assertThat(run(Metric.errorRate().below(0.099)).state()).isEqualTo(State.UNDECIDED);
    assertThat(run(Metric.errorRate().below(0.101)).state()).isEqualTo(State.PASSED);
  }

  /** Two wake-ups that are 60 ms late can turn 92 ms into 212 ms. */
  @Test
  void isUndecidedOnlyIfGeneratorLagCouldChangeTheAnswer() {
    content = s -> s.succeeded(100, 212).late(60);
    Threshold between = Metric.p95().below(BOUND);

    assertThat(run(Metric.p95().below(ofMillis(90))).state()).isEqualTo(State.FAILED);
    assertThat(run(Metric.p95().below(ofMillis(213))).state()).isEqualTo(State.PASSED);
    assertMillis(Metric.p95(), 212);
    assertThat(run(between).result())
        .returns(State.UNDECIDED, ThresholdResult::state)
        .extracting(ThresholdResult::explanation)
        .asString()
        .matches("it might be 9[\\d.]+ ms without Orca's own delays");
    assertThat(new ScriptedRun(Slices.plan(between), 1, ofMillis(70)).second(content).state())
        .isEqualTo(State.FAILED);
  }

  /** With 20 missing, 8 to 28 of 100 iterations failed. */
  @ParameterizedTest
  @CsvSource({"0.079, FAILED", "0.081, INCONCLUSIVE", "0.279, INCONCLUSIVE", "0.281, PASSED"})
  void isInconclusiveOnlyIfMissingIterationsCouldChangeTheAnswer(double bound, State expected) {
    content = s -> s.iterations(72, 8, 1);

    assertThat(run(Metric.errorRate().below(bound)).stateWithMissing(20)).isEqualTo(expected);
    assertThat(run(Metric.max().below(BOUND)).stateWithMissing(20)).isEqualTo(State.INCONCLUSIVE);
  }

  @ParameterizedTest
  @CsvSource({"50, 2", "90, 10", "95, 20", "99, 100", "99.9, 1000"})
  void notesWhenPercentileEqualsMaximum(double percent, long enough) {
    Threshold threshold = Metric.percentile(percent).below(BOUND);
    content = s -> s.succeeded(enough, 1);
    assertThat(run(threshold).result().explanation()).isEmpty();

    if (enough > 2) {
      content = s -> s.succeeded(enough - 1, 1);
      assertThat(run(threshold).state()).isEqualTo(State.PASSED);
      assertThat(run(threshold).result().explanation())
          .matches("with only %s values, p[0-9.]+ equals the maximum".formatted(enough - 1));
    }
  }

  @Test
  void givesArrivalsThatWereDroppedNoTime() {
    content = s -> s.iterations(50, 0, 1).load(50, 0, 50);
    assertMillis(Metric.max(), 1);
    assertThat(run(Metric.p95().below(BOUND)).state()).isEqualTo(State.PASSED);
    assertThat(value(Metric.errorRate().below(0.01))).isZero();
  }

  @Test
  void countsRequestsOfAnyOutcome() {
    content = s -> s.iterations(10, 0, 5).requests("cart", 20, 5, 1).requests("pay", 4, 0, 1);
    assertThat(run(Metric.count().atLeast(29)).state()).isEqualTo(State.PASSED);
    assertThat(run(Metric.count().above(29)).state()).isEqualTo(State.FAILED);
    assertThat(run(Metric.count().atMost(29)).state()).isEqualTo(State.PASSED);
    assertThat(run(Metric.count().below(29)).state()).isEqualTo(State.FAILED);
    assertThat(value(Metric.count().eachRequest().atLeast(1))).isEqualTo(4);
    assertThat(value(Metric.count().eachRequest().atMost(99))).isEqualTo(25);
  }

  @Test
  void countsAStepThatNeverRanAsZero() {
    content = s -> s.iterations(10, 0, 5).requests("cart", 20, 0, 1);
    assertThat(run(Metric.count().step("refund").atMost(0)).state()).isEqualTo(State.PASSED);
    assertThat(run(Metric.count().step("refund").atLeast(1)).notices())
        .singleElement()
        .asString()
        .startsWith(
            "number of requests of \"refund\" was 0, minimum 1: step \"refund\" was not recorded"
                + " (steps: \"cart\"");
  }

  @Test
  void readsShares() {
    content = s -> s.iterations(1, 0, 1).share("cached", 9, 10);
    Metric.WithBothLimits cached = Metric.share("cached");
    assertThat(run(cached.atLeast(0.9)).state()).isEqualTo(State.PASSED);
    assertThat(run(cached.atMost(0.9)).state()).isEqualTo(State.PASSED);
    assertThat(run(cached.atMost(1)).state()).isEqualTo(State.PASSED);
    assertThat(run(cached.atLeast(0)).state()).isEqualTo(State.PASSED);
    assertThat(run(cached.below(0.9)).state()).isEqualTo(State.FAILED);
    assertThat(run(cached.above(0.95)).notices())
        .containsExactly("share of \"cached\" was 90%, minimum 95%, all through the run");
    assertThat(run(Metric.share("cahced").above(0.5)).notices())
        .containsExactly(
            "share of \"cahced\" has no data: share \"cahced\" was not recorded"
                + " (shares: \"cached\")");
  }

  @Test
  void hasNoDataForAShareOfADistribution() {
    ScriptedRun run =
        ScriptedRun.of(Metric.share("score").above(0.5))
            .second(s -> s.iterations(10, 0, 5).value("score", 0.8, 1));

    assertThat(run.state()).isEqualTo(State.NO_DATA);
    assertThat(run.result().explanation()).startsWith("share \"score\" was not recorded");
  }

  @Test
  void judgesWindowsOfAShare() {
    Threshold cached = Metric.share("cached").above(0.8);
    ScriptedRun run =
        ScriptedRun.of(cached, cached.over(ofSeconds(2)))
            .seconds(20, s -> s.share("cached", 10, 10))
            .seconds(2, s -> s.share("cached", 5, 10))
            .seconds(5, s -> s.share("cached", 10, 10));
    assertThat(run.report().thresholds())
        .extracting(ThresholdResult::state)
        .containsExactly(State.PASSED, State.FAILED);
    assertThat(run.report().thresholds().get(1).observed()).hasValue(0.5);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.001, 0.1, 0.42, 0.7, 19.9, 1_250})
  void meetsALimitThatEqualsAFraction(double price) {
    for (Metric.WithBothLimits metric :
        List.of(Metric.meanOf("v"), Metric.maxOf("v"), Metric.percentileOf("v", 50))) {
      ScriptedRun run =
          ScriptedRun.of(
                  metric.atMost(price),
                  metric.atLeast(price),
                  metric.below(price),
                  metric.above(price))
              .seconds(7, s -> s.value("v", price, price, price));
      assertThat(run.report().thresholds())
          .as("%s", metric)
          .extracting(ThresholdResult::state)
          .containsExactly(State.PASSED, State.PASSED, State.FAILED, State.FAILED);
    }
  }
}
