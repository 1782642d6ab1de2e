package io.orcastrike.cli;

import static io.orcastrike.cli.SwarmProcesses.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Leaders and drones as jobs of a cluster: they end by themselves, and at the right time. */
@Timeout(120)
@Tag("machine")
class SwarmJobTest {
  @TempDir Path folder;

  @Test
  void lateDroneExitsCleanly() throws Exception {
    try (SwarmProcesses swarm = new SwarmProcesses(folder, PATIENT)) {
      String on = "redis://" + swarm.redis().hostAndPort();
      SwarmProcess idle = swarm.start("drone", "--on", on, "--run-within", "1s");
      assertThat(idle.awaitEnd()).as(idle.err()).isZero();
      assertThat(idle.err()).contains("no run started within 1s");

      swarm.killRedis();
      SwarmProcess alone = swarm.start("drone", "--on", on, "--run-within", "1s");
      assertThat(alone.awaitEnd()).as(alone.err()).isZero();
      assertThat(alone.err()).contains("cannot connect to " + on + " within 1s");
    }
  }

  @Test
  void reservedDroneOutlastsItsTimeToRunWithin() throws Exception {
    String setUp =
        "public java.util.Map<String, String> setUp(Parameters p) throws Exception {"
            + " Thread.sleep(25_000); return java.util.Map.of(); }";
    try (SwarmProcesses swarm = new SwarmProcesses(folder, PATIENT)) {
      Files.writeString( // replaces the file that the swarm has written
          folder.resolve("Calls.java"),
          SwarmTarget.TEST.replace("public Plan", setUp + " public Plan"));
      swarm.add("d1", Map.of(), "--accept-inline", "--run-within", "20s");
      swarm.leads("Calls.java");
      // The leader starts first, so that its start does not use up the drone's time.
      SwarmProcess leader = swarm.lead("--quorum", "1", "--param", "length=1s");
      leader.awaitText("waiting for 1 drone");
      swarm.drones();

      SwarmResult result = SwarmResult.of(leader);

      assertThat(result.verdict()).as(result.reasons()).isEqualTo("PASSED");
    }
  }

  @Test
  void droneFinishesRunOnSignal() throws Exception {
    try (SwarmProcesses swarm = new SwarmProcesses(folder, PATIENT)) {
      String port = "" + swarm.redis().port();
      swarm.add("d1", "d1", swarm.redis().port());
      SwarmProcess gentle =
          swarm.start(
              "drone",
              "--on",
              "redis://127.0.0.1:" + port,
              "--allow",
              SwarmTarget.JAR,
              "--time-scale",
              "" + PATIENT,
              "--finish-within",
              "60s");
      gentle.awaitText("waiting for runs");
      swarm.drones();
      SwarmProcess leader = swarm.leadWhole(1, "--quorum", "2", "--param", "length=4s");
      gentle.signal("TERM");
      SwarmResult result = SwarmResult.of(leader);
      assertThat(result.verdict()).as(result.reasons()).isEqualTo("PASSED");
      assertThat(gentle.awaitEnd()).isEqualTo(143);
      assertThat(gentle.err()).contains("finishing the current run before exiting");
    }
  }

  @Test
  void leaderWaitsUntilResultsAreFetched() throws Exception {
    try (SwarmProcesses swarm = new SwarmProcesses(folder, PATIENT)) {
      swarm.add("d1", "d1", swarm.redis().port());
      swarm.drones();
      Path out = folder.resolve("out");
      SwarmProcess leader =
          swarm.lead(
              "--quorum", "1", "--param", "length=1s", "--out", out + "", "--fetch-within", "60s");
      leader.awaitText("the results will wait up to 60s to be fetched");
      leader.awaitEndOr(() -> Files.exists(out.resolve(".unfetched")));
      assertThat(leader.isAlive()).isTrue();
      assertThat(List.of("result.json", "report.html"))
          .allMatch(name -> Files.exists(out.resolve(name)));
      Files.delete(out.resolve(".unfetched"));
      assertThat(leader.awaitEnd()).isZero();
    }
  }
}
