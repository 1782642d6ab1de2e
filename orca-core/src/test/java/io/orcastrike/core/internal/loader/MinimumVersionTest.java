package io.orcastrike.core.internal.loader;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.core.loader.Jar;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MinimumVersionTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"lettuce-core-6.2.7.RELEASE, 6.2.7", "io.lettuce.lettuce-core-5.10.0, 5.10.0"})
  void namesTheLibraryAndBothVersions(String jar, String found) {
    assertThatThrownBy(() -> require(jar))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageStartingWith("Orca needs lettuce-core 6.3 or newer, but found %s ", found);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lettuce-core-6.3.0.RELEASE",
        "lettuce-core-6.10.0",
        "lettuce-core-7.0.0",
        "portal-1.0"
      })
  void acceptsSupportedOrUnknownVersion(String jar) throws IOException {
    require(jar);
  }

  private void require(String name) throws IOException {
    Path jar =
        new Jar()
            .with("io/lettuce/core/RedisClient.class", "")
            .write(folder.resolve(name + ".jar"));
    try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
      MinimumVersion.LETTUCE.require(loader);
    }
  }
}
