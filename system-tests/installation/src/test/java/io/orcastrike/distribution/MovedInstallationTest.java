package io.orcastrike.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.fixtures.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class MovedInstallationTest {
  @TempDir Path folder;

  /** Its archive of classes says where the jars were. */
  @Test
  void compilesTestAfterInstallationIsMoved() throws Exception {
    Path made = folder.resolve("made");
    Path now = folder.resolve("now");
    Result dist = Programs.run(List.of(Checkout.root() + "/distribution/dist", made.toString()));
    assertThat(dist.exitCode()).as(dist.output()).isZero();
    Files.move(made, now);
    Path test = Checkout.file("distribution/hosts/Visits.java");
    Result check = Programs.run(List.of(now + "/orca", "check", test.toString()));
    assertThat(check.output().lines().limit(2))
        .satisfiesExactly(
            first -> assertThat(first).startsWith("orca: compiling Visits.java"),
            second -> assertThat(second).startsWith("visits  Visits"));
    assertThat(check.exitCode()).isZero();
  }
}
