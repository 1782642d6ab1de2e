package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.fixtures.Await;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs that push to a real receiver, which then answers the dashboard's queries. */
@Tag("machine")
@Timeout(180)
class LiveExportTest {
  /** Every fourth payment fails, and payments get slow for the last 15 of 45 seconds. */
  private static final String SHOP =
      """
      import static io.orcastrike.api.LoadProfile.*;
      import static io.orcastrike.api.Metric.*;
      import static io.orcastrike.api.Rate.*;
      import static java.time.Duration.*;
      import io.orcastrike.api.*;

      public class Shop implements LoadTest {
        public Plan plan(Parameters p) {
          return Plan.named("shop")
              .load("buyers", arrivalRate(perSecond(20)).hold(ofSeconds(45)).warmUp(ofSeconds(5)))
              .scenario("buy", it -> {
                it.recordRequest("home", ofMillis(1)); // the first request includes the drone's lag
                it.recordRequest("cart", ofMillis(600));
                if (it.number() % 4 == 0) {
                  it.step("pay", () -> { throw new java.io.IOException("declined"); });
                }
                it.recordRequest("pay", ofMillis(it.number() < 600 ? 800 : 1_000));
              })
              .load("readers", users(6).hold(ofSeconds(45)).warmUp(ofSeconds(5)))
              .scenario("read", it -> {
                it.recordRequest("news", ofMillis(it.random().nextInt(20, 30)));
                it.pause(ofMillis(500));
              })
              .threshold(p95().step("pay").below(ofMillis(900)))
              .threshold(errorRate().below(0.5))
              .build();
        }
      }
      """;

  private static final Pattern LABEL_VALUES = Pattern.compile("label_values\\((.+), (\\w+)\\)");

  @TempDir Path folder;

  @Test
  void everyQueryOfTheDashboardReturnsTheRunsFigures() throws Exception {
    try (VictoriaMetrics receiver = new VictoriaMetrics(folder)) {
      String url = receiver.awaitUrl();
      RunReport other = run("Other", Sources.once("Other"), url);
      RunReport report = run("Shop", SHOP, url, "--drones", "2");
      assertThat(report.drones()).hasSize(2);
      assertThat(report.warmUp().failed()).isPositive();
      assertThat(report.warnings()).noneMatch(text -> text.contains("otlp"));

      Dashboard dashboard = new Dashboard(receiver, report);
      Await.until(() -> receiver.flush() && dashboard.hasVerdict());
      assertThat(dashboard.choices("plan")).containsExactlyInAnyOrder("shop", other.info().plan());
      assertThat(dashboard.choices("run")).containsExactly(report.info().runId());
      assertThat(dashboard.choices("step"))
          .containsExactlyInAnyOrder("home", "cart", "pay", "news");
      assertTotals(dashboard, report);
      assertThresholds(dashboard, report);
      assertRates(dashboard, report);
      assertLatencies(dashboard);
      assertThat(dashboard.unasked).isEmpty();
    }
  }

  @Test
  void collectorThatNeverAnswersDoesNotDelayTheLoad() throws Exception {
    String steady = SHOP.replace("hold(ofSeconds(45))", "hold(ofSeconds(22))");
    try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      RunReport report = run("Shop", steady, "http://127.0.0.1:" + silent.getLocalPort());

      assertThat(report.workloads().get("buyers").iterationTotals().started()).isEqualTo(440);
      assertThat(report.iterationTotals().dropped().total()).isZero();
      assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
      assertThat(
              ResultJson.readConclusion(folder.resolve("Shop/result.json")).deliveries().warnings())
          .filteredOn(text -> text.contains("otlp"))
          .hasSize(2)
          .allMatch(text -> text.endsWith("no answer within 10 s"));
    }
  }

  private static void assertTotals(Dashboard dashboard, RunReport report) {
    Stats all = report.measured();
    assertThat(dashboard.ask("Verdict", "A").findValuesAsText("verdict")).containsExactly("failed");
    assertThat(value(dashboard.ask("Requests", "A"))).isEqualTo((double) all.count());
    assertThat(value(dashboard.ask("Failed requests", "A")))
        .isEqualTo((double) all.failed())
        .isPositive();
    assertThat(value(dashboard.ask("Error rate", "A")))
        .isCloseTo(all.errorRate().orElseThrow(), within(1e-9));
    for (Stats step : all.requests()) {
      assertThat(value(dashboard.ask("Steps", "A"), "step", step.name()))
          .isEqualTo((double) step.count());
      assertThat(value(dashboard.ask("Steps", "B"), "step", step.name()))
          .isEqualTo((double) step.failed());
      assertThat(value(dashboard.ask("Steps", "C"), "step", step.name()))
          .isCloseTo(seconds(step.timesMicros(), 95), within(1e-9));
    }
  }

  private static void assertThresholds(Dashboard dashboard, RunReport report) {
    JsonNode states = dashboard.ask("Thresholds", "A");
    JsonNode shares = dashboard.ask("Thresholds: value as a share of the limit", "A");
    assertThat(states).hasSameSizeAs(report.thresholds());
    for (ThresholdResult threshold : report.thresholds()) {
      assertThat(series(states, "threshold", threshold.expression()).at("/metric/state").asText())
          .isEqualTo(threshold.state().name().toLowerCase(Locale.ROOT));
      assertThat(graph(shares, "threshold", threshold.expression()).getLast())
          .isCloseTo(threshold.observed().orElseThrow() / threshold.bound(), within(1e-9));
    }
  }

  /** A push can come just before or after a drone's report of a second, hence the tolerance. */
  private static void assertRates(Dashboard dashboard, RunReport report) {
    Stats all = report.measured();
    JsonNode requests = dashboard.ask("Requests per second", "A");
    assertRate(graph(requests, "outcome", "succeeded"), all.succeeded() / 40.0);
    assertRate(graph(requests, "outcome", "failed"), all.failed() / 40.0);
    for (Stats step : all.requests()) {
      assertRate(
          graph(dashboard.ask("Requests per second by step", "A"), "step", step.name()),
          step.count() / 40.0);
      assertRate(
          graph(dashboard.ask("Errors per second by step", "A"), "step", step.name()),
          step.failed() / 40.0);
    }
    assertRate(
        graph(dashboard.ask("Iterations per second", "A")),
        report.iterationTotals().started() / 45.0);
    assertRate(
        graph(dashboard.ask("Iterations per second", "B")),
        report.iterationTotals().dropped().total() / 45.0);
    assertThat(graph(dashboard.ask("Users", "A")).subList(0, 2))
        .allMatch(users -> users >= 6)
        .isSubsetOf(report.timeline().stream().map(each -> (double) each.users()).toList());
  }

  /** Checks the point at second 45, whose window lies within the load. */
  private static void assertRate(List<Double> graph, double expected) {
    assertThat(graph.get(2)).isCloseTo(expected, withinPercentage(10));
  }

  private static void assertLatencies(Dashboard dashboard) {
    JsonNode steps = dashboard.ask("p95 by step", "A");
    assertChange(graph(steps, "step", "pay"), 0.8, 1);
    assertChange(graph(steps, "step", "cart"), 0.6, 0.6);
    // Of 55 successful requests, 20 are faster than the cart, and 15 slower.
    assertChange(graph(dashboard.ask("Latency by scenario", "A"), "scenario", "buy"), 0.6, 0.6);
    assertChange(graph(dashboard.ask("Latency by scenario", "B"), "scenario", "buy"), 0.8, 1);
    assertChange(graph(dashboard.ask("Latency by scenario", "C"), "scenario", "buy"), 0.8, 1);
  }

  private static void assertChange(List<Double> graph, double first, double last) {
    assertThat(graph.getFirst()).isCloseTo(first, withinPercentage(0.1));
    assertThat(graph.getLast()).isCloseTo(last, withinPercentage(0.1));
  }

  private RunReport run(String name, String source, String url, String... more) throws IOException {
    Files.writeString(folder.resolve(name + ".java"), source);
    List<String> command =
        new ArrayList<>(List.of("run", name + ".java", "--out", name, "--otlp", url));
    command.addAll(List.of(more));
    TestConsole console = new TestConsole().in(folder).onSystemClock().toleratingLag();
    assertThat(console.run(command.toArray(String[]::new))).as(console.err()).isIn(0, 99);
    return ResultJson.read(folder.resolve(name).resolve("result.json")).report();
  }

  private static double seconds(Distribution micros, double percent) {
    return (double) micros.percentile(percent).orElseThrow() / 1e6;
  }

  /** Returns the only series of an answer, or the only one with a label's name and value. */
  private static JsonNode series(JsonNode answer, String... label) {
    List<JsonNode> found =
        answer
            .valueStream()
            .filter(
                each ->
                    label.length == 0 || each.at("/metric/" + label[0]).asText().equals(label[1]))
            .toList();
    assertThat(found).as("%s in %s", List.of(label), answer).hasSize(1);
    return found.getFirst();
  }

  private static double value(JsonNode answer, String... label) {
    return series(answer, label).at("/value/1").asDouble();
  }

  private static List<Double> graph(JsonNode answer, String... label) {
    return series(answer, label)
        .path("values")
        .valueStream()
        .map(point -> point.get(1).asDouble())
        .toList();
  }

  /** Sends the queries as Grafana does, for one run and all steps, with a point every 15 s. */
  private static final class Dashboard {
    final Map<String, JsonNode> unasked = new HashMap<>();
    private final Map<String, JsonNode> queries = new HashMap<>();
    private final VictoriaMetrics receiver;
    private final RunReport report;
    private final long start;

    Dashboard(VictoriaMetrics receiver, RunReport report) throws IOException {
      this.receiver = receiver;
      this.report = report;
      this.start = report.info().startedAt().getEpochSecond();
      TestConsole console = new TestConsole();
      assertThat(console.run("grafana")).isZero();
      JsonNode file = new ObjectMapper().readTree(console.out());
      for (JsonNode panel : file.path("panels")) {
        for (JsonNode query : panel.path("targets")) {
          queries.put(panel.path("title").asText() + " " + query.path("refId").asText(), query);
        }
      }
      for (JsonNode variable : file.at("/templating/list")) {
        if (variable.path("type").asText().equals("query")) {
          queries.put(variable.path("name").asText(), variable.path("query"));
        }
      }
      unasked.putAll(queries);
    }

    boolean hasVerdict() {
      return !ask("Verdict", "A").isEmpty();
    }

    List<String> choices(String variable) {
      Matcher call = LABEL_VALUES.matcher(unasked.remove(variable).asText());
      assertThat(call.matches()).isTrue();
      String path = "label/" + call.group(2) + "/values?match%5B%5D";
      return receiver.ask(path, expand(call.group(1))).valueStream().map(JsonNode::asText).toList();
    }

    JsonNode ask(String panel, String id) {
      unasked.remove(panel + " " + id);
      JsonNode query = queries.get(panel + " " + id);
      String path =
          query.path("instant").asBoolean()
              ? "query?time=" + (start + 60)
              : "query_range?step=15&start=" + (start + 15) + "&end=" + (start + 60);
      return receiver.ask(path + "&query", expand(query.path("expr").asText())).path("result");
    }

    private String expand(String query) {
      return query
          .replace("$plan", report.info().plan())
          .replace("$run", report.info().runId())
          .replace("$step", ".*")
          .replace("$__range", "3600s")
          .replace("$__interval", "15s")
          .replace("$__rate_interval", "30s");
    }
  }
}
