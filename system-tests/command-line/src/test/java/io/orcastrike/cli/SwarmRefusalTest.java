package io.orcastrike.cli;

import static io.orcastrike.cli.SwarmProcesses.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.redis.RedisServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests swarm runs that do not start, and the reasons that they report. */
@Timeout(120)
@Tag("machine")
class SwarmRefusalTest {
  private static final String PASSWORD = "wrong-horse-battery";

  @TempDir Path folder;

  @Test
  void listsDronesThatAnsweredAndRefused() throws Exception {
    try (SwarmProcesses swarm = new SwarmProcesses(folder, PATIENT)) {
      String on = "redis://" + swarm.redis().hostAndPort();
      swarm.add("willing", "willing", swarm.redis().port());
      SwarmProcess wary =
          swarm.start("drone", "--on", on, "--name", "wary", "--time-scale", "" + PATIENT);
      swarm.drones();
      wary.awaitText("waiting for runs");
      SwarmResult result =
          swarm.leadRefused(2, "0 of 2 drones joined; wary refused: this drone may not run ");
      assertThat(result.json().path("reasons").path(0).asText())
          .endsWith(
              "it may run nothing: see --allow; the swarm has only 1 drone for this run (willing)");
      wary.awaitText(
          "drone wary cannot join run "
              + result.json().at("/info/runId").asText()
              + ": this drone may not run ");
      assertThat(swarm.target().arrivals()).isEmpty();
    }
  }

  @Test
  void reportsRedisAuthenticationAndConnectionFailures() throws Exception {
    int nobody;
    try (SwarmProcesses swarm = new SwarmProcesses(folder, PATIENT);
        RedisServer closed = RedisServer.start("--requirepass", "the-right-one")) {
      try (RedisServer gone = RedisServer.start()) {
        nobody = gone.port();
      }
      Map<String, String> wrong = Map.of("ORCA_REDIS_PASSWORD", PASSWORD);
      List<SwarmProcess> all = new ArrayList<>();
      for (String on : List.of("redis://" + closed.hostAndPort(), "redis://127.0.0.1:" + nobody)) {
        all.add(
            swarm.start(
                wrong, "lead", SwarmTarget.JAR, "--on", on, "--quorum-within", "3s", "--verbose"));
      }
      all.add(swarm.start(wrong, "drone", "--on", "redis://" + closed.hostAndPort(), "--verbose"));
      for (SwarmProcess process : all) {
        assertThat(process.awaitEnd()).as(process.err()).isEqualTo(3);
        assertThat(process.out()).isEmpty();
        assertThat(process.err()).doesNotContain(PASSWORD);
      }
      for (SwarmProcess process : List.of(all.get(0), all.get(2))) {
        assertThat(process.err()).contains(closed.hostAndPort()).contains("password");
      }
      assertThat(all.get(1).err())
          .contains("waiting for redis://127.0.0.1:" + nobody)
          .contains("refused");
    }
  }

  @Test
  void droneWaitsForRedisToStart() throws Exception {
    try (SwarmProcesses swarm = new SwarmProcesses(folder, PATIENT)) {
      String on = "redis://" + swarm.redis().hostAndPort();
      swarm.killRedis();
      SwarmProcess drone = swarm.start("drone", "--on", on, "--time-scale", "" + PATIENT);
      drone.awaitText("waiting for " + on + ": ");
      swarm.redis().restart();
      drone.awaitText("waiting for runs");
    }
  }
}
