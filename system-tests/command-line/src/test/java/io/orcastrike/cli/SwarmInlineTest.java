package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.transport.SigningKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests of one source file, which the leader hands out. */
@Timeout(180)
@Tag("machine")
class SwarmInlineTest {
  /** Of the protocol's waits: the lease is 12 s, so that a leader can come back. */
  private static final double SCALE = 0.4;

  /** The test of {@link SwarmTarget}; of each call it gets a word from a file. */
  private static final String SOURCE =
      "//FILES words.csv=data/words-2026.csv\n"
          + SwarmTarget.TEST
              .replace("\"GET /", "it.row(words).text(\"word\") + \" /")
              .replace("})\n", "}).feed(words)\n")
              .replaceFirst(
                  "\\}\\s*$", "final Feeder<Row> words = Feeder.csv(\"words.csv\");\n}\n");

  /** Each drone writes the ids that it used into a file that is named after a secret. */
  private static final String FRESH =
      """
      import io.orcastrike.api.*;
      import java.nio.file.*;
      import java.util.*;

      public class Fresh implements LoadTest {
        final List<Row> made = new ArrayList<>();
        final Feeder<Row> accounts = Feeder.fromSetUp("accounts", () -> made).once();
        final List<String> used = Collections.synchronizedList(new ArrayList<>());
        Path file;

        public Plan plan(Parameters p) {
          return Plan.named("fresh")
              .load("all", LoadProfile.iterations(100_000).users(3))
              .scenario("use", it -> it.step("use", () -> used.add(it.row(accounts).text("id"))))
              .feed(accounts)
              .build();
        }

        public Map<String, String> setUp(Parameters p) {
          for (int i = 0; i < 100_000; i++) {
            made.add(new Row(Map.of("id", "" + i, "name", UUID.randomUUID().toString())));
          }
          return Map.of();
        }

        public void prepare(DroneContext drone) {
          file = Path.of(drone.parameters().secret("prefix").reveal() + drone.name());
        }

        public void cleanup() throws Exception {
          Files.write(file, used);
        }
      }
      """;

  @TempDir Path folder;
  private SwarmProcesses swarm;
  private Path source;

  @BeforeEach
  void begin() throws Exception {
    swarm = new SwarmProcesses(folder, SCALE);
    source = Files.createDirectory(folder.resolve("source"));
    Files.createDirectory(source.resolve("data"));
    Files.writeString(source.resolve("Calls.java"), SOURCE);
    Files.writeString(source.resolve("data/words-2026.csv"), "word\nGET\nHEAD\n");
    swarm.leads("source/Calls.java");
  }

  @AfterEach
  void end() throws Exception {
    swarm.close();
  }

  @Test
  void runsTwiceAndCleansUp() throws Exception {
    for (String name : List.of("one", "two", "three")) {
      add(name, "--accept-inline");
    }
    List<SwarmProcess> drones = swarm.drones();
    SwarmResult result =
        SwarmResult.of(swarm.leadWhole(0.5, "--param", "length=1s", "--out", "run"));
    result.assertUndisturbed(swarm.target(), drones);
    assertThat(result.json().at("/info/test").asText()).startsWith("inline:Calls:");
    assertThat(result.json().at("/info/lock").findValuesAsText("name")).isNotEmpty();

    SwarmResult again = SwarmResult.of(swarm.leadWhole(0.5, "--param", "length=1s"));
    again.assertUndisturbed(swarm.target(), drones);
    assertThat(again.json().at("/info/lock")).isEqualTo(result.json().at("/info/lock"));
    for (SwarmProcess drone : drones) {
      Path temporary = temporary(again.drone(drone, swarm.target()).path("name").asText());
      drone.awaitEndOr(() -> below(temporary, "orca-inline").isEmpty());
      assertThat(drone.isAlive()).isTrue();
      drone.signal("TERM");
      drone.awaitEnd();
      assertThat(below(temporary, "")).isEmpty();
    }
  }

  @Test
  void sends100000SignedRowsAndReadsANewSecret() throws Exception {
    KeyPair keys = SigningKeys.generate();
    Path trusted = Files.writeString(folder.resolve("key.pub"), SigningKeys.pem(keys.getPublic()));
    Path key =
        Files.writeString(
            Files.createTempFile(folder, "key", ""), SigningKeys.pem(keys.getPrivate()));
    Path secrets = Files.createDirectory(folder.resolve("secrets"));
    List<String> names = List.of("one", "two", "three");
    for (String name : names) {
      swarm.add(
          name,
          Map.of("ORCA_SECRETS_FOLDER", secrets.toString()),
          "--accept-inline",
          "--trust",
          trusted.toString());
    }
    swarm.drones();
    Files.writeString(secrets.resolve("prefix"), folder.resolve("used-") + "\n");
    Files.writeString(source.resolve("Fresh.java"), FRESH);
    swarm.leads("source/Fresh.java");

    SwarmProcess leader = swarm.lead("--quorum", "3", "--sign-with", key.toString());

    assertThat(leader.awaitEnd()).as(leader.err()).isZero();
    List<String> used = new ArrayList<>();
    for (String name : names) {
      used.addAll(Files.readAllLines(folder.resolve("used-" + name)));
    }
    assertThat(used.stream().mapToInt(Integer::parseInt).sorted().toArray())
        .isEqualTo(IntStream.range(0, 100_000).toArray());
  }

  @Test
  void reportsDroneThatRejectsInlineTests() throws Exception {
    add("willing", "--accept-inline");
    add("wary", "--allow", "source");
    swarm.drones();
    swarm.leadRefused(
        2,
        "wary refused: this drone does not accept tests sent by a",
        "the swarm has only 1 drone for this run (willing)",
        "--accept-inline");
    assertThat(swarm.target().arrivals()).isEmpty();
  }

  @Test
  void printsRefusalAndGivesUpOnceTheQuorumIsImpossible() throws Exception {
    add("wary", "--allow", "source");
    swarm.drones();

    SwarmProcess leader = swarm.lead("--quorum", "1", "--swarm-size", "1", "--quorum-within", "1h");

    assertThat(leader.awaitEnd()).as(leader.err()).isEqualTo(3);
    assertThat(leader.err()).contains("drone wary refused: this drone does not accept tests");
  }

  @Test
  void droneExitsAfterConfiguredRuns() throws Exception {
    add("two-runs", "--accept-inline", "--runs", "2");
    SwarmProcess drone = swarm.drones().getFirst();
    for (int run = 1; run <= 2; run++) {
      assertThat(drone.isAlive()).isTrue();
      SwarmResult result = SwarmResult.of(swarm.lead("--quorum", "1", "--param", "length=1s"));
      assertThat(result.verdict()).as(result.reasons()).isEqualTo("PASSED");
    }
    assertThat(drone.awaitEnd()).isZero();
  }

  /** Adds a drone in Egypt, which has digits of its own, as the leader has not. */
  private void add(String name, String... flags) throws IOException {
    Path temporary = Files.createDirectory(temporary(name));
    String options = "-Duser.language=ar -Duser.country=EG -Djava.io.tmpdir=" + temporary;
    swarm.add(name, Map.of("JDK_JAVA_OPTIONS", options), flags);
  }

  private Path temporary(String name) {
    return folder.resolve("temporary-" + name);
  }

  private static List<Path> below(Path place, String prefix) {
    try (Stream<Path> files = Files.list(place)) {
      return files.filter(file -> file.getFileName().toString().startsWith(prefix)).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
