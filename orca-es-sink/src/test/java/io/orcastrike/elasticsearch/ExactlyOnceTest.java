package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.fixtures.ManualClock;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A document that is resent is stored once, even where the server would accept it twice. */
@Timeout(120)
class ExactlyOnceTest {
  private static final RunReport REPORT = SampleReports.failed();

  private FaultyElasticsearch server;
  private final List<String> problems = new ArrayList<>();
  private ElasticsearchSink sink;

  @BeforeEach
  void start() throws IOException {
    server = FaultyElasticsearch.start();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void storesRedeliveredRunOnce() throws Exception {
    ElasticsearchSink first = deliver();
    Map<String, JsonNode> documents = server.documents();
    assertThat(first.delivery().text()).isEqualTo(documents.size() + " documents");

    ElasticsearchSink second = deliver();
    assertThat(server.documents()).isEqualTo(documents);
    assertThat(server.creations()).isEqualTo(documents.size());
    assertThat(second.delivery().complete()).isTrue();
    assertThat(second.delivery().text())
        .isEqualTo("%1$s documents (%1$s already indexed)".formatted(documents.size()));
  }

  @Test
  void storesRedeliveredRunOnceAfterRollover() throws Exception {
    deliver();
    server.rollOver();
    ElasticsearchSink later = ElasticsearchSink.to(ElasticsearchAddress.at(server.url())).build();
    Deliveries.deliver(later, REPORT);
    assertThat(server.creations()).isEqualTo(server.documents().size());
    assertThat(later.delivery().text()).contains("already indexed");
  }

  @Test
  void skipsDuplicateCheckForNewDocuments() throws Exception {
    deliver();
    assertThat(server.searches()).isZero();
  }

  @Test
  void avoidsDuplicatesAfterLostResponseAndRollover() throws Exception {
    server.next(Fault.lostAnswer());
    ElasticsearchSink sink = deliver();
    assertThat(problems).hasSize(1);
    assertThat(problems.get(0)).contains("closed the connection", "retries automatically");
    assertDelivered(sink);
  }

  @Test
  void avoidsDuplicatesAfterGatewayErrorAndRollover() throws Exception {
    server.next(Fault.gateway());
    assertDelivered(deliver());
  }

  @Test
  void storesDocumentOnceWhenServerFalselyReportsFailure() throws Exception {
    server.next(Fault.takenAndUnavailable());
    assertDelivered(deliver());
  }

  @Test
  void countsDocumentOnceWhenSentThreeTimes() throws Exception {
    server.ofItem(
        new Fault.OfItem(
            document -> document.at("/event/dataset").asText().equals("orca.swarm"),
            429,
            "es_rejected_execution_exception",
            "queue full"));
    server.next(
        Fault.lostAnswer(), Fault.error(429, "es_rejected_execution_exception", "queue full"));
    assertDelivered(deliver());
  }

  @Test
  void waitsWhileDuplicateCheckFails() throws Exception {
    server.next(Fault.lostAnswer());
    server.hidesShards();
    assertDelivered(deliver());
    assertThat(problems).hasSize(2);
    assertThat(problems.get(1)).contains("is not ready", "missing shards");
  }

  @Test
  void continuesWithoutReadPrivilege() throws Exception {
    server.next(Fault.error(503, "process_cluster_event_timeout_exception", "busy"));
    server.ofSearch(Fault.error(403, "security_exception", "unauthorized to read"));
    ElasticsearchSink sink = build(() -> {});
    Deliveries.deliver(sink, REPORT);
    assertDelivered(sink);
    assertThat(server.searches()).isEqualTo(1);
  }

  private ElasticsearchSink deliver() throws Exception {
    ElasticsearchSink sink =
        build(
            () -> {
              server.rollOver();
              if (problems.size() > 1) {
                server.heal();
              }
            });
    Deliveries.deliver(sink, REPORT);
    return sink;
  }

  private ElasticsearchSink build(Runnable atPause) {
    sink =
        ElasticsearchSink.to(ElasticsearchAddress.at(server.url()))
            .clock(new ManualClock())
            .pause(
                _ -> {
                  problems.add(sink.delivery().text());
                  assertThat(problems).hasSizeLessThan(20);
                  atPause.run();
                })
            .build();
    return sink;
  }

  private void assertDelivered(ElasticsearchSink sink) {
    int all = server.documents().size();
    assertThat(server.creations()).isEqualTo(all);
    assertThat(sink.delivery().complete()).isTrue();
    assertThat(sink.delivery().text()).startsWith(all + " documents");
  }
}
