package io.orcastrike.core.internal.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.core.loader.Compiled;
import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestFilesTest {
  private static final String SHOP = Compiled.test("public class Shop implements LoadTest", "");

  @TempDir Path folder;

  @Test
  void findsTheOnlyTest() throws Exception {
    try (LoadedBundle loaded = open(Map.of("Shop.java", SHOP, "Other.java", "class Other {}"))) {
      assertThat(loaded.test().getClass().getName()).isEqualTo("Shop");
      assertThat(loaded.test().getClass().getClassLoader()).isSameAs(loaded.classLoader());
    }
  }

  @Test
  void findsTestWithOnlyInheritedMethods() throws Exception {
    String base = Compiled.test("public abstract class Base implements LoadTest", "");
    String only = "public class Only extends Base {}";
    try (LoadedBundle loaded = open(Map.of("Base.java", base, "Only.java", only))) {
      assertThat(loaded.test().getClass().getName()).isEqualTo("Only");
    }
  }

  @Test
  void isolatesClassesOfEachOpen() throws Exception {
    TestFiles files = files(Map.of("Shop.java", SHOP), Optional.empty());
    try (LoadedBundle one = files.open("shop");
        LoadedBundle other = files.open("shop")) {
      assertThat(one.test().getClass()).isNotSameAs(other.test().getClass());
    }
  }

  @Test
  void exposesOnlyApiFromHost() throws Exception {
    try (LoadedBundle loaded = open(Map.of("Shop.java", SHOP))) {
      ClassLoader loader = loaded.classLoader();
      assertThat(loader.loadClass("io.orcastrike.api.Plan")).isSameAs(io.orcastrike.api.Plan.class);
      assertThat(loader.loadClass("org.slf4j.Logger")).isSameAs(org.slf4j.Logger.class);
      for (String hidden : List.of("io.orcastrike.spi.TestLoader", "org.HdrHistogram.Histogram")) {
        assertThatThrownBy(() -> loader.loadClass(hidden))
            .isInstanceOf(ClassNotFoundException.class);
      }
    }
  }

  @Test
  void copiesJacksonInsteadOfSharingIt() throws Exception {
    try (LoadedBundle loaded = open(Map.of("Shop.java", SHOP))) {
      Class<?> mapper =
          loaded.classLoader().loadClass("com.fasterxml.jackson.databind.ObjectMapper");
      assertThat(mapper.getClassLoader()).isSameAs(loaded.classLoader());
    }
  }

  @Test
  void changesLockWhenContentChanges() throws Exception {
    TestFiles files = files(Map.of("Shop.java", SHOP), Optional.empty());
    String before = lock(files);
    Files.writeString(files.main().resolve("users.csv"), "name\nada\n");
    String with = lock(files);
    Files.writeString(files.main().resolve("users.csv"), "name\neva\n");
    assertThat(List.of(before, with, lock(files)))
        .doesNotHaveDuplicates()
        .allMatch(hex -> hex.length() == 64);
  }

  @Test
  void listsCandidatesWhenAmbiguous() throws Exception {
    String cart = SHOP.replace("Shop", "Cart");
    refused(Map.of("Shop.java", SHOP, "Cart.java", cart), "")
        .hasMessageContaining("found 2 load tests; specify which one to run")
        .hasMessageContaining("Cart, Shop")
        .hasMessageContaining("#Cart");
    try (LoadedBundle loaded =
        files(Map.of("Shop.java", SHOP, "Cart.java", cart), Optional.of("Cart")).open("shop")) {
      assertThat(loaded.test().getClass().getName()).isEqualTo("Cart");
    }
  }

  @Test
  void findsTestBySimpleName() throws Exception {
    Map<String, String> sources =
        Map.of(
            "a/Shop.java", "package a;" + SHOP,
            "a/WebShop.java", "package a;" + SHOP.replace("Shop", "WebShop"),
            "b/Shop.java", "package b; public class Shop {}");
    try (LoadedBundle loaded = files(sources, Optional.of("Shop")).open("shop")) {
      assertThat(loaded.test().getClass().getName()).isEqualTo("a.Shop");
    }
  }

  @Test
  void prefersFullNameToSimpleName() throws Exception {
    Map<String, String> sources = Map.of("Shop.java", SHOP, "a/Shop.java", "package a;" + SHOP);
    try (LoadedBundle loaded = files(sources, Optional.of("Shop")).open("shop")) {
      assertThat(loaded.test().getClass().getName()).isEqualTo("Shop");
    }
  }

  @Test
  void listsTestsThatShareSimpleName() throws Exception {
    refused(Map.of("a/Shop.java", "package a;" + SHOP, "b/Shop.java", "package b;" + SHOP), "Shop")
        .hasMessageContainingAll("2 load tests are named Shop", "a.Shop, b.Shop", "#a.Shop");
  }

  @Test
  void listsCandidatesWhenClassIsMissing() throws Exception {
    refused(Map.of("Shop.java", SHOP), "Shpo")
        .hasMessageContaining("class not found: Shpo")
        .hasMessageContaining("available load tests: Shop")
        .hasMessageContaining("#");
  }

  @Test
  void rejectsClassThatIsNotLoadTest() throws Exception {
    refused(Map.of("Other.java", "public class Other {}"), "")
        .hasMessageContaining("its only class is not a load test");
    refused(Map.of("Other.java", "public class Other {}", "Shop.java", SHOP), "Other")
        .hasMessageContaining("class Other is not a load test")
        .hasMessageContaining("does not implement io.orcastrike.api.LoadTest")
        .hasMessageContaining("Shop");
  }

  @Test
  void rejectsNonInstantiableClass() throws Exception {
    String hidden = Compiled.test("class Hidden implements LoadTest", "");
    refused(Map.of("Hidden.java", hidden), "Hidden")
        .hasMessageContaining("cannot instantiate class Hidden")
        .hasMessageContaining("not public");
    String picky =
        Compiled.test("public class Picky implements LoadTest", "public Picky(int i) {}");
    refused(Map.of("Picky.java", picky), "")
        .hasMessageContaining("class Picky has no public no-argument constructor")
        .hasMessageContaining("add \"public Picky() {}\"");
  }

  @Test
  void reportsLibraryThatConstructorLacks() throws Exception {
    String shop = Compiled.test("public class Shop implements LoadTest", "Object lib = new Lib();");
    TestFiles files =
        files(Map.of("Shop.java", shop, "Lib.java", "class Lib {}"), Optional.empty());
    Files.delete(files.main().resolve("Lib.class"));

    assertThatThrownBy(() -> files.open("shop"))
        .hasMessageContainingAll("Lib", "a required library is");
  }

  @Test
  void reportsWhereConstructorThrew() throws Exception {
    String broken =
        Compiled.test(
            "public class Broken implements LoadTest",
            "public Broken() { throw new IllegalStateException(\"no target\"); }");
    refused(Map.of("Broken.java", broken), "")
        .hasMessageContaining("the constructor of Broken threw")
        .hasMessageContaining("no target (Broken.java:3)");
  }

  @Test
  void reportsMissingLibrary() throws Exception {
    String needs =
        Compiled.test("public class Needs implements LoadTest", "final Lib lib = new Lib();");
    TestFiles files =
        files(Map.of("Needs.java", needs, "Lib.java", "class Lib {}"), Optional.of("Needs"));
    Files.delete(files.main().resolve("Lib.class"));
    assertThatThrownBy(() -> files.open("shop"))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageContaining("Lib");
  }

  @Test
  void rejectsFolderWithoutClasses() {
    assertThatThrownBy(() -> TestFiles.of(List.of(folder), Optional.empty()).open("shop"))
        .isInstanceOf(TestNotFoundException.class)
        .hasMessageContaining("no classes found in this folder");
  }

  @Test
  void loadsInMemoryClasses() throws Exception {
    TestFiles onDisk = files(Map.of("Shop.java", SHOP), Optional.empty());
    byte[] bytes = Files.readAllBytes(onDisk.main().resolve("Shop.class"));
    Path source = Files.writeString(folder.resolve("Shop.java"), SHOP);
    TestFiles files =
        TestFiles.compiled(
            source, Map.of(), Map.of("Shop", bytes), Map.of(), List.of(), Optional.empty());
    try (LoadedBundle loaded = files.open("shop")) {
      assertThat(loaded.test().getClass().getName()).isEqualTo("Shop");
      assertThat(files.find("any").lock())
          .singleElement()
          .satisfies(file -> assertThat(file.name()).isEqualTo("Shop.java"));
    }
  }

  @Test
  void locksAndExposesOnlyTheGivenDataFiles() throws Exception {
    byte[] bytes =
        Files.readAllBytes(
            Compiled.folder(folder, Map.of("Shop.java", SHOP)).resolve("Shop.class"));
    Path place = Files.createDirectories(folder.resolve("place"));
    Path source = Files.writeString(place.resolve("Shop.java"), SHOP);
    Files.writeString(place.resolve("other.csv"), "bob");
    Map<String, Path> data =
        Map.of("data/users.csv", Files.writeString(place.resolve("2026.csv"), "ann"));
    TestFiles files =
        TestFiles.compiled(
            source, Map.of(), Map.of("Shop", bytes), data, List.of(), Optional.empty());
    assertThat(files.find("any").lock())
        .extracting(LockedFile::name)
        .containsExactly("Shop.java", "data/users.csv");
    try (LoadedBundle loaded = files.open("shop")) {
      assertThat(loaded.classLoader().getResourceAsStream("data/users.csv")).hasContent("ann");
      assertThat(loaded.classLoader().getResource("other.csv")).isNull();
    }
  }

  private AbstractThrowableAssert<?, ? extends Throwable> refused(
      Map<String, String> sources, String className) throws IOException {
    Optional<String> name = className.isEmpty() ? Optional.empty() : Optional.of(className);
    return assertThatThrownBy(() -> files(sources, name).open("shop"))
        .isInstanceOf(TestNotFoundException.class);
  }

  private LoadedBundle open(Map<String, String> sources) throws Exception {
    return files(sources, Optional.empty()).open("shop");
  }

  private TestFiles files(Map<String, String> sources, Optional<String> name) throws IOException {
    return TestFiles.of(List.of(Compiled.folder(folder, sources)), name);
  }

  private static String lock(TestFiles files) throws Exception {
    return files.find("any").lock().get(0).sha256();
  }
}
