package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.OutputOnFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@ExtendWith(OutputOnFailure.class)
@Tag("slow")
class JvmOptionTest {
  @TempDir Path folder;

  @Test
  void warnsOfEachJvmThatDoesNotAnswer() throws Exception {
    Files.writeString(folder.resolve("Small.java"), Sources.body("Small", ""));
    TestConsole console =
        new TestConsole()
            .in(folder)
            .with("ORCA_JVM_USER", "me")
            .with("ORCA_JVM_PASSWORD", "s3cret");

    console.run("run", "Small.java", "--out=out", "--jvm=127.0.0.1:1", "--jvm=9999999999", "-v");

    assertThat(console.out()).contains("--jvm 127.0.0.1:1").doesNotContain("s3cret");
    assertThat(folder.resolve("out/result.json"))
        .content()
        .contains("jmxremote.port=1", "no such process")
        .doesNotContain("s3cret");
  }

  @Test
  void warnsBeforeTheLoadStarts() throws Exception {
    Files.writeString(folder.resolve("Small.java"), Sources.body("Small", ""));
    Map<String, String> login = Map.of("ORCA_JVM_USER", "me", "ORCA_JVM_PASSWORD", "s3cret");
    List<String> arguments = List.of("run", "Small.java", "--jvm=127.0.0.1:1");

    try (SwarmProcess orca = SwarmProcess.start(folder, "orca", login, arguments)) {
      orca.awaitEnd();
    }

    assertThat(folder.resolve("orca.err"))
        .content()
        .containsSubsequence("WARN", "jmxremote.port=1", "run=")
        .doesNotContain("s3cret");
  }

  @Test
  void rejectsPasswordInAddressWithoutPrintingIt() {
    TestConsole console = new TestConsole();

    assertThat(console.run("run", "x.jar", "--jvm", "me:s3cret@shop:9010")).isEqualTo(2);
    assertThat(console.out() + console.err()).contains("HOST:PORT").doesNotContain("s3cret");
  }
}
