package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DroneInterval;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Compares the report of a run on three drones with its documents in Elasticsearch. */
@Timeout(300)
@Tag("machine")
class RealRunTest {
  private static RealRun run;
  private static RestApi api;
  private static String namespace;
  private static RunReport report;
  private static List<JsonNode> series;

  @BeforeAll
  static void run() {
    run = RealRun.shared();
    api = run.api();
    namespace = run.namespace();
    report = run.report();
    series = documents("series");
  }

  @Test
  void deliversAllDocuments() {
    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.hasAllData()).isTrue();
    Delivery delivery = run.deliveries().get(0);
    assertThat(delivery.complete()).as(delivery.text()).isTrue();
    int all =
        new DataStreams(namespace)
            .all().stream().mapToInt(name -> api.documents(name).size()).sum();
    // The two documents with the outcome are sent after the delivery was counted.
    assertThat(delivery.text()).isEqualTo((all - 2) + " documents");
  }

  @Test
  void seriesCountsMatchReport() {
    String sources =
        List.of("scenario", "series.kind", "parent", "step", "outcome", "warm_up").stream()
            .map(
                name ->
                    "{\"%1$s\":{\"terms\":{\"field\":\"orca.%1$s\",\"missing_bucket\":true}}}"
                        .formatted(name))
            .collect(Collectors.joining(","));
    JsonNode buckets =
        api.aggregate(
                run.stream("series"),
                """
                {"all":{"composite":{"size":1000,"sources":[%s]},
                 "aggs":{"count":{"sum":{"field":"orca.count"}}}}}
                """
                    .formatted(sources))
            .at("/all/buckets");
    Map<String, Long> counts = new HashMap<>();
    Map<String, Long> documentCounts = new HashMap<>();
    for (JsonNode bucket : buckets) {
      String key =
          bucket.get("key").valueStream().map(RealRunTest::text).collect(Collectors.joining("|"));
      counts.put(key, bucket.at("/count/value").asLong());
      documentCounts.put(key, bucket.get("doc_count").asLong());
    }
    Map<String, Long> expected =
        Series.of(report).stream().collect(Collectors.toMap(Series::key, Series::count));
    assertThat(expected).hasSizeGreaterThan(6);
    assertThat(counts).isEqualTo(expected);
    assertThat(documentCounts).isEqualTo(expected);
  }

  private static String text(JsonNode key) {
    return key.isNull() ? "" : key.asText();
  }

  static String key(JsonNode document) {
    JsonNode orca = document.get("orca");
    return String.join(
        "|",
        orca.get("scenario").asText(),
        orca.at("/series/kind").asText(),
        orca.path("parent").asText(),
        orca.path("step").asText(),
        orca.get("outcome").asText(),
        orca.get("warm_up").asText());
  }

  @Test
  void termsAggregationCountsIterationsPerDrone() {
    JsonNode buckets =
        api.aggregate(
                run.stream("series"),
                """
                {"whole":{"filter":{"term":{"orca.series.kind":"iteration"}},
                 "aggs":{"drones":{"terms":{"field":"agent.name"}}}}}
                """)
            .at("/whole/drones/buckets");
    Map<String, Long> counts = new HashMap<>();
    buckets.forEach(
        bucket -> counts.put(bucket.get("key").asText(), bucket.get("doc_count").asLong()));
    assertThat(counts)
        .hasSize(3)
        .isEqualTo(
            report.drones().stream()
                .collect(
                    Collectors.toMap(DroneResult::name, one -> one.iterationTotals().ended())));
  }

  @Test
  void mergedBucketsMatchReportExactly() {
    assertSame(report, Merged.of(series, "/orca/time/ms", RealRunTest::key));
  }

  static void assertSame(RunReport of, Map<String, Distribution> merged) {
    for (Series one : Series.of(of)) {
      Distribution found = merged.getOrDefault(one.key(), Distribution.EMPTY);
      assertThat(found).as(one.key()).isEqualTo(one.times());
      assertThat(found.encoded()).isEqualTo(one.times().encoded());
    }
  }

  @Test
  void droneBucketsMatchRecordedValues() {
    Map<String, Distribution> merged =
        Merged.of(series, "/orca/time/ms", document -> document.at("/agent/id").asText());
    Map<String, Distribution> expected = new HashMap<>();
    for (RecordedInterval interval : run.recorded()) {
      if (interval instanceof DroneInterval drone) {
        for (Series one : Series.of(drone.measured(), drone.warmUp())) {
          expected.merge(drone.process(), one.times(), Distribution::plus);
        }
      }
    }
    assertThat(merged).hasSize(3).isEqualTo(expected);
  }

  @Test
  void documentFiguresMatchItsHistograms() {
    for (JsonNode document : series) {
      Distribution own = Merged.of(List.of(document), "/orca/time/ms", _ -> "").get("");
      assertThat(own.count()).isEqualTo(document.at("/orca/count").asLong());
      assertThat(document.at("/orca/time/p99_ms").asDouble() * 1_000)
          .isCloseTo(own.percentile(99).orElseThrow(), Offset.offset(1e-6));
      assertThat(document.at("/orca/time/max_ms").asDouble() * 1_000)
          .isCloseTo(own.max().orElseThrow(), Offset.offset(1e-6));
    }
  }

  @Test
  void swarmDocumentsSumToTotals() {
    assertTotals(documents("swarm"));
  }

  @Test
  void swarmDocumentsCountEachRequestOnce() {
    List<JsonNode> swarm = documents("swarm");
    long succeeded =
        Stream.of("page", "cart", "pay")
            .mapToLong(
                step ->
                    report.measured().step(step).succeeded()
                        + report.warmUp().step(step).succeeded())
            .sum();

    assertThat(swarm.stream().mapToLong(one -> one.at("/orca/requests/succeeded").asLong()).sum())
        .isEqualTo(succeeded);
    assertThat(swarm.stream().mapToLong(one -> one.at("/orca/requests/failed").asLong()).sum())
        .isEqualTo(report.iterationTotals().failed());
  }

  @Test
  void droneDocumentsSumToTotals() {
    assertTotals(documents("drone"));
  }

  private static void assertTotals(List<JsonNode> documents) {
    IterationTotals totals = report.iterationTotals();
    assertThat(documents.size()).isGreaterThan(1);
    assertThat(sum(documents, "planned")).isEqualTo(totals.planned()).isPositive();
    assertThat(sum(documents, "started")).isEqualTo(totals.started());
    assertThat(sum(documents, "succeeded")).isEqualTo(totals.succeeded());
    assertThat(sum(documents, "failed")).isEqualTo(totals.failed()).isPositive();
    assertThat(sum(documents, "dropped")).isEqualTo(totals.dropped().total());
  }

  private static long sum(List<JsonNode> documents, String field) {
    ToLongFunction<JsonNode> value = one -> one.at("/orca/iterations/" + field).asLong(-1_000_000);
    return documents.stream().mapToLong(value).sum();
  }

  @Test
  void summaryMatchesReport() {
    List<JsonNode> all = documents("summary");
    JsonNode run =
        all.stream()
            .filter(one -> one.at("/orca/summary/kind").asText().equals("run"))
            .findFirst()
            .orElseThrow();
    assertThat(run.at("/orca/verdict").asText()).isEqualTo("failed");
    assertThat(run.at("/orca/iterations/started").asLong())
        .isEqualTo(report.iterationTotals().started());
    assertThat(run.at("/orca/duration/s").asDouble()).isEqualTo(report.elapsed().toNanos() / 1e9);
    assertThat(run.at("/orca/thresholds/failed").asInt()).isEqualTo(1);
    assertThat(run.at("/labels/team_name").asText()).isEqualTo("checkout");
    assertThat(run.at("/service/name").asText()).isEqualTo(report.info().plan());
    List<JsonNode> ofSeries =
        all.stream().filter(one -> one.at("/orca/summary/kind").asText().equals("series")).toList();
    assertThat(ofSeries).hasSameSizeAs(Series.of(report));
    assertSame(report, Merged.of(ofSeries, "/orca/time/ms", RealRunTest::key));
  }

  @Test
  void recordsRunEvents() {
    List<JsonNode> events = api.documents("logs-orca.event-" + namespace);
    Map<String, Long> actions =
        events.stream()
            .collect(
                Collectors.groupingBy(
                    one -> one.at("/event/action").asText(), Collectors.counting()));
    assertThat(actions)
        .containsEntry("run-started", 1L)
        .containsEntry("run-ended", 1L)
        .containsEntry("run-concluded", 1L)
        .containsEntry("error", 1L)
        .containsEntry("error-total", 1L);
    assertThat(events.stream().mapToLong(one -> one.at("/orca/error/count").asLong()).sum())
        .isEqualTo(report.errors().get(0).count());
    assertThat(events)
        .allMatch(one -> one.at("/orca/run/id").asText().equals(report.info().runId()));
  }

  @Test
  void timestampsDocumentsAtIntervalEnd() {
    for (JsonNode document : documents("swarm")) {
      String at = document.get("@timestamp").asText();
      Duration since = Duration.between(report.info().startedAt(), Instant.parse(at));
      assertThat(since).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(60));
      assertThat(document.at("/orca/interval/ms").asLong()).isBetween(1_000L, 10_000L);
    }
  }

  /** Of a server that has the type; the one that this build brings takes the request only. */
  @Test
  void histogramPercentilesMatchReport() {
    assumeTrue(run.histograms(), "the server has no histogram type: see ORCA_ES_URL");
    for (Series one : Series.of(report)) {
      JsonNode answer =
          api.aggregate(
              run.stream("series"),
              """
              {"one":{"filter":{"bool":{
                "filter":[{"term":{"orca.scenario":"%s"}},{"term":{"orca.outcome":"%s"}},
                          {"term":{"orca.warm_up":%s}},{"term":{"orca.series.kind":"%s"}}],
                "%s":%s}},
               "aggs":{"p":{"percentiles":{"field":"orca.time.ms","percents":[50,99],
                 "hdr":{"number_of_significant_value_digits":3}}}}}}
              """
                  .formatted(
                      one.scenario(),
                      one.outcome(),
                      one.warmUp(),
                      one.kind(),
                      one.step().isEmpty() ? "must_not" : "must",
                      one.step().isEmpty()
                          ? "{\"exists\":{\"field\":\"orca.step\"}}"
                          : "{\"term\":{\"orca.step\":\"%s\"}}".formatted(one.step())));
      if (!one.times().isEmpty()) {
        for (double percent : List.of(50.0, 99.0)) {
          double expected = one.times().percentile(percent).orElseThrow() / 1e3;
          assertThat(answer.at("/one/p/values/" + percent).asDouble())
              .as("p%s of %s", percent, one.key())
              .isCloseTo(expected, Offset.offset(expected * 0.002));
        }
      }
    }
  }

  private static List<JsonNode> documents(String dataset) {
    return run.documents(dataset);
  }
}
