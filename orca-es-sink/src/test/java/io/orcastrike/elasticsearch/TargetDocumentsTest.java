package io.orcastrike.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.SampleReports;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@Tag("machine")
class TargetDocumentsTest {
  private static final RunReport REPORT = Deliveries.probed(SampleReports.failed());

  @Test
  void storesPointsAndFindingsOnceWhenDeliveredTwice() throws Exception {
    RestApi api = RestApi.any();
    ElasticsearchSetup.of(api.server()).install();
    String namespace = Deliveries.namespace();
    for (int i = 0; i < 2; i++) {
      Deliveries.deliver(ElasticsearchSink.to(api.server()).namespace(namespace).build(), REPORT);
    }

    assertThat(api.documents("metrics-orca.target-" + namespace, "orca.target.mean:>0.2"))
        .map(TargetDocumentsTest::text)
        .containsExactlyInAnyOrder(
            "shop:8080 until 2 s, 2000 ms: 3.0 to 4.0",
            "shop:8080 until 9 s, 1000 ms: 0.25 to 0.25",
            "shop:8081 until 2 s, 2000 ms: 3.0 to 4.0",
            "shop:8081 until 9 s, 1000 ms: 0.25 to 0.25");
    assertThat(api.documents("metrics-orca.summary-" + namespace, "orca.summary.kind:finding"))
        .map(finding -> finding.at("/orca/finding").toString())
        .containsExactly(
            """
            {"rank":1,"text":"4 threads were waiting","kind":"lock","share":0.75,\
            "method":"Stock.take","line":7,"resource":"Stock","handler":"Orders.buy"}\
            """);
  }

  private static String text(JsonNode point) {
    Instant at = Instant.parse(point.get("@timestamp").asText());
    return "%s until %s s, %s ms: %s to %s"
        .formatted(
            point.at("/orca/target/source").asText(),
            Duration.between(REPORT.info().startedAt(), at).toSeconds(),
            point.at("/orca/interval/ms"),
            point.at("/orca/target/mean"),
            point.at("/orca/target/max"));
  }
}
