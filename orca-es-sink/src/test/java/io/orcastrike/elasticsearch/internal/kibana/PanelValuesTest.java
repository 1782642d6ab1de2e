package io.orcastrike.elasticsearch.internal.kibana;

import static java.util.stream.Collectors.summingDouble;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.elasticsearch.RealRun;
import io.orcastrike.elasticsearch.Series;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.Interval;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.SwarmInterval;
import io.orcastrike.result.ThresholdResult;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the panels' queries on a real server, and compares the results with the run's report. */
@Timeout(300)
@Tag("machine")
class PanelValuesTest {
  private static final String OVERVIEW = "Orca: run overview";
  private static final String COMPARE = "Orca: compare runs";
  private static final String TREND = "Orca: trend";
  private static final String HEALTH = "Orca: swarm health";
  private static final String ERRORS = "Orca: errors";
  private static final Offset<Double> NEAR = Offset.offset(1e-6);

  /** What did not happen in this run. */
  private static final List<String> MAY_BE_EMPTY =
      List.of("Runs with lost drones", "Runs with failed thresholds");

  private final RealRun run = RealRun.shared();
  private final RunReport report = run.report();

  @Test
  void everyPanelReturnsData() {
    assertThat(PanelQuery.all())
        .hasSizeGreaterThanOrEqualTo(50)
        .allSatisfy(
            query -> {
              JsonNode answer = PanelAnswer.of(query).json();
              assertThat(answer.at("/_shards/failed").asInt(-1)).as("%s", query).isZero();
              if (!MAY_BE_EMPTY.contains(query.panel())) {
                assertThat(answer.at("/hits/total/value").asInt()).as("%s", query).isPositive();
              }
            });
  }

  @Test
  void countsIterations() {
    Predicate<Series> judged = one -> one.isIteration() && !one.warmUp();
    assertThat(PanelAnswer.of(OVERVIEW, "Iterations").number("m0")).isEqualTo(count(judged));
    assertThat(PanelAnswer.of(OVERVIEW, "Failed").number("m0"))
        .isEqualTo(count(judged.and(PanelValuesTest::isFailure)))
        .isPositive();
    assertThat(PanelAnswer.of(OVERVIEW, "Drones").number("m0")).isEqualTo(3);
    assertThat(PanelAnswer.of(OVERVIEW, "Outcomes").sums("b1", "m0"))
        .isEqualTo(counts(Series::isIteration, Series::outcome));
  }

  @Test
  void showsWorstIntervalForRatesUsersAndPercentiles() {
    PanelAnswer rate = PanelAnswer.of(OVERVIEW, "Rate");
    assertThat(rate.greatest("m0"))
        .isCloseTo(worst(interval -> interval.dueIterations() / (double) interval.seconds()), NEAR);
    assertThat(rate.greatest("m1"))
        .isCloseTo(
            worst(interval -> interval.startedIterations() / (double) interval.seconds()), NEAR);
    assertThat(PanelAnswer.of(OVERVIEW, "Active users").greatest("m0"))
        .isEqualTo(worst(Interval::users));
    PanelAnswer times = PanelAnswer.of(OVERVIEW, "Iteration time, worst interval");
    assertThat(times.greatest("m1"))
        .isCloseTo(
            worst(interval -> interval.iterationTimesMicros().percentile(95).orElse(0) / 1e3), NEAR)
        .isPositive();
    assertThat(times.greatest("m3"))
        .isCloseTo(worst(interval -> interval.iterationTimesMicros().max().orElse(0) / 1e3), NEAR);
  }

  @Test
  void showsRequestsErrorsAndTheirLatency() {
    double requests =
        worst(each -> (each.succeededRequests() + each.failedRequests()) / (double) each.seconds());
    double errors = worst(each -> each.failedRequests() / (double) each.seconds());
    double p95 = worst(each -> each.requestTimesMicros().percentile(95).orElse(0) / 1e3);

    PanelAnswer rates = PanelAnswer.of(OVERVIEW, "Requests and errors");
    assertThat(rates.greatest("m0")).isCloseTo(requests, NEAR);
    assertThat(rates.greatest("m1")).isCloseTo(errors, NEAR).isPositive();
    assertThat(PanelAnswer.of(OVERVIEW, "Request latency, worst interval").greatest("m1"))
        .isCloseTo(p95, NEAR);
    assertThat(PanelAnswer.of(OVERVIEW, "Requests per second").sums("b1", "m0"))
        .isEqualTo(counts(one -> one.kind().equals("request"), Series::scenario));
  }

  @Test
  void showsRunVerdictsAndTotals() {
    PanelAnswer runs = PanelAnswer.of(COMPARE, "Runs");
    String id = report.info().runId();
    assertThat(runs.sums("b0", "m0"))
        .isEqualTo(Map.of(id, (double) report.iterationTotals().started()));
    assertThat(runs.sums("b0", "m1"))
        .isEqualTo(Map.of(id, (double) report.iterationTotals().failed()));
    assertThat(runs.sums("b1", "m3")).isEqualTo(Map.of("shop", 1.0));
    assertThat(runs.sums("b2", "m3")).isEqualTo(Map.of("failed", 1.0));
    assertThat(PanelAnswer.of(TREND, "Verdicts").sums("b1", "m0")).isEqualTo(Map.of("failed", 1.0));
  }

  @Test
  void showsThresholdStateAndObservedValue() {
    PanelAnswer thresholds = PanelAnswer.of(COMPARE, "Thresholds");
    assertThat(thresholds.sums("b0", "m0"))
        .isEqualTo(
            report.thresholds().stream()
                .collect(
                    toMap(ThresholdResult::expression, each -> each.observed().orElseThrow())));
    assertThat(thresholds.sums("b2", "m1")).containsEntry("failed", 0.001);
  }

  @Test
  void scenarioAndStepPercentilesMatchReport() {
    assertThat(PanelAnswer.of(TREND, "Iteration p95 by scenario").sums("b1", "m0"))
        .isEqualTo(p95s(Series::isIteration, Series::scenario));
    assertThat(PanelAnswer.of(TREND, "Request p95 by scenario").sums("b1", "m0"))
        .isEqualTo(
            report.measured().children().stream()
                .collect(
                    toMap(Stats::name, one -> one.timesMicros().percentile(95).orElse(0) / 1e3)));
    assertThat(PanelAnswer.of(TREND, "p95 by request").sums("b1", "m0"))
        .isEqualTo(p95s(one -> one.kind().equals("request"), Series::step));
  }

  private Map<String, Double> p95s(Predicate<Series> which, Function<Series, String> name) {
    return Series.of(report).stream()
        .filter(which.and(one -> !isFailure(one) && !one.warmUp()))
        .collect(toMap(name, one -> one.times().percentile(95).orElse(0) / 1e3));
  }

  @Test
  void showsShareOfEachDrone() {
    assertThat(PanelAnswer.of(HEALTH, "Drone by drone").sums("b0", "m0"))
        .hasSize(3)
        .isEqualTo(
            report.drones().stream()
                .collect(
                    toMap(DroneResult::name, one -> (double) one.iterationTotals().started())));
    assertThat(PanelAnswer.of(HEALTH, "Drones").greatest("m0")).isEqualTo(3);
  }

  @Test
  void countsAndListsErrorsOnce() {
    Map<String, Double> errors =
        report.errors().stream()
            .collect(toMap(ErrorGroup::message, group -> (double) group.count()));
    assertThat(errors).hasSize(1);
    double all = errors.values().iterator().next();
    assertThat(PanelAnswer.of(ERRORS, "Errors").number("m0")).isEqualTo(all);
    assertThat(PanelAnswer.of(ERRORS, "Kinds").number("m0")).isEqualTo(1);
    assertThat(PanelAnswer.of(ERRORS, "Errors by message").sums("b0", "m0")).isEqualTo(errors);
    assertThat(PanelAnswer.of(ERRORS, "Failed requests").sums("b1", "m0"))
        .isEqualTo(Map.of("pay", all));
    assertThat(PanelAnswer.of(ERRORS, "Failed iterations by scenario").sums("b1", "m0"))
        .isEqualTo(counts(one -> one.isIteration() && isFailure(one), Series::scenario));
    assertThat(PanelAnswer.of(ERRORS, "Events").json().findValuesAsText("action"))
        .containsOnlyOnce("error", "run-started", "run-ended")
        .doesNotContain("error-total");
  }

  /** Of a server that has the type; the one that this build brings takes the request only. */
  @Test
  void percentileCurveIsExact() {
    assumeTrue(run.histograms(), "the server has no histogram type: see ORCA_ES_URL");
    JsonNode curves =
        PanelAnswer.of(OVERVIEW, "Iteration time, all percentiles by scenario (exact)")
            .json()
            .at("/aggregations/documents/curves/buckets");
    assertThat(curves).hasSize(2);
    for (JsonNode curve : curves) {
      Series series =
          Series.of(report).stream()
              .filter(one -> one.isIteration() && !one.warmUp() && !isFailure(one))
              .filter(one -> one.scenario().equals(curve.path("key").asText()))
              .findFirst()
              .orElseThrow();
      for (JsonNode point : curve.at("/percentiles/values")) {
        double expected = series.times().percentile(point.path("key").asDouble()).orElse(0) / 1e3;
        assertThat(point.path("value").asDouble())
            .as("%s of %s", point, series)
            .isCloseTo(expected, Offset.offset(expected * 0.002));
      }
    }
  }

  private static boolean isFailure(Series series) {
    return !series.outcome().equals("succeeded");
  }

  private double count(Predicate<Series> which) {
    return Series.of(report).stream().filter(which).mapToLong(Series::count).sum();
  }

  private Map<String, Double> counts(Predicate<Series> which, Function<Series, String> name) {
    return Series.of(report).stream()
        .filter(which)
        .collect(Collectors.groupingBy(name, TreeMap::new, summingDouble(Series::count)));
  }

  private double worst(ToDoubleFunction<Interval> figure) {
    return run.recorded().stream()
        .filter(SwarmInterval.class::isInstance)
        .map(interval -> ((SwarmInterval) interval).interval())
        .mapToDouble(figure)
        .max()
        .orElseThrow();
  }
}
