package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class EventDocumentsTest {
  @Test
  void endsWithTheFirstLineOfTheAnswer() throws IOException {
    RunReport report = SampleReports.failed();
    RunDocuments run = new RunDocuments(report.info(), new DataStreams("test"));

    Document end = new EventDocuments(run).ended(report).getLast();

    assertThat(new ObjectMapper().readTree(end.body()).path("message").asText())
        .startsWith("run " + report.info().runId() + " ended: FAILED")
        .endsWith(report.loadAnswer().firstLine());
  }
}
