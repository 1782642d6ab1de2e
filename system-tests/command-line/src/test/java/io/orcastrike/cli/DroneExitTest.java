package io.orcastrike.cli;

import static io.orcastrike.cli.SwarmProcesses.PATIENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A drone whose JVM a test has ruined exits, and the run says why. */
@Timeout(120)
@Tag("machine")
class DroneExitTest {
  private static final String SOURCE =
      """
      import io.orcastrike.api.*;
      import java.time.Duration;
      import java.util.*;
      import java.util.concurrent.*;

      public class Faulty implements LoadTest {
        static final List<long[]> KEPT = new LinkedList<>();
        final ExecutorService background = Executors.newSingleThreadExecutor();

        public Plan plan(Parameters parameters) {
          return Plan.named("faulty")
              .load("load", LoadProfile.users(1).hold(Duration.ofHours(1)))
              .scenario("visit", it -> { %s; it.pause(Duration.ofHours(1)); })
              .build();
        }

        public void prepare(DroneContext drone) { %s; }

        static void fillHeap() { while (true) KEPT.add(new long[1_000]); }

        static void askTooMuch() { KEPT.add(new long[100_000_000]); }

        static void ignoreErrors() { Thread.setDefaultUncaughtExceptionHandler((t, e) -> {}); }
      }
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "System.exit(0), '', NOT_COMPLETED, the test called System.exit",
    "'', System.exit(2), NOT_PREPARED, the test called System.exit",
    "fillHeap(), '', NOT_COMPLETED, ran out of memory",
    "background.submit(Faulty::fillHeap), '', NOT_COMPLETED, ran out of memory",
    "new Thread(Faulty::askTooMuch).start(), ignoreErrors(), NOT_COMPLETED, ran out of memory",
    "'', askTooMuch(), NOT_PREPARED, OutOfMemoryError"
  })
  void exitsAndTellsTheLeader(String scenario, String prepare, String verdict, String reason)
      throws Exception {
    Files.writeString(folder.resolve("Faulty.java"), SOURCE.formatted(scenario, prepare));
    try (SwarmProcesses swarm = new SwarmProcesses(folder, PATIENT)) {
      Map<String, String> environment = Map.of("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=" + folder);
      swarm.add("d1", environment, "--accept-inline", "--finish-within", "1h");
      swarm.leads("Faulty.java");
      SwarmProcess drone = swarm.drones().getFirst();

      SwarmResult result = SwarmResult.of(swarm.lead("--quorum", "1", "--swarm-size", "1"));

      assertThat(result.reasons()).as(drone.err()).contains(reason);
      assertThat(result.verdict()).isEqualTo(verdict);
      assertThat(drone.awaitEnd()).as(drone.err()).isEqualTo(5);
    }
  }

  /** The test swallows the error, as a library may, and the heap has room again at once. */
  @Test
  void servesOnAfterASwallowedErrorButExitsIfItThenLosesItsConnection() throws Exception {
    String prepare = "try { askTooMuch(); } catch (OutOfMemoryError e) {}";
    Files.writeString(
        folder.resolve("Faulty.java"),
        SOURCE.formatted("", prepare).replace("ofHours(1)", "ofSeconds(1)"));
    try (SwarmProcesses swarm = new SwarmProcesses(folder, PATIENT)) {
      swarm.add("d1", Map.of("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=" + folder), "--accept-inline");
      swarm.leads("Faulty.java");
      SwarmProcess drone = swarm.drones().getFirst();
      for (int run = 0; run < 2; run++) {
        SwarmProcess leader = swarm.lead("--quorum", "1", "--swarm-size", "1", "--max-lag", "1h");
        assertThat(SwarmResult.of(leader).verdict()).as(drone.err()).isEqualTo("PASSED");
      }

      swarm.killRedis();

      assertThat(drone.awaitEnd()).as(drone.err()).isEqualTo(5);
      assertThat(drone.err()).contains("ran out of memory (earlier, and is now out of service)");
    }
  }
}
