package io.orcastrike.core.internal.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.core.Orca;
import io.orcastrike.core.loader.Compiled;
import io.orcastrike.core.loader.InlineBundle;
import io.orcastrike.core.loader.InlineBundleLoader;
import io.orcastrike.core.loader.Jar;
import io.orcastrike.core.loader.JarLoader;
import io.orcastrike.core.loader.LibraryResolver;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The host is Orca 1.9.0, as a resource of these tests says. */
class OrcaVersionTest {
  private static final String PROPERTIES = "META-INF/maven/io.orcastrike/orca-api/pom.properties";

  private static Path classes;

  @TempDir Path folder;

  @BeforeAll
  static void compile(@TempDir Path shared) throws IOException {
    String source = Compiled.test("public class Shop implements LoadTest", "");
    classes = Compiled.folder(shared, Map.of("Shop.java", source));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.10.0-SNAPSHOT", "1.10.0", "2"})
  void refusesJarForNewerOrca(String version) throws Exception {
    String jar = write(shop().manifest("Orca-Version", version));

    assertRefused(version, () -> Orca.test(new JarLoader(), jar).start());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"0.10.0", "1.8.12", "1.9.0-SNAPSHOT", "1.9.0", "1.9", "1.9.1", "1.9.12-SNAPSHOT"})
  void loadsJarForSameOrOlderOrca(String version) throws Exception {
    String jar = write(shop().manifest("Orca-Version", version));

    try (LoadedBundle loaded = new JarLoader().load(jar)) {
      assertThat(loaded.test().getClass().getName()).isEqualTo("Shop");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"v2.0.0", "${orca.version}", "[1,)", ""})
  void refusesJarWithInvalidVersion(String version) throws Exception {
    String jar = write(shop().manifest("Orca-Version", version));

    assertThatThrownBy(() -> new JarLoader().load(jar))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageStartingWith("invalid Orca-Version in the manifest: \"%s\"", version)
        .hasMessageContaining(jar);
  }

  @Test
  void refusesJarThatContainsNewerOrca() throws Exception {
    String jar = write(shop().with(PROPERTIES, "version=2.0.0"));

    assertRefused("2.0.0", () -> new JarLoader().load(jar));
  }

  @Test
  void refusesProjectForNewerOrcaHereAndWhenSent() throws Exception {
    Path api = new Jar().with(PROPERTIES, "version=2.0.0").write(folder.resolve("orca-api-2.jar"));
    List<Path> classPath = List.of(classes, api);
    InlineBundle sent = InlineBundle.pack("shop", Optional.empty(), classPath);

    assertRefused("2.0.0", () -> TestFiles.of(classPath, Optional.empty()).open("shop"));
    assertRefused("2.0.0", () -> load(sent));
  }

  @Test
  void sendsTheLeadersVersionWithASourceFile() throws Exception {
    Map<String, byte[]> compiled =
        Map.of("Shop", Files.readAllBytes(classes.resolve("Shop.class")));
    InlineBundle sent = InlineBundle.pack("shop", Optional.empty(), compiled, Map.of(), List.of());

    try (LoadedBundle loaded = load(sent)) {
      assertThat(loaded.classLoader().getResourceAsStream(PROPERTIES)).hasContent("version=1.9.0");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Rate | public static void gone() {} | Rate.gone() | Rate.gone",
        "Rate | public static void perSecond(double n) {} | Rate.perSecond(1) | Rate.perSecond",
        "Rate | public static int gone; | Rate.gone++ | Rate.gone",
        "Rate | public Rate(char c) {} | new Rate((char) 1) | Rate, which",
        "Gone | public static void call() {} | Gone.call() | Gone.call"
      })
  void asksToRebuildJarForIncompatibleApi(String type, String member, String use, String named)
      throws Exception {
    String api = "package io.orcastrike.api; public class %s { %s }".formatted(type, member);
    String test =
        Compiled.test("public class Shop implements LoadTest", "void later() { " + use + "; }");
    Path old = Compiled.folder(folder, Map.of(type + ".java", api));
    String jar =
        write(new Jar().with("", Compiled.folder(folder, Map.of("Shop.java", test), List.of(old))));

    assertThatThrownBy(() -> new JarLoader().load(jar))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageContaining("io.orcastrike.api." + named)
        .hasMessageEndingWith("rebuild it for Orca 1.9.0");
  }

  private static void assertRefused(String version, ThrowingCallable loading) {
    assertThatThrownBy(loading)
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageStartingWith("the test was built for Orca %s, but this is Orca 1.9.0", version)
        .hasMessageEndingWith(
            "upgrade Orca here to %s or newer, or build the test with Orca 1.9.0", version);
  }

  private static LoadedBundle load(InlineBundle bundle) throws TestNotFoundException {
    return InlineBundleLoader.of(bundle, LibraryResolver.NONE).load(bundle.address().toString());
  }

  private static Jar shop() throws IOException {
    return new Jar().with("", classes);
  }

  private String write(Jar jar) throws IOException {
    return jar.write(folder.resolve("shop.jar")).toString();
  }
}
