package io.orcastrike.api;

import static io.orcastrike.api.Metric.checkRate;
import static io.orcastrike.api.Metric.counter;
import static io.orcastrike.api.Metric.dropped;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.max;
import static io.orcastrike.api.Metric.maxOf;
import static io.orcastrike.api.Metric.mean;
import static io.orcastrike.api.Metric.meanOf;
import static io.orcastrike.api.Metric.p50;
import static io.orcastrike.api.Metric.p90;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.p99;
import static io.orcastrike.api.Metric.percentile;
import static io.orcastrike.api.Metric.percentileOf;
import static io.orcastrike.api.Metric.throughput;
import static io.orcastrike.api.Rate.perMinute;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static java.time.temporal.ChronoUnit.FOREVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.orcastrike.api.Threshold.Comparison;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ThresholdTest {

  static Stream<Arguments> expressions() {
    return Stream.of(
        arguments(p50().below(ofMillis(800)), "p50 < 800 ms"),
        arguments(p95().atMost(ofMillis(200)), "p95 <= 200 ms"),
        arguments(throughput().atLeast(perSecond(100)), "throughput >= 100/s"),
        arguments(throughput().atMost(perSecond(100)), "throughput <= 100/s"),
        arguments(counter("retries").atMost(0), "counter(retries) <= 0"),
        arguments(meanOf("size").atLeast(1), "mean(size) >= 1"),
        arguments(Metric.slowdown().atMost(3), "slowdown <= 3"),
        arguments(Metric.perIteration("gets").below(5), "perIteration(gets) < 5"),
        arguments(Metric.lost(Ledger.named("orders")).below(5), "lost(orders) < 5"),
        arguments(p90().scenario("pay").below(ofSeconds(2)), "p90(scenario pay) < 2000 ms"),
        arguments(
            p95().scenario("pay").step("card").below(ofMillis(800)),
            "p95(scenario pay, step card) < 800 ms"),
        arguments(p99().step("card").below(ofMillis(1)), "p99(step card) < 1 ms"),
        arguments(
            p99().scenario("pay").includingFailures().below(ofNanos(1_500_000)),
            "p99(scenario pay) including failures < 1.5 ms"),
        arguments(percentile(99.9).below(ofMillis(5)), "p99.9 < 5 ms"),
        arguments(percentile(50).scenario("pay").below(ofMillis(5)), "p50(scenario pay) < 5 ms"),
        arguments(mean().below(ofMillis(5)), "mean < 5 ms"),
        arguments(max().scenario("pay").below(ofMillis(5)), "max(scenario pay) < 5 ms"),
        arguments(errorRate().below(0.01), "errorRate < 1%"),
        arguments(
            errorRate().scenario("pay").step("card").below(0.07),
            "errorRate(scenario pay, step card) < 7%"),
        arguments(errorRate().below(1e-9), "errorRate < 0.0000001%"),
        arguments(checkRate("has items").above(0.995), "checkRate(has items) > 99.5%"),
        arguments(throughput().above(perSecond(200)), "throughput > 200/s"),
        arguments(
            throughput().scenario("pay").below(perMinute(90)), "throughput(scenario pay) < 90/min"),
        arguments(throughput().step("card").above(perSecond(1)), "throughput(step card) > 1/s"),
        arguments(p95().iterations().below(ofMillis(5)), "p95(iterations) < 5 ms"),
        arguments(
            p95().eachRequest().scenario("pay").below(ofMillis(5)),
            "p95(scenario pay, each request) < 5 ms"),
        arguments(Metric.count().step("card").atLeast(100), "count(step card) >= 100"),
        arguments(Metric.share("cached").above(0.8), "share(cached) > 80%"),
        arguments(
            p95().below(ofMillis(5)).over(ofSeconds(10)).until(ofSeconds(45)).from(ofSeconds(30)),
            "p95 < 5 ms from 30 s until 45 s over 10 s"),
        arguments(dropped().below(0.001), "dropped < 0.1%"),
        arguments(counter("orders").above(1_000_000), "counter(orders) > 1000000"),
        arguments(counter("orders").below(Double.NaN), "counter(orders) < NaN"),
        arguments(percentileOf("size", 95).below(0.25), "p95(size) < 0.25"),
        arguments(meanOf("size").above(-3), "mean(size) > -3"),
        arguments(maxOf("size").below(100), "max(size) < 100"),
        arguments(p95().below(ofMillis(800)).over(ofSeconds(30)), "p95 < 800 ms over 30 s"),
        arguments(errorRate().below(0.5).abort(), "errorRate < 50% or abort"),
        arguments(
            errorRate().below(0.01).over(ofMillis(1500)).abort(),
            "errorRate < 1% over 1.5 s or abort"));
  }

  @ParameterizedTest
  @MethodSource("expressions")
  void formatsAsExpression(Threshold threshold, String expression) {
    assertThat(threshold).hasToString(expression);
  }

  @Test
  void exemptsOnlyFromEachRequest() {
    assertThatIllegalStateException()
        .isThrownBy(() -> p95().except("chat"))
        .withMessageStartingWith("except must follow eachRequest()");
  }

  @Test
  void passesOnlyWithinLimit() {
    assertThat(Comparison.BELOW.passes(0.9, 1)).isTrue();
    assertThat(Comparison.BELOW.passes(1, 1)).isFalse();
    assertThat(Comparison.ABOVE.passes(1.1, 1)).isTrue();
    assertThat(Comparison.ABOVE.passes(1, 1)).isFalse();
  }

  @Test
  void neverPassesForNaN() {
    assertThat(Comparison.BELOW.passes(Double.NaN, 1)).isFalse();
    assertThat(Comparison.ABOVE.passes(Double.NaN, 1)).isFalse();
  }

  @Test
  void evaluatesWholeRunByDefault() {
    Threshold threshold = p95().below(ofMillis(800));

    assertThat(Inspection.selector(threshold.metric())).isEqualTo(Selector.ALL);
    assertThat(threshold.from()).isZero();
    assertThat(threshold.until()).isEmpty();
    assertThat(threshold.over()).isEmpty();
    assertThat(threshold.aborts()).isFalse();
  }

  @Test
  void narrowsInAnyOrder() {
    Metric metric = p95().scenario("buy").step("pay").includingFailures();

    assertThat(metric)
        .isEqualTo(p95().includingFailures().step("pay").scenario("buy"))
        .hasSameHashCodeAs(p95().includingFailures().step("pay").scenario("buy"))
        .isNotEqualTo(p95().scenario("buy").step("pay"));
    assertThat(Inspection.selector(metric))
        .isEqualTo(new Selector(Optional.of("buy"), Optional.of("pay")));
    assertThat(metric.subject()).contains("pay");
  }

  @Test
  void rejectsNarrowingTwice() {
    assertThatIllegalStateException()
        .isThrownBy(() -> p95().scenario("buy").scenario("browse"))
        .withMessage(
            "the metric is already narrowed to (scenario buy); add a threshold for each scenario");
    List<UnaryOperator<Metric.Count>> scopes =
        List.of(all -> all.step("pay"), Metric.Count::eachRequest, Metric.Count::iterations);
    for (UnaryOperator<Metric.Count> first : scopes) {
      for (UnaryOperator<Metric.Count> second : scopes) {
        assertThatIllegalStateException()
            .isThrownBy(() -> second.apply(first.apply(Metric.count())))
            .withMessageEndingWith("use only one of step, eachRequest and iterations");
      }
    }
  }

  @Test
  void hasNoPublicConstructors() {
    assertThat(Threshold.class.getConstructors()).isEmpty();
    assertThat(Metric.class.getDeclaredClasses())
        .isNotEmpty()
        .allSatisfy(type -> assertThat(type.getConstructors()).isEmpty());
  }

  @Test
  void acceptsArbitrarilyLongDuration() {
    assertThat(p95().below(FOREVER.getDuration()).bound()).isGreaterThan(9.2e21).isFinite();
  }

  @ParameterizedTest
  @CsvSource({
    "p95, 200 ms, <", "errorRate, 1%, <", "lostConnections, 1%, <", "interrupted, 1%, <",
    "dropped, 1%, <", "failedTime(a), 1%, <", "slowdown, 2, <", "perIteration(a), 2, <",
    "lost(a), 2, <", "checkRate(a), 1%, >", "throughput, 2/s, <>", "counter(a), 2, <>",
    "targetMax(a), 2, <>", "p95(a), 2, <>", "count, 2, <>", "share(a), 1%, <>"
  })
  void offersEachBoundStrictAndInclusive(String metric, String bound, String sides) {
    Map<String, String> methods =
        Map.of("<", "below", "<=", "atMost", ">", "above", ">=", "atLeast");

    for (String side : sides.split("")) {
      for (String operator : List.of(side, side + "=")) {
        String text = String.join(" ", metric, operator, bound);
        Threshold parsed = Threshold.parse(text);

        assertThat(parsed).hasToString(text);
        assertThat(parsed.metric().getClass()).hasPublicMethods(methods.get(operator));
      }
    }
  }
}
