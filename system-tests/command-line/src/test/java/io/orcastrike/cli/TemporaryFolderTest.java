package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class TemporaryFolderTest {
  @Test
  void namesTheFolderAndItsSettingIfItCannotBeWritten(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("build.gradle"), "");
    Map<String, String> environment = Map.of("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=missing");

    try (SwarmProcess check =
        SwarmProcess.start(folder, "check", environment, List.of("check", "."))) {
      check.awaitEnd();
      assertThat(check.err()).contains("where: missing", "ORCA_JAVA_OPTS=-Djava.io.tmpdir=");
    }
  }
}
