package io.orcastrike.samples.jms;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.activemq.security.SimpleAuthenticationPlugin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The transport as a plug-in of the command line, on a leader and two drones. */
@Timeout(120)
@Tag("machine")
class JmsPluginTest {
  private static final String PASSWORD = "correct-horse";
  private static final String TEST =
      """
      import io.orcastrike.api.*;
      public class Tiny implements LoadTest {
        public Plan plan(Parameters parameters) {
          return Plan.named("tiny")
              .load("load", LoadProfile.iterations(6).users(2))
              .scenario("scenario", it -> it.step("step", () -> 1))
              .build();
        }
      }
      """;

  private final List<Process> processes = new ArrayList<>();
  @TempDir Path folder;
  private Broker broker;

  @BeforeEach
  void start() throws Exception {
    SimpleAuthenticationPlugin login = new SimpleAuthenticationPlugin();
    login.setUserPasswords(Map.of("orca", PASSWORD));
    login.setUserGroups(Map.of("orca", Set.of()));
    broker = new Broker(folder, login);
  }

  @AfterEach
  void close() throws Exception {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
    broker.close();
  }

  private Process orca(String name, String password, String... arguments) throws IOException {
    ProcessBuilder orca =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            Path.of("../../distribution/target/lib").toAbsolutePath() + File.separator + "*",
            "io.orcastrike.cli.Main");
    orca.command().addAll(List.of(arguments));
    orca.command().add("--on=" + broker.address());
    orca.command().add("--plugins=" + Path.of("target/classes").toAbsolutePath());
    orca.command().add("--plugins=" + Path.of("target/lib").toAbsolutePath());
    orca.environment().put("ORCA_JMS_USER", "orca");
    orca.environment().put("ORCA_JMS_PASSWORD", password);
    orca.directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log(name).toFile());
    processes.add(orca.start());
    return processes.getLast();
  }

  private Path log(String name) {
    return folder.resolve(name + ".log");
  }

  @Test
  void leadsTwoDrones() throws Exception {
    Files.writeString(folder.resolve("Tiny.java"), TEST);
    orca("a", PASSWORD, "drone", "--name=a", "--accept-inline");
    orca("b", PASSWORD, "drone", "--name=b", "--accept-inline");

    Process leader =
        orca("leader", PASSWORD, "lead", "Tiny.java", "--quorum=2", "--max-lag=1h", "--out=out");

    assertThat(leader.waitFor()).as(Files.readString(log("leader"))).isZero();
    assertThat(folder.resolve("out/result.json"))
        .content()
        .containsPattern("\"succeeded\" ?: ?6\\b")
        .contains("\"a\"", "\"b\"");
    for (String name : List.of("a", "b", "leader")) {
      assertThat(log(name)).content().doesNotContain(PASSWORD);
    }
  }

  @Test
  void droneDoesNotRetryRejectedLogin() throws Exception {
    assertThat(orca("a", "wrong-horse", "drone", "--accept-inline").waitFor()).isEqualTo(3);

    assertThat(log("a")).content().contains("rejected the login").doesNotContain("wrong-horse");
  }
}
