package io.orcastrike.cli;

import static io.orcastrike.cli.SwarmProcesses.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.orcastrike.fixtures.StubScript;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The totals of real processes match the requests that their target received. */
@Tag("machine")
@Timeout(120)
class SwarmTotalsTest {
  private static SwarmProcesses swarm;

  @BeforeAll
  static void begin(@TempDir Path folder) throws Exception {
    swarm = new SwarmProcesses(folder, PATIENT);
    swarm.add("one", "twin", swarm.redis().port());
    swarm.add("two", "twin", swarm.redis().port());
    swarm.add("three", "other", swarm.redis().port());
  }

  @AfterAll
  static void end() throws Exception {
    swarm.close();
  }

  @Test
  void matchesTargetCountsWithDuplicateDroneNames() throws Exception {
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

  @Test
  void stopsRequestsOnAbort() throws Exception {
    SwarmTarget target = swarm.newTarget(StubScript.after(Duration.ofMinutes(5)));
    List<SwarmProcess> drones = swarm.drones();
    SwarmProcess leader = swarm.lead("--param", "length=60s").awaitText("run=");
    swarm.awaitLoad(1);
    leader.signal("TERM");
    leader.awaitText("stopping");
    long aborted = leader.signal("TERM");
    SwarmResult result = SwarmResult.of(leader);
    assertThat(result.exitCode()).isEqualTo(143);
    assertThat(result.verdict()).isEqualTo("TERMINATED");
    assertThat(result.isComplete()).isTrue();
    result.assertBalanced();
    // A request that is older than 2 s at the abort has failed.
    assertThat(result.total("interrupted") + result.total("failed"))
        .isEqualTo(result.total("started"));
    assertThat(target.numbers()).doesNotHaveDuplicates();
    assertThat(SwarmTarget.lastNanos(target.arrivals())).isLessThan(aborted + SwarmTarget.nanos(2));
    assertThat(target.numbers().size()).isLessThanOrEqualTo((int) result.total("started"));
    assertThat(drones).allMatch(SwarmProcess::isAlive);
  }
}
