package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.count;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.max;
import static io.orcastrike.api.Metric.mean;
import static io.orcastrike.api.Metric.p50;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.throughput;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesKey.Kind;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.CustomValues;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.wording.RequestTotals;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A threshold observes the figure that the report prints, however it is narrowed. */
@Tag("slow")
class ObservedValuesTest {
  private static final List<String> STEPS =
      List.of("cart", "card", "checkout", "cart > first byte");

  /** Two workloads with a warm-up, a group, a phase, failures, and calls after the load. */
  private static RunReport run(Threshold threshold) {
    Plan plan =
        Plan.named("plan")
            .load("load", arrivalRate(perSecond(9)).hold(ofSeconds(13)).warmUp(ofSeconds(2)))
            .scenario("a", _ -> {})
            .load("other", users(5).hold(ofSeconds(7)))
            .scenario("c", _ -> {})
            .threshold(threshold)
            .build();
    SeriesKey warm = new SeriesKey("load", "a", "cart", IterationOutcome.SUCCEEDED, true);
    Random random = new Random(1);
    UnaryOperator<Slices> other =
        s ->
            calls(
                calls(s, random, "c", Kind.ITERATION, "", ""),
                random,
                "c",
                Kind.REQUEST,
                "",
                "cart");
    UnaryOperator<Slices> shop =
        s -> {
          calls(s, random, "a", Kind.ITERATION, "", "");
          calls(s, random, "a", Kind.REQUEST, "", "cart");
          calls(s, random, "a", Kind.PHASE, "cart", "cart > first byte");
          calls(s, random, "a", Kind.GROUP, "", "checkout");
          return calls(s, random, "a", Kind.REQUEST, "checkout", "card");
        };
    return new ScriptedRun(plan, 1)
        .seconds(2, s -> other.apply(s).series(warm, 50, 9_000))
        .seconds(5, s -> other.apply(shop.apply(s)))
        .seconds(8, shop)
        .report();
  }

  private static Slices calls(
      Slices second, Random random, String scenario, Kind kind, String parent, String step) {
    String workload = scenario.equals("a") ? "load" : "other";
    for (IterationOutcome outcome : List.of(IterationOutcome.SUCCEEDED, IterationOutcome.FAILED)) {
      SeriesKey key = new SeriesKey(workload, scenario, kind, parent, step, outcome, false);
      second.series(
          new SeriesStats(
              key, Slices.micros(random.longs(random.nextInt(1, 30), 1, 900_000).toArray())));
    }
    return second;
  }

  /** Checks a metric in every way of narrowing it. Its threshold is a maximum. */
  private static <M extends Metric.OfRequests<M>> void assertObserves(
      M metric, ToDoubleFunction<Stats> figure) {
    Stats all = run(count().atLeast(0)).measured();
    Map<Metric, List<Stats>> expected = new LinkedHashMap<>();
    Map.of(metric, all, metric.scenario("a"), all.scenario("a"))
        .forEach(
            (narrowed, stats) -> {
              expected.put(narrowed, List.of(stats));
              expected.put(narrowed.iterations(), List.of(stats.iterations()));
              expected.put(narrowed.eachRequest(), stats.requests());
              STEPS.forEach(step -> expected.put(narrowed.step(step), List.of(stats.step(step))));
            });
    expected.forEach(
        (narrowed, parts) -> {
          ThresholdResult result =
              run(narrowed.compare(Threshold.Comparison.AT_MOST, 1)).thresholds().getFirst();
          assertThat(result.observed().orElseThrow())
              .as("%s", narrowed)
              .isPositive()
              .isCloseTo(parts.stream().mapToDouble(figure).max().orElseThrow(), within(1e-6));
        });
  }

  private static double millis(Optional<Duration> time) {
    return time.orElseThrow().toNanos() / 1e6;
  }

  @Test
  void observesTheReportsTimes() {
    assertObserves(p50(), stats -> millis(stats.p50()));
    assertObserves(p95(), stats -> millis(stats.p95()));
    assertObserves(Metric.percentile(99.9), stats -> millis(stats.percentile(99.9)));
    assertObserves(mean(), stats -> millis(stats.mean()));
    assertObserves(max(), stats -> millis(stats.includingFailures().max()));
    assertObserves(p95().includingFailures(), stats -> millis(stats.includingFailures().p95()));
  }

  @Test
  void observesTheReportsErrorRates() {
    assertObserves(errorRate(), stats -> stats.errorRate().orElseThrow());
  }

  @Test
  void observesTheReportsThroughputs() {
    assertObserves(throughput(), stats -> stats.throughput().orElseThrow());
  }

  @Test
  void observesTheReportsCounts() {
    assertObserves(count(), stats -> (double) RequestTotals.of(stats).count());
  }

  @Test
  void observesTheReportsCustomValues() {
    Random random = new Random(1);
    RunReport report =
        ScriptedRun.of(
                Metric.meanOf("v").below(9),
                Metric.percentileOf("v", 95).below(9),
                Metric.maxOf("v").below(9),
                Metric.share("hit").above(0))
            .seconds(
                9,
                s -> s.value("v", random.doubles(20).toArray()).share("hit", random.nextInt(7), 7))
            .report();
    CustomValues values = report.distributions().get("v");
    List<OptionalDouble> figures =
        List.of(
            values.mean(),
            values.percentile(95),
            values.max(),
            report.distributions().get("hit").mean());
    assertThat(report.thresholds())
        .zipSatisfy(
            figures,
            (result, figure) ->
                assertThat(result.observed()).hasValueCloseTo(figure.orElseThrow(), within(1e-9)));
  }
}
