package io.orcastrike.api;

import static io.orcastrike.api.Metric.checkRate;
import static io.orcastrike.api.Metric.counter;
import static io.orcastrike.api.Metric.dropped;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.failedTime;
import static io.orcastrike.api.Metric.maxOf;
import static io.orcastrike.api.Metric.mean;
import static io.orcastrike.api.Metric.meanOf;
import static io.orcastrike.api.Metric.p50;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.percentile;
import static io.orcastrike.api.Metric.percentileOf;
import static io.orcastrike.api.Metric.slowdown;
import static io.orcastrike.api.Metric.throughput;
import static io.orcastrike.api.Plans.FINE;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ThresholdRulesTest {
  private static final Duration TIME = ofMillis(100);
  private static final String BELOW_ONE =
      "upper limit of a ratio must be < 1, was 1; write below(0.01) for 1%, or atMost(1) for 100%";

  static Stream<Threshold> fine() {
    return Stream.of(
        p95().below(TIME),
        p95().scenario("browse").step("any step").includingFailures().below(Duration.ofNanos(1)),
        percentile(100).below(TIME),
        percentile(0.001).scenario("browse").below(TIME),
        mean().scenario("browse").below(TIME),
        errorRate().scenario("browse").below(0.999),
        Threshold.parse("errorRate < 1%"),
        Threshold.parse("errorRate < 100%"),
        Threshold.parse("dropped < 100.0 %"),
        dropped().atMost(1),
        percentile(1).below(TIME),
        errorRate().step("login").below(1e-9),
        checkRate("has items").above(0),
        throughput().above(perSecond(0)),
        throughput().scenario("browse").step("login").below(perSecond(1e9)),
        dropped().below(0.001),
        dropped("shoppers").below(0.5),
        errorRate().atMost(0),
        errorRate().scenario("browse").step("login").atMost(1),
        checkRate("has items").atLeast(0),
        checkRate("has items").atLeast(1),
        slowdown().below(1.1),
        slowdown().scenario("browse").below(10),
        Metric.count().step("login").atMost(0),
        Metric.share("cached").atLeast(1),
        p95().below(TIME).from(ofSeconds(59)),
        p95().below(TIME).until(ofSeconds(1)),
        p95().below(TIME).until(Duration.ofDays(1)),
        p95().below(TIME).from(ofSeconds(10)).until(ofSeconds(30)).over(ofSeconds(20)),
        counter("errors").below(-5),
        meanOf("size").above(-1),
        maxOf("size").below(0),
        errorRate().below(0.1).over(ofSeconds(60)).abort(),
        errorRate().below(0.1).over(ofSeconds(1)));
  }

  @ParameterizedTest
  @MethodSource("fine")
  void acceptsValidThresholds(Threshold threshold) {
    assertThat(Plans.mistakes(Plans.with(FINE).threshold(threshold))).isEmpty();
  }

  static Stream<Arguments> broken() {
    return Stream.of(
        arguments(
            p50().scenario("pay").below(TIME),
            "unknown scenario \"pay\"; expected one of [browse]"),
        arguments(
            errorRate().scenario("pay").below(0.1),
            "unknown scenario \"pay\"; expected one of [browse]"),
        arguments(
            throughput().scenario("").above(perSecond(1)),
            "unknown scenario \"\"; expected one of [browse]"),
        arguments(
            dropped("browse").below(0.1),
            "unknown workload \"browse\"; expected one of [shoppers]"),
        arguments(
            failedTime("staff").below(0.1),
            "unknown workload \"staff\"; expected one of [shoppers]"),
        arguments(
            failedTime("shoppers").below(0.1),
            "failedTime needs a workload with users; use errorRate for an arrival rate"),
        arguments(Metric.count().below(0), "upper limit of a count must be > 0, was 0"),
        arguments(
            Metric.share("cached").above(80),
            "lower limit of a ratio must be < 1, was 80; write above(0.8) for 80%"),
        arguments(
            p95().below(TIME).from(ofSeconds(-1)),
            "from must be a whole number of seconds >= 0 s, was -1 s"),
        arguments(
            p95().below(TIME).from(ofMillis(1_500)),
            "from must be a whole number of seconds >= 0 s, was 1.5 s"),
        arguments(
            p95().below(TIME).from(ofSeconds(60)),
            "from must be before the end of the load (60 s), was 60 s"),
        arguments(
            p95().below(TIME).from(ofSeconds(20)).until(ofSeconds(20)),
            "until must be a whole number of seconds >= 21 s, was 20 s"),
        arguments(
            slowdown().below(2).from(ofSeconds(5)),
            "slowdown applies to the whole run; remove from, until, during, over and abort"),
        arguments(
            errorRate().below(0.1).byCount(), "byCount applies only to limits on response times"),
        arguments(slowdown().below(1), "slowdown limit must be > 1, was 1"),
        arguments(
            slowdown().below(2).over(ofSeconds(5)),
            "slowdown applies to the whole run; remove from, until, during, over and abort"),
        arguments(
            errorRate().atMost(1.5),
            "limit of a ratio must be <= 1, was 1.5; write atMost(0.015) for 1.5%"),
        arguments(checkRate("c").atLeast(-0.1), "limit of a ratio must be >= 0, was -0.1"),
        arguments(p95().step(" ").below(TIME), "step name must not be blank, was \" \""),
        arguments(checkRate("").above(0.5), "check name must not be blank, was \"\""),
        arguments(counter("").above(5), "counter name must not be blank, was \"\""),
        arguments(
            maxOf("d".repeat(201)).above(5),
            "distribution name must be at most 200 characters long, was 201"),
        arguments(
            percentile(0).below(TIME), "percentile must be greater than 0 and at most 100, was 0"),
        arguments(
            percentile(100.5).scenario("browse").below(TIME),
            "percentile must be greater than 0 and at most 100, was 100.5"),
        arguments(
            percentileOf("size", Double.NaN).above(1),
            "percentile must be greater than 0 and at most 100, was NaN"),
        arguments(p95().below(Duration.ZERO), "upper limit of a duration must be > 0, was 0"),
        arguments(p95().below(ofSeconds(-5)), "upper limit of a duration must be > 0, was -5000"),
        arguments(errorRate().below(0), "upper limit of a ratio must be > 0, was 0"),
        arguments(
            errorRate().below(5),
            "upper limit of a ratio must be < 1, was 5; write below(0.05) for 5%"),
        arguments(errorRate().below(1), BELOW_ONE),
        arguments(errorRate().scenario("browse").step("login").below(1), BELOW_ONE),
        arguments(dropped().below(1), BELOW_ONE),
        arguments(errorRate().below(101), "upper limit of a ratio must be < 1, was 101"),
        arguments(
            errorRate().atMost(2.5),
            "limit of a ratio must be <= 1, was 2.5; write atMost(0.025) for 2.5%"),
        arguments(
            checkRate("c").above(99),
            "lower limit of a ratio must be < 1, was 99; write above(0.99) for 99%"),
        arguments(
            checkRate("c").atLeast(100),
            "limit of a ratio must be <= 1, was 100; write atLeast(1) for 100%"),
        arguments(
            percentile(0.95).below(TIME),
            "a percentile is given in percent, was 0.95; write 95 for p95"),
        arguments(dropped().below(-0.1), "upper limit of a ratio must be > 0, was -0.1"),
        arguments(checkRate("c").above(-0.1), "lower limit of a ratio must be >= 0, was -0.1"),
        arguments(
            checkRate("c").above(1),
            "lower limit of a ratio must be < 1, was 1; write above(0.01) for 1%, or atLeast(1) for"
                + " 100%"),
        arguments(throughput().below(perSecond(0)), "upper limit of a rate must be > 0, was 0"),
        arguments(throughput().above(perSecond(-1)), "lower limit of a rate must be >= 0, was -1"),
        arguments(counter("c").below(Double.NaN), "limit must be finite, was NaN"),
        arguments(errorRate().below(Double.NaN), "limit must be finite, was NaN"),
        arguments(
            throughput().above(perSecond(Double.POSITIVE_INFINITY)),
            "limit must be finite, was Infinity"),
        arguments(
            p95().below(TIME).over(Duration.ZERO),
            "window must be a whole number of seconds >= 1 s, was 0 s"),
        arguments(
            p95().below(TIME).over(ofMillis(1500)),
            "window must be a whole number of seconds >= 1 s, was 1.5 s"));
  }

  @ParameterizedTest
  @MethodSource("broken")
  void reportsRuleValueAndLocation(Threshold threshold, String mistake) {
    assertThat(Plans.mistakes(Plans.with(FINE).threshold(threshold)))
        .containsExactly("%s (threshold %s)".formatted(mistake, threshold));
  }

  @Test
  void acceptsFailedTimeAndSlowdownForUsers() {
    Plan.Builder plan =
        Plans.with(LoadProfile.users(5).hold(ofSeconds(60)))
            .threshold(failedTime("shoppers").below(0.2))
            .threshold(failedTime("shoppers").atMost(1))
            .threshold(failedTime("shoppers").below(0.5).abort())
            .threshold(slowdown().scenario("browse").below(2));

    assertThat(Plans.mistakes(plan))
        .containsExactly(
            "failedTime(shoppers) applies to the whole run; remove from, until, during, over"
                + " and abort (threshold failedTime(shoppers) < 50% or abort)");
  }

  @Test
  void reportsUnknownScenarioInSlowdown() {
    assertThat(Plans.mistakes(Plans.with(FINE).threshold(slowdown().scenario("pay").below(2))))
        .first()
        .asString()
        .startsWith("unknown scenario");
  }

  @Test
  void passesValueAtLimitOnlyForAtMostAndAtLeast() {
    assertThat(Threshold.Comparison.values())
        .filteredOn(comparison -> comparison.passes(1, 1))
        .containsExactly(Threshold.Comparison.AT_MOST, Threshold.Comparison.AT_LEAST);
    assertThat(errorRate().atMost(1)).hasToString("errorRate <= 100%");
    assertThat(checkRate("ok").atLeast(0)).hasToString("checkRate(ok) >= 0%");
  }

  @Test
  void listsScenariosOfAllWorkloadsSorted() {
    Plan.Builder plan =
        Plans.with(FINE)
            .load("back office", FINE)
            .scenario("archive", Plans::nothing)
            .threshold(p95().scenario("x").below(TIME));

    assertThat(Plans.mistakes(plan))
        .containsExactly(
            "unknown scenario \"x\"; expected one of [archive, browse] (threshold p95(scenario x) <"
                + " 100 ms)");
  }

  @Test
  void skipsWindowCheckWhenRunDurationIsInvalid() {
    Plan.Builder plan = Plan.named("shop").threshold(errorRate().below(0.1).over(ofSeconds(30)));

    assertThat(Plans.mistakes(plan))
        .containsExactly("the plan has no workloads; add one with load(...)");
  }
}
