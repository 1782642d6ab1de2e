package io.orcastrike.cli.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

class ClassLocationTest {
  @TempDir Path folder;

  @Test
  void findsJarOrFolder() {
    assertThat(ClassLocation.of(Logger.class))
        .isRegularFile()
        .hasExtension("jar")
        .asString()
        .contains("slf4j-api");
    assertThat(ClassLocation.of(ClassLocation.class))
        .isDirectory()
        .endsWith(Path.of("target/classes"));
  }

  @Test
  void supportsSpaceAndPercentInPath() throws Exception {
    Path place = Files.createDirectories(folder.resolve("a 100% place!"));
    Path jar = Files.copy(ClassLocation.of(Logger.class), place.resolve("some api.jar"));
    try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
      assertThat(ClassLocation.of(loader.loadClass(Logger.class.getName()))).isEqualTo(jar);
    }
  }
}
