package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RecordedInterval;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.DroneIntervalDataBuilder;
import io.orcastrike.result.internal.DroneStatsData;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.testkit.SampleReports;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Names that could confuse Elasticsearch are stored in the documents without errors. */
@Timeout(300)
@Tag("machine")
class HostileNamesTest {
  private static final String LONG = "x".repeat(40_000);
  private static final List<String> NAMES =
      List.of(
          "a.b",
          ".",
          "..",
          "a..b",
          ".a",
          "a.",
          "",
          " ",
          "\u0000",
          "a\u0000b",
          "_id",
          "_source",
          "\ud800",
          "\udc00x",
          "\ud83d\ude00",
          "\r\n",
          "\"",
          "\\",
          "{}",
          "*",
          "#",
          LONG,
          "ä".repeat(9_000),
          "2026-01-01",
          "12",
          "true",
          "null",
          SampleReports.HOSTILE);

  @Test
  void storesHostileNamesInDocuments() throws Exception {
    RestApi api = RestApi.any();
    ElasticsearchSetup.of(api.server()).install();
    String namespace = Deliveries.namespace();
    Map<String, String> tags = new LinkedHashMap<>();
    NAMES.forEach(name -> tags.put(name, name));
    RunReport report = Deliveries.withTags(SampleReports.hostile(), tags);
    ElasticsearchSink sink = ElasticsearchSink.to(api.server()).namespace(namespace).build();
    Deliveries.deliver(sink, report, intervals());
    assertThat(sink.delivery().complete()).as(sink.delivery().text()).isTrue();

    List<JsonNode> series = api.documents("metrics-orca.series-" + namespace);
    assertThat(series).hasSize(NAMES.size());
    assertThat(series.stream().map(one -> one.at("/orca/scenario").asText()))
        .containsExactlyInAnyOrderElementsOf(NAMES.stream().map(HostileNamesTest::asUtf8).toList());
    assertThat(series.stream().map(one -> one.at("/agent/name").asText()).distinct())
        .containsExactly(asUtf8(SampleReports.HOSTILE));
    assertThat(series.get(0).get("labels").size()).isGreaterThan(20);
    assertThat(api.documents("metrics-orca.drone-" + namespace)).hasSize(1);
  }

  /** Half a surrogate pair has no bytes, and becomes a question mark. */
  private static String asUtf8(String name) {
    return new String(name.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  private static List<RecordedInterval> intervals() {
    DistributionBuilder times = new DistributionBuilder();
    times.record(5_000);
    Distribution one = times.build();
    List<Stats> scenarios = new ArrayList<>();
    for (String name : NAMES) {
      Stats request =
          StatsData.builder(Stats.Kind.REQUEST, name).succeeded(1).timesMicros(one).build();
      scenarios.add(StatsData.scenario(name, List.of(request)));
    }
    return List.of(
        DroneIntervalDataBuilder.builder()
            .name(SampleReports.HOSTILE)
            .process(SampleReports.HOSTILE)
            .toSecond(10)
            .measured(StatsData.run(scenarios))
            .warmUp(StatsData.NONE)
            .iterationTotals(IterationTotals.ZERO)
            .isLastPart(true)
            .stats(new DroneStatsData(one, one, Optional.of(new DroneHealthData(0.1, 0, 1)), 0))
            .build());
  }
}
