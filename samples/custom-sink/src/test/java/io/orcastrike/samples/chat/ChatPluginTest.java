package io.orcastrike.samples.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The sink as a plug-in of the command line. */
@Timeout(120)
@Tag("machine")
class ChatPluginTest {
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

  @TempDir Path folder;

  /** Runs orca run, and returns what it printed. */
  private String run(int exitCode, String address) throws Exception {
    Path log = folder.resolve("orca.log");
    Process orca =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                "../../distribution/target/lib/*",
                "io.orcastrike.cli.Main",
                "run",
                Files.writeString(folder.resolve("Tiny.java"), TEST).toString(),
                "--max-lag=1h",
                "--out=" + folder.resolve("out"),
                "--plugins=target/classes",
                "--sink=" + address)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(orca.waitFor()).as(Files.readString(log)).isEqualTo(exitCode);
      return Files.readString(log);
    } finally {
      orca.destroyForcibly();
    }
  }

  @Test
  void postsOneMessageAndHidesWebhook() throws Exception {
    try (Chat chat = new Chat(200)) {
      assertThat(run(0, "chat:" + chat.webhook())).doesNotContain("hooks/secret");

      assertThat(chat.texts()).singleElement().asString().contains("tiny", "6 iterations");
    }
  }

  @Test
  void rejectsMalformedAddressWithoutShowingIt() throws Exception {
    assertThat(run(2, "chat:https://chat.example/hooks/T0KEN^"))
        .contains("Illegal character", "chat.example")
        .doesNotContain("T0KEN");
  }
}
