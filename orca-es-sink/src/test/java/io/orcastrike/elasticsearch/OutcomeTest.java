package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.fixtures.Outcomes;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The documents have the outcome of the whole run, and never the verdict on its load. */
class OutcomeTest {
  private static final RunReport REPORT = SampleReports.passed();

  private final FaultyElasticsearch server = FaultyElasticsearch.start();
  private final ElasticsearchSink sink =
      ElasticsearchSink.to(ElasticsearchAddress.at(server.url())).build();

  OutcomeTest() throws IOException {}

  @AfterEach
  void stop() throws IOException {
    sink.close();
    server.close();
  }

  @Test
  void noDocumentSaysThatAWorseRunPassed() throws Exception {
    sink.ended(REPORT);
    sink.concluded(Outcomes.worse(REPORT));

    assertThat(server.documents().values())
        .noneMatch(document -> document.toString().contains("PASSED"))
        .map(document -> document.at("/orca/verdict").asText())
        .containsOnly("", "worse");
    assertThat(summaries("run"))
        .singleElement()
        .satisfies(
            run -> {
              assertThat(run.at("/orca/verdict").asText()).isEqualTo("worse");
              assertThat(run.at("/orca/reasons").asText()).startsWith(Outcomes.HEADLINE);
            });
  }

  @Test
  void deliversTheTotalsInTimeToCountForARequiredSink() throws Exception {
    sink.ended(REPORT);

    assertThat(sink.delivery().complete()).isTrue();
    assertThat(summaries("load"))
        .map(load -> load.at("/orca/iterations/started").asLong())
        .containsExactly(REPORT.iterationTotals().started());
  }

  private List<JsonNode> summaries(String kind) {
    return server.documents().values().stream()
        .filter(document -> document.at("/orca/summary/kind").asText().equals(kind))
        .toList();
  }
}
