package io.orcastrike.core.internal.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.core.loader.Compiled;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestClassScannerTest {
  private static final String DECLARATION = "META-INF/services/io.orcastrike.api.LoadTest";
  private static final String SHOP = test("Shop");

  @TempDir Path folder;

  private static String test(String name) {
    return Compiled.test("public class %s implements LoadTest".formatted(name), "");
  }

  @Test
  void prefersDeclaredTest() throws Exception {
    Path classes = Compiled.folder(folder, Map.of("Shop.java", SHOP, "Cart.java", test("Cart")));
    assertThatThrownBy(() -> open(classes)).hasMessageContaining("found 2 load tests");
    Files.createDirectories(classes.resolve(DECLARATION).getParent());
    Files.writeString(classes.resolve(DECLARATION), "# the one\n\n Cart # not Shop\n");
    try (LoadedBundle test = open(classes)) {
      assertThat(test.test().getClass().getName()).isEqualTo("Cart");
    }
    Files.writeString(classes.resolve(DECLARATION), "Gone\n");
    assertThatThrownBy(() -> open(classes))
        .hasMessageContaining("class not found: Gone")
        .hasMessageContaining("available load tests: Cart, Shop");
  }

  @Test
  void findsTestWithSupertypesInOtherFiles() throws Exception {
    Path all =
        Compiled.folder(
            folder,
            Map.of(
                "lib/Speaks.java",
                "package lib; public interface Speaks extends io.orcastrike.api.LoadTest {}",
                "lib/Base.java",
                "package lib; " + Compiled.test("public abstract class Base implements Speaks", ""),
                "Only.java",
                "public class Only extends lib.Base {}"));
    Path main = Files.createDirectory(folder.resolve("main"));
    Files.move(all.resolve("Only.class"), main.resolve("Only.class"));
    try (LoadedBundle test = open(main, all)) {
      assertThat(test.test().getClass().getName()).isEqualTo("Only");
    }
    Files.delete(all.resolve("lib/Speaks.class"));
    assertThatThrownBy(() -> open(main, all))
        .hasMessageContaining("its only class is not a load test");
  }

  @Test
  void handlesNestedClasses() throws Exception {
    String nested =
        "import io.orcastrike.api.*; public class Outer { protected static class A %1$s"
            + " private static class B %1$s public static class C %1$s public interface D extends"
            + " LoadTest {} }";
    String body = "implements LoadTest { public Plan plan(Parameters p) { return null; } }";
    Path classes = Compiled.folder(folder, Map.of("Outer.java", nested.formatted(body)));
    try (LoadedBundle test = open(classes)) {
      assertThat(test.test().getClass().getName()).isEqualTo("Outer$C");
    }
  }

  @Test
  void doesNotInitializeCandidates() throws Exception {
    String failing =
        Compiled.test(
            "public class Cart implements LoadTest", "static { Integer.parseInt(null); }");
    Path classes = Compiled.folder(folder, Map.of("Shop.java", SHOP, "Cart.java", failing));
    assertThat(TestFiles.of(List.of(classes), Optional.empty()).find("shop").tests())
        .containsExactly("shop#Cart", "shop#Shop");
  }

  @Test
  void loadsNoClassButTheTests() throws Exception {
    String provider =
        "public class Keys extends java.security.Provider { Keys() { super(\"\", \"\", \"\"); } }";
    Path classes = Compiled.folder(folder, Map.of("Shop.java", SHOP, "Keys.java", provider));
    try (LoadedBundle test = open(classes)) {
      assertThat(SecurityProviders.hasAny(test.classLoader())).isFalse();
      test.classLoader().loadClass("Keys");
      assertThat(SecurityProviders.hasAny(test.classLoader())).isTrue();
    }
  }

  @Test
  void skipsTruncatedAndMisplacedClassFiles() throws Exception {
    String constants = "long a = 1L << 40; double b = 0.1; Runnable c = () -> {};";
    String shop = Compiled.test("public class Shop implements LoadTest", constants);
    Path classes = Compiled.folder(folder, Map.of("Shop.java", shop));
    byte[] bytes = Files.readAllBytes(classes.resolve("Shop.class"));
    for (int cut = 0; cut < bytes.length; cut += 7) {
      Files.write(classes.resolve("Cut" + cut + ".class"), Arrays.copyOf(bytes, cut));
    }
    Files.write(classes.resolve("Copy.class"), bytes);
    try (LoadedBundle test = open(classes)) {
      assertThat(test.test().getClass().getName()).isEqualTo("Shop");
    }
  }

  @Test
  void reportsBothJavaVersionsForNewerClass() throws Exception {
    Path classes = Compiled.folder(folder, Map.of("Shop.java", SHOP));
    int newer = Runtime.version().feature() + 1;
    changeVersion(classes.resolve("Shop.class"), newer + 44);
    assertThatThrownBy(() -> open(classes))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageContaining(
            "Shop was compiled for Java %s, but this is Java %s".formatted(newer, newer - 1))
        .hasMessageContaining("compile with --release 25")
        .hasMessageContaining("run the leader on Java 25");
  }

  private static void changeVersion(Path file, int version) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[6] = (byte) (version >> 8);
    bytes[7] = (byte) version;
    Files.write(file, bytes);
  }

  private static LoadedBundle open(Path... files) throws Exception {
    return TestFiles.of(List.of(files), Optional.empty()).open("shop");
  }
}
