package io.orcastrike.api;

import static io.orcastrike.api.Rate.perSecond;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class ThresholdParserTest {
  private static final List<String> NAMES =
      List.of(
          "checkout",
          "a b",
          "(a)",
          "x) < 5 ms",
          "p95",
          "stepping",
          "a, b",
          "a,",
          "next step a",
          "a, b step c",
          "iterations, all",
          "a < b",
          "a >= 1",
          "ü, or abort");

  @Test
  void readsExemptedNamesWithOrWithoutQuotes() {
    assertThat(Threshold.parse("p95(each request except GET /a,\"chat\") < 5 ms"))
        .isEqualTo(Metric.p95().eachRequest().except("GET /a", "chat").below(Duration.ofMillis(5)))
        .hasToString("p95(each request except GET /a, chat) < 5 ms");
    refused(
        "p95(each request except a,) < 1 s", "expected names separated by commas after \"except\"");
    refused(
        "p95(except a) < 1 s",
        "\"except\" must follow \"each request\", as in p95(each request except chat)");
  }

  @Test
  void roundTripsThresholds() {
    for (String name : NAMES) {
      for (Threshold threshold : all(name)) {
        for (Threshold varied : variants(threshold)) {
          assertThat(Threshold.parse(varied.toString())).isEqualTo(varied);
        }
      }
    }
  }

  /** The parser switches on text, so the compiler cannot ask it for a new kind. */
  @Test
  void roundTripCoversEveryKindOfAPlan() {
    assertThat(all("a"))
        .extracting(threshold -> threshold.metric().kind())
        .containsAll(EnumSet.complementOf(EnumSet.of(Threshold.Kind.FINAL_CHECK)));
  }

  private static List<Threshold> all(String name) {
    Duration time = Duration.ofMillis(1_500);
    return List.of(
        Metric.p50().below(time),
        Metric.p95().scenario(name).below(Duration.ofNanos(12_345_678)),
        Metric.percentile(99.9).scenario(name).step("pay (all)").below(time),
        Metric.percentile(99.99).step(name).includingFailures().below(time),
        Metric.mean().scenario(name).includingFailures().below(time),
        Metric.max().below(time),
        Metric.p95().step(name).below(time).byCount(),
        Metric.errorRate().below(0.07),
        Metric.errorRate().scenario(name).step(name).below(0.001),
        Metric.checkRate(name).above(0.99),
        Metric.throughput().above(perSecond(1.5)),
        Metric.throughput().scenario(name).below(perSecond(1_000_000)),
        Metric.dropped().below(0.5),
        Metric.dropped(name).below(0.5),
        Metric.errorRate().scenario(name).step(name).atMost(1),
        Metric.checkRate(name).atLeast(0),
        Metric.failedTime(name).below(0.2),
        Metric.failedTime(name).atMost(1),
        Metric.stalledTime(name).atMost(0.3),
        Metric.p95().iterations().below(Duration.ofMillis(300)),
        Metric.p95().scenario(name).iterations().below(Duration.ofMillis(300)),
        Metric.errorRate().eachRequest().below(0.01),
        Metric.errorRate().eachRequest().except(name).below(0.01),
        Metric.p95()
            .eachRequest()
            .except("a, step b", " \"c\"")
            .scenario(name)
            .except(name)
            .includingFailures()
            .below(Duration.ofSeconds(1)),
        Metric.throughput().scenario(name).eachRequest().above(Rate.perSecond(5)),
        Metric.interrupted().atMost(0),
        Metric.interrupted().scenario(name).below(0.5),
        Metric.lostConnections().below(0.01),
        Metric.redirected(name).atMost(0.1),
        Metric.lostConnections().scenario(name).atMost(1),
        Metric.slowdown().below(2),
        Metric.perIteration(Cost.SQL_STATEMENTS).atMost(5),
        Metric.perIteration(name).atMost(0.25),
        Metric.recovery(name).below(Duration.ofSeconds(20)),
        Metric.slowdown().scenario(name).below(1.5),
        Metric.count().atLeast(1),
        Metric.count().scenario(name).step(name).below(1_000),
        Metric.share(name).above(0.25),
        Metric.targetMax(name).below(3),
        Metric.targetMean(name).above(3),
        Metric.duplicated(Ledger.named("orders")).atMost(3),
        Metric.counter(name).above(-5),
        Metric.counter(name).below(1e15),
        Metric.percentileOf(name, 90).above(0.25),
        Metric.meanOf(name).below(3),
        Metric.maxOf(name).below(7));
  }

  private static List<Threshold> variants(Threshold threshold) {
    return List.of(
        threshold,
        threshold.abort(),
        threshold.from(Duration.ofMinutes(6)),
        threshold.until(Duration.ofHours(2)),
        threshold
            .from(Duration.ofSeconds(61))
            .until(Duration.ofSeconds(3_661))
            .over(Duration.ofSeconds(5))
            .abort(),
        threshold.over(Duration.ofSeconds(30)),
        threshold.abort(),
        threshold.over(Duration.ofSeconds(90)),
        threshold.over(Duration.ofMillis(2_500)));
  }

  @Test
  void parsesHandwrittenVariants() {
    assertThat(Threshold.parse("p95(scenario checkout)<0.8s"))
        .isEqualTo(Metric.p95().scenario("checkout").below(Duration.ofMillis(800)));
    assertThat(Threshold.parse("  errorRate <1% over 1m or abort "))
        .isEqualTo(Metric.errorRate().below(0.01).over(Duration.ofMinutes(1)).abort());
    assertThat(Threshold.parse("errorRate<=100%")).isEqualTo(Metric.errorRate().atMost(1));
    assertThat(Threshold.parse("errorRate<100%")).hasToString("errorRate < 100%");
    assertThat(Threshold.parse("p95 <= 800 ms")).hasToString("p95 <= 800 ms");
    assertThat(Threshold.parse("throughput > 60/h"))
        .isEqualTo(Metric.throughput().above(Rate.perMinute(1)))
        .hasToString("throughput > 60/h");
    assertThat(Threshold.parse("throughput > 100 /s"))
        .isEqualTo(Metric.throughput().above(perSecond(100)));
    assertThat(Threshold.parse("max including failures < 2s"))
        .isEqualTo(Metric.max().below(Duration.ofSeconds(2)));
    assertThat(Threshold.parse("p99 including failures < 2s"))
        .isEqualTo(Metric.p99().includingFailures().below(Duration.ofSeconds(2)));
  }

  @Test
  void roundTripsNamesThatLookLikeASelector() {
    for (String name : List.of("step a", "scenario a", "iterations", "each request")) {
      Threshold threshold = Metric.count().scenario(name).step(name + ", " + name).atLeast(1);

      assertThat(Threshold.parse(threshold.toString())).isEqualTo(threshold);
    }
  }

  @Test
  void parsesPeriods() {
    assertThat(Threshold.parse("p95 < 200 ms from 6m until 9 m"))
        .isEqualTo(
            Metric.p95()
                .below(Duration.ofMillis(200))
                .from(Duration.ofMinutes(6))
                .until(Duration.ofMinutes(9)));
  }

  @Test
  void explainsHowToNarrow() {
    refused(
        "p95(checkout) < 800 ms",
        "expected \"scenario NAME\", \"step NAME\", \"each request\" or \"iterations\" in the"
            + " parentheses, as in p95(scenario buy, step pay); without them, it covers all"
            + " requests");
    refused("errorRate(all requests) < 1%", "expected \"scenario NAME\"");
    refused("slowdown(step pay) < 2", "slowdown can only be narrowed to a scenario");
    refused("p95(step pay) < 800", "expected a limit in ms or s for p95");
  }

  @Test
  void rejectsAStepBeforeItsScenario() {
    refused("count(step pay, scenario buy) < 5", "expected \"scenario NAME\"");
  }

  @Test
  void explainsInvalidInput() {
    refused("", "expected a metric, < or >, and a limit, such as p95(step pay) < 800 ms");
    refused("p95 =< 800 ms", "expected a metric first");
    refused("p95 = 800 ms", "expected a metric, < or >, and a limit");
    refused("p95 < fast", "expected a metric, < or >, and a limit");
    refused("p95 < 800 ms sometimes", "expected a metric, < or >, and a limit");
    refused("p95 < 800 ms over long", "expected a metric, < or >, and a limit");
    refused("p95 < 800 ms over 999999999 h", "999999999 h is too long");
    refused("< 800 ms", "expected a metric, < or >, and a limit");
    refused("95% < 800 ms", "expected a metric first, such as p95(step pay), errorRate");
    refused("p95(checkout < 800 ms", "expected a metric first");
    refused(
        "latency < 800 ms",
        "unknown metric; expected p50, p95, p99.9, mean, max, errorRate, throughput");
    refused("p95 < 800", "expected a limit in ms or s for p95");
    refused("p95(step pay) < 800 min", "expected a limit in ms or s for p95");
    refused("p95 > 800 ms", "p95 must be compared with <");
    refused("errorRate < 0.01", "expected a limit in % for errorRate");
    refused("errorRate > 1%", "errorRate must be compared with <");
    refused("checkRate > 99%", "missing name, as in checkRate(name)");
    refused("checkRate(ok) < 99%", "checkRate must be compared with >");
    refused("throughput > 100", "expected a limit in /s, /min or /h for throughput");
    refused("counter(a) > 1 ms", "expected a limit without a unit for counter");
    refused("errorRate >= 1%", "errorRate must be compared with <");
    refused("failedTime < 20%", "missing name, as in failedTime(name)");
    refused("failedTime(a) > 20%", "failedTime must be compared with <");
    refused("slowdown < 2 s", "expected a limit without a unit for slowdown");
    refused("slowdown > 2", "slowdown must be compared with <");
    refused("errorRate including failures < 1%", "\"including failures\" applies only");
  }

  private static void refused(String text, String rule) {
    assertThatThrownBy(() -> Threshold.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("invalid threshold \"%s\": %s".formatted(text, rule));
  }
}
