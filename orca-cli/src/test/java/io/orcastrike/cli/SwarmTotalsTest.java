package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A run of real processes in which nothing goes wrong. */
@Timeout(120)
class SwarmTotalsTest {
  @Test
  void countsAreThoseOfTheTargetAlsoOfDronesWithTheSameName(@TempDir Path folder) throws Exception {
    // A lease of 15 s: beside another build, a leader that has just started is silent for seconds.
    try (SwarmProcesses swarm = new SwarmProcesses(folder, 0.5)) {
      swarm.add("one", "twin", swarm.redis().port());
      swarm.add("two", "twin", swarm.redis().port());
      swarm.add("three", "other", swarm.redis().port());
      List<SwarmProcess> drones = swarm.drones();
      SwarmResult result = SwarmResult.of(swarm.leadWhole(1));
      SwarmTarget target = swarm.target();
      result.assertUndisturbed(target, drones);
      assertThat(result.team()).containsExactly("twin", "twin", "other");
      assertThat(result.total("planned")).isEqualTo(5 * SwarmTarget.RATE);
      for (SwarmProcess drone : drones) {
        JsonNode measured = result.drone(drone, target);
        assertThat(measured.path("startSkewMicros").asLong()).isBetween(-1_000_000L, 1_000_000L);
        assertThat(measured.path("startSkewBoundMicros").asLong()).isBetween(1L, 1_000_000L);
      }
    }
  }
}
