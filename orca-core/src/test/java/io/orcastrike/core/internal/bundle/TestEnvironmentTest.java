package io.orcastrike.core.internal.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.ParameterException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestEnvironmentTest {
  @TempDir Path folder;

  @Test
  void readsSecrets() {
    TestEnvironment environment =
        new TestEnvironment(Map.of("ORCA_SECRET_API_KEY", "s3cret", "ORCA_SECRET_pin", "1"));
    assertThat(environment.apply("api-key")).contains("s3cret");
    assertThat(environment.apply("pin")).contains("1");
  }

  @Test
  void namesVariableOfMissingOrEmptySecret() {
    for (Map<String, String> variables :
        List.of(Map.<String, String>of(), Map.of("ORCA_SECRET_API_KEY", ""))) {
      assertThatThrownBy(() -> new TestEnvironment(variables).apply("api-key"))
          .isInstanceOf(ParameterException.class)
          .hasMessageContaining("secret \"api-key\" is missing or empty")
          .hasMessageContaining("set ORCA_SECRET_API_KEY, or set ORCA_SECRET_API_KEY_FILE ");
    }
  }

  @Test
  void readsSecretsFromFiles() throws Exception {
    Path file = Files.writeString(folder.resolve("key"), "from file\n");
    assertThat(new TestEnvironment(Map.of("ORCA_SECRET_KEY_FILE", file.toString())).apply("key"))
        .contains("from file");
  }

  @Test
  void reportsUnreadableFile() {
    TestEnvironment environment =
        new TestEnvironment(Map.of("ORCA_SECRET_KEY_FILE", folder + "/gone"));
    assertThatThrownBy(() -> environment.apply("key"))
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining("ORCA_SECRET_KEY_FILE")
        .hasMessageContaining(folder + "/gone");
  }

  @Test
  void readsParameters() {
    assertThat(new TestEnvironment(Map.of("ORCA_PARAM_rate", "5", "RATE", "6")).parameters())
        .isEqualTo(Map.of("rate", "5"));
  }
}
