package io.orcastrike.core.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.api.ParameterException;
import io.orcastrike.spi.PluginSettings;
import java.nio.charset.Charset;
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
  void dropsOnlyWhatAnEditorAddsToASecret() throws Exception {
    String secret = " sesame\n\n4711 € ";
    for (String charset : List.of("UTF-8", "UTF-16LE")) {
      for (String end : List.of("", "\r\n", "\n\n", "\n \n")) {
        Path file = Files.write(folder.resolve("key"), ("\uFEFF" + secret + end).getBytes(charset));
        assertThat(TestEnvironment.inFolder(folder, "key")).contains(secret);
        assertThat(PluginSettings.of(Map.of("ORCA_KEY_FILE", file.toString())).secret("key"))
            .contains(secret);
      }
    }
  }

  @Test
  void namesTheFileOfASecretThatIsNotUtf8() throws Exception {
    Path file =
        Files.write(folder.resolve("key"), "sésame".getBytes(Charset.forName("windows-1252")));
    assertThatThrownBy(() -> TestEnvironment.inFolder(folder, "key"))
        .isInstanceOf(ParameterException.class)
        .hasMessageStartingWith("cannot read a secret: " + file + ", line 1: invalid UTF-8")
        .hasMessageNotContaining("same");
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
    assertThat(
            new TestEnvironment(Map.of("ORCA_PARAM_rate", "5", "RATE", "6"))
                .parameters("ORCA_PARAM_"))
        .isEqualTo(Map.of("rate", "5"));
  }

  @Test
  void followsKubernetesWhenItReplacesTheFolderOfSecrets() throws Exception {
    TestEnvironment environment =
        new TestEnvironment(Map.of("ORCA_SECRETS_FOLDER", folder.toString()));
    Files.createSymbolicLink(folder.resolve("api-key"), Path.of("..data/api-key"));
    assertThatThrownBy(() -> environment.apply("api-key"))
        .hasMessageEndingWith("set ORCA_SECRET_API_KEY, or put it in " + folder.resolve("api-key"));

    for (String value : List.of("old", "new")) {
      Path version = Files.createDirectory(folder.resolve(".." + value));
      Files.writeString(version.resolve("api-key"), value + "\r\n");
      Files.deleteIfExists(folder.resolve("..data"));
      Files.createSymbolicLink(folder.resolve("..data"), version.getFileName());
      assertThat(environment.apply("api-key")).contains(value);
    }
  }

  @Test
  void prefersAVariableToTheFolder() throws Exception {
    Files.writeString(folder.resolve("key"), "file");
    assertThat(
            new TestEnvironment(
                    Map.of("ORCA_SECRETS_FOLDER", folder.toString(), "ORCA_SECRET_KEY", "variable"))
                .apply("key"))
        .contains("variable");
  }

  @Test
  void readsOnlyTheVisibleFilesOfTheFolder() throws Exception {
    Path outside = Files.writeString(folder.resolve("key"), "outside");
    Path secrets = Files.createDirectory(folder.resolve("secrets"));
    Files.writeString(secrets.resolve(".hidden"), "hidden");
    Files.writeString(secrets.resolve("empty"), "\n");
    Files.createDirectory(secrets.resolve("sub"));

    for (String name :
        List.of(
            "../key", "sub/../../key", outside.toString(), ".hidden", "sub", "empty", "", "\0")) {
      assertThat(TestEnvironment.inFolder(secrets, name)).as(name).isEmpty();
    }
  }

  @Test
  void limitsTheSizeOfASecret() throws Exception {
    Files.writeString(folder.resolve("fits"), "x".repeat(1 << 20));
    Files.writeString(folder.resolve("large"), "x".repeat((1 << 20) + 1));

    assertThat(TestEnvironment.inFolder(folder, "fits")).isPresent();
    assertThatThrownBy(() -> TestEnvironment.inFolder(folder, "large"))
        .hasMessageEndingWith("larger than 1 MiB");
  }

  @Test
  void acceptsTwoSpellingsOfAParameterOnlyIfTheyAgree() {
    assertThat(
            new TestEnvironment(Map.of("ORCA_PARAM_db", "x", "ORCA_PARAM_DB", "x"))
                .parameters("ORCA_PARAM_"))
        .isEqualTo(Map.of("db", "x"));
    TestEnvironment environment =
        new TestEnvironment(Map.of("ORCA_PARAM_db", "s3cret", "ORCA_PARAM_DB", ""));
    assertThatThrownBy(() -> environment.parameters("ORCA_PARAM_"))
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining("ORCA_PARAM_DB and ORCA_PARAM_db")
        .hasMessageNotContaining("s3cret");
  }
}
