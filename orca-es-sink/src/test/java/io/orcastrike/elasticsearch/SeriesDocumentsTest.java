package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.result.DroneInterval;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.DroneIntervalData;
import io.orcastrike.result.internal.DroneIntervalDataBuilder;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeriesDocumentsTest {
  private static final Duration TIME = Duration.ofMillis(1);

  private final RunReport report =
      RunReportData.toBuilder(SampleReports.passed())
          .measured(
              SampleReports.builder("shop")
                  .succeeded("buy", 7, TIME)
                  .step("buy", "pay", 2, TIME)
                  .group("buy", "pay", 5, TIME)
                  .step("buy", "pay", "price", 10, TIME)
                  .step("buy", "price", 7, TIME)
                  .build()
                  .measured())
          .build();
  private final RunDocuments run = new RunDocuments(report.info(), new DataStreams("test"));

  @Test
  void givesSeriesOfOneNameDifferentIds() {
    List<Document> documents = new ArrayList<>(new SummaryDocuments(run, report).all());
    Deliveries.recorded(report)
        .forEach(interval -> documents.addAll(new IntervalDocuments(run).of(interval)));

    assertThat(documents)
        .filteredOn(each -> each.body().contains("\"price\""))
        .hasSizeGreaterThanOrEqualTo(2);
    assertThat(documents).extracting(Document::id).doesNotHaveDuplicates();
  }

  @Test
  void givesPartsOfOneIntervalDifferentIds() {
    var first =
        (DroneIntervalData)
            Deliveries.recorded(report).stream()
                .filter(DroneInterval.class::isInstance)
                .findFirst()
                .orElseThrow();
    DroneIntervalDataBuilder parts = DroneIntervalDataBuilder.builder(first).isLastPart(false);
    IntervalDocuments intervals = new IntervalDocuments(run);

    List<Document> documents = new ArrayList<>(intervals.of(parts.part(0).build()));
    documents.addAll(intervals.of(parts.part(1).build()));

    assertThat(documents).extracting(Document::id).isNotEmpty().doesNotHaveDuplicates();
  }

  @Test
  void countsEachRequestOnce() throws IOException {
    assertThat(sum(report, "/orca/series/kind", "request", "/orca/count")).isEqualTo(19);

    RunReport unnamed =
        SampleReports.builder("shop").succeeded("ping", 7, TIME).failed("ping", 2, "reset").build();
    assertThat(sum(unnamed, "/orca/series/kind", "request", "/orca/count")).isEqualTo(9);
  }

  @Test
  void countsEachStatusAndByteOnce() throws IOException {
    RunReport failed = SampleReports.failed();

    assertThat(sum(failed, "/orca/responses/status", "200", "/orca/responses/count"))
        .isEqualTo(2_000);
    assertThat(sum(failed, "/orca/responses/status", "503", "/orca/responses/count")).isEqualTo(3);
    assertThat(sum(failed, "/orca/test/name", "shop", "/orca/bytes/sent")).isEqualTo(200_300);
    assertThat(sum(failed, "/orca/test/name", "shop", "/orca/bytes/received")).isEqualTo(4_000_000);
  }

  @Test
  void summarizesRequestsOfRunAndScenarios() throws IOException {
    RunReport failed = SampleReports.failed();

    assertThat(sum(failed, "/orca/summary/kind", "load", "/orca/requests/error_rate"))
        .isEqualTo(3.0 / 2_003);
    assertThat(sum(failed, "/orca/summary/kind", "load", "/orca/requests/throughput"))
        .isEqualTo(100);
    assertThat(sum(failed, "/orca/scenario", "shop-1", "/orca/requests/throughput")).isEqualTo(50);
  }

  @Test
  void doesNotCallAnInterruptedIterationAFailure() {
    Stats iterations = StatsData.builder(Stats.Kind.ITERATIONS, "").interrupted(1).build();
    Stats measured = StatsData.run(List.of(StatsData.scenario("loop", List.of(iterations))));

    assertThat(
            new SeriesDocuments(run, DataStreams.Dataset.SERIES, new DocumentBuilder(), List.of())
                .of(measured, StatsData.NONE))
        .singleElement()
        .extracting(Document::body)
        .asString()
        .contains("\"unknown\"")
        .doesNotContain("failure");
  }

  private double sum(RunReport of, String where, String is, String field) throws IOException {
    double sum = 0;
    for (Document document : new SummaryDocuments(run, of).all()) {
      JsonNode body = new ObjectMapper().readTree(document.body());
      sum += body.at(where).asText().equals(is) ? body.at(field).asDouble() : 0;
    }
    return sum;
  }
}
