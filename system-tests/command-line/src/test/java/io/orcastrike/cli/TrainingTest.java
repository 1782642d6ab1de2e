package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.Checkout;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The launcher cannot tell a test that fails from a JVM that makes no archive. */
@Timeout(60)
@Tag("slow")
class TrainingTest {
  @TempDir Path folder;

  @Test
  void passesTrainingRun() throws Exception {
    String test = Checkout.file("distribution/src/main/lib/Training.java").toString();
    TestConsole console = new TestConsole().in(folder);
    assertThat(console.run("run", test, "--drones", "3", "--max-lag", "10s"))
        .as(console.out())
        .isZero();
  }
}
