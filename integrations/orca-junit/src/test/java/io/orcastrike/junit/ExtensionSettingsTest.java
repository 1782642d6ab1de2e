package io.orcastrike.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.bundle.TestEnvironment;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExtensionSettingsTest {
  @TempDir Path folder;

  @Test
  void warnsOfWhatItDoesNotApply() throws IOException {
    assertThat(read(ExtensionSettings::warnings, "orca.on=x", "orca.baselineAccept"))
        .containsExactly(
            "ignoring orca.on: a JUnit test has no such setting",
            "ignoring orca.baselineAccept: it is empty; set it to true or false");
  }

  @Test
  void isQuietAboutItsOwnSettingsAndThoseOfOthers() throws IOException {
    assertThat(
            read(
                ExtensionSettings::warnings,
                "orca.out=results",
                "orca.minChange=5%",
                "orca.param.rate=5",
                "orca.version=1",
                "orca.redis-password=s3cret"))
        .isEmpty();
  }

  @Test
  void isQuietAboutTheSwarmInTheSmokeRunOfADeployment() throws IOException {
    List<String> warnings =
        read(it -> it.withSmoke().warnings(), "orca.on=x", "orca.quorum=2", "orca.scale=2");

    assertThat(warnings).containsExactly("ignoring orca.scale: a JUnit test has no such setting");
  }

  @Test
  void readsParametersFromTheFileUnlessAVariableSetsThem() throws IOException {
    assertThat(read(ExtensionSettings::parameters, "orca.param.rate=5", "orca.param.city=Ulm"))
        .isEqualTo(Map.of("rate", "5", "CITY", "Bonn"));
  }

  /** Returns a part of the settings, with these lines in junit-platform.properties. */
  private <T> T read(Function<ExtensionSettings, T> part, String... lines) throws IOException {
    Files.write(folder.resolve("junit-platform.properties"), List.of(lines));
    TestEnvironment environment = new TestEnvironment(Map.of("ORCA_PARAM_CITY", "Bonn"));
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
      Thread.currentThread().setContextClassLoader(loader);
      return part.apply(ExtensionSettings.of(key -> Optional.empty(), environment));
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }
}
