package io.orcastrike.cli.source;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SwarmTestArgumentTest {
  @Test
  void rejectsMissingOrChangedCopyOfInlineTest(@TempDir Path run) throws Exception {
    String address = "inline:Calls:10:" + "0".repeat(64);
    assertThatThrownBy(() -> SwarmTestArgument.stored(address, run))
        .hasMessageContainingAll("cannot read the saved copy of the test", "test.jar");

    Files.writeString(Files.createDirectory(run.resolve("private")).resolve("test.jar"), "no");
    assertThatThrownBy(() -> SwarmTestArgument.stored(address, run))
        .hasMessageContaining("it differs from the test that was run");
  }
}
