package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code orca drones}, on a swarm of real processes. */
@Timeout(120)
@Tag("machine")
class DronesCommandTest {
  @TempDir Path folder;

  @Test
  void listsDronesAndWaitingRunsAsTextAndAsJson() throws Exception {
    try (SwarmProcesses swarm = new SwarmProcesses(folder, 1)) {
      swarm.add("d1", Map.of(), "--allow", SwarmTarget.JAR);
      swarm.drones();
      swarm.lead("--quorum", "2", "--quorum-within", "5m", "--tag", "owner=shop").awaitText("only");
      String on = "redis://" + swarm.redis().hostAndPort();
      TestConsole text = new TestConsole();
      TestConsole json = new TestConsole();

      assertThat(text.run("drones", "--on", on)).isZero();
      assertThat(json.run("drones", "--on", on, "--json")).isZero();

      assertThat(text.out()).containsPattern("d1 .* idle ").containsPattern(" 0 +2 .* shop");
      JsonNode document = new ObjectMapper().readTree(json.out());
      assertThat(document.at("/drones/0/state").asText()).isEqualTo("idle");
      assertThat(document.at("/drones/0/run").isNull()).isTrue();
      assertThat(document.at("/runs/0/test").asText()).endsWith(SwarmTarget.JAR);
      assertThat(document.at("/runs/0/quorum").asInt()).isEqualTo(2);
      assertThat(document.at("/runs/0/waitedSeconds").asLong()).isPositive();
      assertThat(document.at("/runs/0/owner").asText()).isEqualTo("shop");
    }
  }
}
