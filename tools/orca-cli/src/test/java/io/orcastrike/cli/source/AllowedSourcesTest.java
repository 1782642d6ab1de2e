package io.orcastrike.cli.source;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.core.loader.JarLoader;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.spi.TestLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AllowedSourcesTest {
  @Test
  void prechecksFilesCoordinatesAndInlineTests(@TempDir Path folder) throws Exception {
    Path jar = Files.createFile(folder.resolve("shop.jar"));
    TestLoader loader =
        AllowedSources.of(List.of("shop.jar", "com.acme"), folder)
            .loader(new JarLoader(), MavenLoader.builder().allow("com.acme").build());

    loader.precheck(jar.toString());
    loader.precheck("com.acme:shop:1");

    assertThatThrownBy(() -> loader.precheck(folder.resolve("other.jar").toString()))
        .hasMessageContaining("may not run");
    assertThatThrownBy(() -> loader.precheck("org.other:shop:1"))
        .hasMessageContaining("not on the allow-list");
    assertThatThrownBy(() -> loader.precheck("inline:Shop:1:" + "0".repeat(64)))
        .hasMessageContaining("--accept-inline");
  }
}
