package io.orcastrike.report.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.LoadUnit;
import io.orcastrike.report.internal.capacity.Capacities;
import io.orcastrike.report.internal.capacity.CapacitySearch;
import io.orcastrike.report.internal.capacity.CapacitySearchResult;
import io.orcastrike.report.internal.capacity.SearchOutcome;
import io.orcastrike.report.internal.capacity.TrialDataBuilder;
import io.orcastrike.report.internal.file.CapacityJson;
import io.orcastrike.result.Load;
import io.orcastrike.testkit.SampleReports;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class CapacityJsonTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  @Test
  void writesSearchResult() throws IOException {
    JsonNode json = document();
    assertThat(json.get("schema").asText()).isEqualTo("orca.capacity/4");
    assertThat(json.get("outcome").asText()).isEqualTo("LIMITED_BY_ORCA");
    assertThat(json.at("/capacity/low").asDouble()).isEqualTo(100);
    assertThat(json.at("/capacity/high").isNull()).isTrue();
    assertThat(json.at("/planned/arrivals/perSecond").asDouble()).isEqualTo(150);
    assertThat(json.at("/capacity/trials/0/thresholds/0/state").asText()).isEqualTo("PASSED");
    assertThat(json.get("holdSeconds").asDouble()).isEqualTo(1.5);
    assertThat(json.at("/capacity/trials/0/p95Micros").asLong()).isEqualTo(2);
    assertThat(json.at("/capacity/trials/1/reasons/0").asText()).isEqualTo(Reports.HOSTILE);
  }

  @Test
  void writesAsciiWithFinalLineBreak() {
    assertThat(CapacityJson.text(result())).isASCII().endsWith("}\n");
  }

  static CapacitySearchResult result() {
    return new CapacitySearchResult(
        "shop",
        Reports.HOSTILE,
        Load.NONE.with(150, 0),
        new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, 100, 1, 1e7, 0.05, 3, 20),
        Duration.ZERO,
        Duration.ofMillis(1_500),
        SearchOutcome.LIMITED_BY_ORCA,
        Capacities.of(
            List.of("p95 < 1 ms"),
            OptionalDouble.of(100),
            OptionalDouble.empty(),
            List.of(
                TrialDataBuilder.builder()
                    .load(100)
                    .offered(Load.NONE.with(100, 0))
                    .achieved(OptionalDouble.of(99.9))
                    .p50Micros(OptionalLong.of(1))
                    .p95Micros(OptionalLong.of(2))
                    .p99Micros(OptionalLong.of(3))
                    .errorRate(OptionalDouble.of(0.25))
                    .outcome(Outcome.PASSED)
                    .thresholds(SampleReports.passed().thresholds())
                    .runId("run-1")
                    .build(),
                TrialDataBuilder.builder()
                    .load(200)
                    .offered(Load.NONE.with(200, 0))
                    .achieved(OptionalDouble.of(1))
                    .p50Micros(OptionalLong.of(1))
                    .p95Micros(OptionalLong.of(2))
                    .p99Micros(OptionalLong.of(3))
                    .outcome(Outcome.INVALID)
                    .reasons(List.of(Reports.HOSTILE))
                    .runId("run-2")
                    .build())),
        List.of("no latency threshold"));
  }

  private static JsonNode document() throws IOException {
    return MAPPER.readTree(CapacityJson.text(result()));
  }
}
