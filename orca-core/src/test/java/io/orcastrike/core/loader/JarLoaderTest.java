package io.orcastrike.core.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarLoaderTest {
  private static final String SHOP =
      "package shop; " + Compiled.test("public class Shop implements LoadTest", "");

  @TempDir Path folder;

  @Test
  void loadsTestFromJar() throws Exception {
    Path jar = Compiled.jar(folder, Map.of("shop/Shop.java", SHOP));
    for (String test : new String[] {"" + jar, jar + "#shop.Shop", jar + ":shop.Shop"}) {
      TestBundle found = new JarLoader().find(test);
      assertThat(found.address()).isEqualTo(test);
      try (LoadedBundle loaded = found.open()) {
        assertThat(loaded.test().getClass().getName()).isEqualTo("shop.Shop");
        assertThat(found.lock()).extracting(file -> file.name()).containsExactly("test.jar");
      }
    }
  }

  @Test
  void rejectsInvalidJar() throws Exception {
    Path file = Files.writeString(folder.resolve("no.jar"), "I am no jar.");
    assertThatThrownBy(() -> new JarLoader().load(file.toString()))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageContaining("not a valid jar file")
        .hasMessageContaining("where: " + file)
        .hasMessageContaining("try: jar tf");
  }

  @Test
  void detectsSpringBootJar() throws Exception {
    Path jar =
        new Jar().with("BOOT-INF/classes/shop/Shop.class", "").write(folder.resolve("b.jar"));
    for (String test : new String[] {jar.toString(), jar + "#shop.Shop"}) {
      assertThatThrownBy(() -> new JarLoader().load(test))
          .isInstanceOf(TestNotFoundException.class)
          .hasMessageContaining("a Spring Boot executable jar")
          .hasMessageContaining("try: use the plain jar instead");
    }
  }

  @Test
  void rejectsMissingFile() {
    Path file = folder.resolve("gone.jar");
    assertThatThrownBy(() -> new JarLoader().load(file.toString()))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageContaining("no such file")
        .hasMessageContaining("try: ls " + folder);
  }
}
