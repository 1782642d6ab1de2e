package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.Await;
import io.orcastrike.redis.RedisServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests invalid command lines of leaders and drones, with a running Redis. */
@Timeout(60)
@Tag("slow")
class SwarmUsageTest {
  private static RedisServer redis;

  @TempDir Path folder;
  private TestConsole console = new TestConsole();

  @BeforeAll
  static void begin() {
    redis = RedisServer.start();
  }

  @AfterAll
  static void end() {
    redis.close();
  }

  @Test
  void mentionsSigningIfNoDroneAnswers() {
    assertThat(console.run("drones", "--on", "redis://" + redis.hostAndPort())).isEqualTo(3);

    assertThat(console.err()).contains("no drone answered", "--sign-with");
    assertThat(console.out()).isEmpty();
  }

  @Test
  void asksForDronesOnceRedisIsUp() throws Exception {
    try (RedisServer late = RedisServer.start()) {
      late.kill();
      FutureTask<Integer> drones =
          new FutureTask<>(() -> console.run("drones", "--on", "redis://" + late.hostAndPort()));
      Thread.ofPlatform().start(drones);
      Await.until(() -> console.err().contains("waiting for"));

      late.restart();

      assertThat(drones.get()).isEqualTo(3);
      assertThat(console.err()).contains("no drone answered");
    }
  }

  @Test
  void requiresTest() {
    refused("TEST", "lead");
  }

  @Test
  void rejectsSourceWithMissingFiles() throws Exception {
    Files.writeString(folder.resolve("Rows.java"), "//FILES rows.csv\n" + Sources.once("Rows"));
    refused("//FILES must name files, was \"rows.csv\"", "lead", "Rows.java");
    assertThat(console.err()).contains(folder.resolve("rows.csv").toString());
  }

  @Test
  void requiresAllowToBePathOrGroupId() {
    String rule = "--allow must name an existing file or folder, or a group id";
    refused(rule, "drone", "--allow", "gone/tests");
    refused(rule, "drone", "--allow", "gone.jar");
    refused(rule, "drone", "--allow", "com.acme", "--allow", "com..acme");
    assertThat(console.err()).contains(folder.resolve("com..acme").toString());
  }

  @Test
  void rejectsRunCountBelowOne() {
    refused("--runs: ", "drone", "--accept-inline", "--runs=-1");
    assertThat(console.err()).contains("was -1", "try: orca drone --help");
  }

  @Test
  void warnsThatMaxDurationOfRunsDoesNotLimitADrone() throws Exception {
    Files.writeString(folder.resolve("orca.yaml"), "max-duration: 1m\n");
    Map<String, String> ofRuns = Map.of("ORCA_MAX_DURATION", "1m");

    assertThat(droneOutput(ofRuns))
        .contains("max-duration (from ORCA_MAX_DURATION) does not limit a drone")
        .contains("set ORCA_DRONE_MAX_DURATION");
    assertThat(droneOutput(Map.of(), "--config=orca.yaml")).contains("(from orca.yaml)");
    assertThat(droneOutput(ofRuns, "--max-duration=5m")).doesNotContain("does not limit");
    assertThat(droneOutput(Map.of())).doesNotContain("does not limit");
  }

  /** Returns what a drone prints that exits at once. */
  private String droneOutput(Map<String, String> environment, String... options) {
    TestConsole drone = new TestConsole().in(folder);
    environment.forEach(drone::with);
    List<String> arguments =
        new ArrayList<>(
            List.of("drone", "--on=redis://" + redis.hostAndPort(), "--run-within=1ms"));
    arguments.addAll(List.of(options));
    assertThat(drone.run(arguments.toArray(String[]::new))).as(drone.err()).isZero();
    return drone.err();
  }

  private void refused(String because, String... arguments) {
    console = new TestConsole().in(folder);
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--on", "redis://" + redis.hostAndPort()));
    assertThat(console.run(all.toArray(String[]::new))).as(console.err()).isEqualTo(2);
    assertThat(console.err()).contains(because).doesNotContain("internal error");
    assertThat(console.out()).isEmpty();
  }
}
