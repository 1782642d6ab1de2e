package io.orcastrike.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(OS.WINDOWS)
class MavenCommandsTest {
  @Test
  void repeatsWhatTheUserGave() {
    Map<String, String> given = Map.of("repository", "file:a b", "orca.version", "1.0");

    assertThat(new MavenCommands("./mvnw", List.of("-pl", "load"), given).command("lead"))
        .isEqualTo("./mvnw orca:lead -pl load -Dorca.version=1.0 '-Drepository=file:a b'");
  }

  @Test
  void leavesOutThePropertiesOfOtherPlugins() {
    assertThat(run(Map.of("gpg.passphrase", "s3cret"))).isEqualTo("mvn orca:run");
  }

  private static String run(Map<String, String> properties) {
    return new MavenCommands("mvn", List.of(), properties).command("run");
  }
}
