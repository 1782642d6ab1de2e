package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.testkit.SampleReports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeriesDocumentsTest {
  private static final Duration TIME = Duration.ofMillis(1);

  private final RunReport report =
      RunReportData.toBuilder(SampleReports.passed())
          .series(
              SampleReports.builder("shop")
                  .succeeded("buy", 7, TIME)
                  .step("buy", "pay", 2, TIME)
                  .group("buy", "pay", 5, TIME)
                  .step("buy", "pay", "price", 10, TIME)
                  .step("buy", "price", 7, TIME)
                  .build()
                  .series())
          .build();
  private final RunDocuments run =
      new RunDocuments(
          report.info(), new DataStreams("test"), new RunDocuments.Service("", "", ""));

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
  void doesNotCallAnInterruptedIterationAFailure() {
    SeriesKey key = new SeriesKey("load", "loop", "", IterationOutcome.INTERRUPTED, false);

    assertThat(RunDocuments.putSeries(new DocumentBuilder(), key).json().toString())
        .contains("\"unknown\"")
        .doesNotContain("failure");
  }
}
