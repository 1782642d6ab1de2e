package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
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

    console.run("run", "Small.java", "--out=out", "--jvm=127.0.0.1:1", "--jvm=9999999999");

    assertThat(console.out()).contains("--jvm 127.0.0.1:1").doesNotContain("s3cret");
    assertThat(folder.resolve("out/result.json"))
        .content()
        .contains("jmxremote.port=1", "no such process")
        .doesNotContain("s3cret");
  }

  @Test
  void rejectsPasswordInAddressWithoutPrintingIt() {
    TestConsole console = new TestConsole();

    assertThat(console.run("run", "x.jar", "--jvm", "me:s3cret@shop:9010")).isEqualTo(2);
    assertThat(console.out() + console.err()).contains("HOST:PORT").doesNotContain("s3cret");
  }
}
