package io.orcastrike.cli.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orcastrike.cli.SwarmProcess;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.core.loader.InlineBundle;
import io.orcastrike.core.loader.InlineBundleLoader;
import io.orcastrike.core.loader.LibraryResolver;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A {@code .java} test that uses the classes of other files. */
@Timeout(60)
@Tag("slow")
class ClassesBesideTest {
  @TempDir Path folder;

  @Test
  void compilesOnlyTheFilesThatTheTestUses() throws Exception {
    Path shop = write("Shop.java", test("", "Shop", "Accounts.name()"));
    write(
        "Accounts.java", "class Accounts { static String name() { return util.Names.first(); } }");
    write("util/Names.java", "package util; " + names("ann"));
    for (String broken : List.of("Draft", "module-info", "util/Draft", "util/package-info")) {
      write(broken + ".java", "this is not Java");
    }

    assertRuns(shop, "ann");
    assertThat(lock(shop))
        .extracting(LockedFile::name)
        .containsExactly("Shop.java", "Accounts.java", "util/Names.java");
  }

  @Test
  void followsTheByteOrderMarkOfEachSource() throws Exception {
    Path shop = write("Shop.java", "\uFEFF" + test("", "Shop", "Names.first()"));
    Files.write(folder.resolve("Names.java"), names("Zoë").getBytes(StandardCharsets.UTF_16));

    assertRuns(shop, "Zoë");

    Files.write(
        folder.resolve("Names.java"), names("Zoë").getBytes(Charset.forName("windows-1252")));
    assertThatThrownBy(() -> compile(shop))
        .hasMessageContaining("Names.java, line 1: invalid UTF-8");
  }

  @Test
  void findsOtherPackagesFromTheRootOfItsOwn() throws Exception {
    Path shop =
        write(
            "src/acme/load/Shop.java",
            test("package acme.load;", "Shop", "acme.util.Names.first()"));
    write("src/acme/util/Names.java", "package acme.util; " + names("ann"));

    assertRuns(shop, "ann");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void keepsTheLayoutOfPackagesInKubernetes() throws Exception {
    write(
        "src/acme/load/Shop.java",
        "//FILES rows.csv\n" + test("package acme.load;", "Shop", "acme.util.Names.first()"));
    write("src/acme/load/rows.csv", "name");
    write("src/acme/util/Names.java", "package acme.util; " + names("ann"));
    Path kubectl =
        write(
            "bin/kubectl",
            """
            #!/bin/sh
            if [ $1 = get ]; then echo 'Error from server (Forbidden)' >&2; exit 1; fi
            cat >>objects && echo {}
            """);
    assertThat(kubectl.toFile().setExecutable(true)).isTrue();
    String path = kubectl.getParent() + File.pathSeparator + System.getenv("PATH");
    List<String> command = List.of("kubernetes", "run", "src/acme/load/Shop.java");

    try (SwarmProcess run = SwarmProcess.start(folder, "run", Map.of("PATH", path), command)) {
      run.awaitEnd();
    }

    assertThat(folder.resolve("objects"))
        .content()
        .contains(
            "\"/test/acme/load/Shop.java\"",
            "\"acme/load/Shop.java\"",
            "\"acme/load/rows.csv\"",
            "\"acme/util/Names.java\"");
  }

  @Test
  void acceptsTestOutsideTheFolderOfItsPackage() throws Exception {
    Path shop = write("Shop.java", test("package acme;", "Shop", "util.Names.first()"));
    write("util/Names.java", "package util; " + names("ann"));

    assertRuns(shop, "ann");
  }

  @Test
  void runsTheNamedFileIfItUsesAnotherTest() throws Exception {
    Path shop = write("Shop.java", test("", "Shop", "\"not \" + new Cart()"));
    write("Cart.java", test("", "Cart", "\"cart\""));

    assertRuns(shop, "not cart");
  }

  @Test
  void noticesThatAnotherFileHasChanged() throws Exception {
    Path shop = write("Shop.java", test("", "Shop", "Names.first()"));
    write("Names.java", names("ann"));
    List<LockedFile> before = lock(shop);
    write("Names.java", names("bob"));

    assertRuns(shop, "bob");
    assertThat(lock(shop)).isNotEqualTo(before);
  }

  @Test
  void sendsTheDataThatAnotherFileReads() throws Exception {
    Path shop = write("Shop.java", test("", "Shop", "new util.Data().toString()"));
    write(
        "util/Data.java",
        """
        package util;
        public class Data {
          Object rows = io.orcastrike.api.Feeder.csv("rows.csv");
          Object body = Data.class.getResource("body.json");
        }
        """);
    Path rows = write("rows.csv", "name\nann\n");
    Path body = write("util/body.json", "{}");

    assertThat(compile(shop).files())
        .hasSize(2)
        .containsEntry("rows.csv", rows)
        .containsEntry("util/body.json", body);
  }

  @Test
  void sendsTheDataOfAnotherPackage() throws Exception {
    Path shop =
        write(
            "src/acme/load/Shop.java",
            test("package acme.load;", "Shop", "new acme.util.Data().toString()"));
    write(
        "src/acme/util/Data.java",
        """
        package acme.util;
        public class Data {
          public String toString() { return "" + (Data.class.getResource("body.json") != null); }
        }
        """);
    write("src/acme/util/body.json", "{}");

    assertRuns(shop, "true");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void keepsTheLayoutBehindALink() throws Exception {
    write("real/Shop.java", "//FILES rows.csv\n" + test("", "Shop", "Names.first()"));
    write("real/Names.java", names("ann"));
    write("real/rows.csv", "name");
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("real"));

    JavaSource.Compiled compiled = compile(link.resolve("Shop.java"));

    assertThat(compiled.sources())
        .map(compiled::pathFromRoot)
        .containsExactly("Shop.java", "Names.java");
    assertThat(compiled.files().values()).map(compiled::pathFromRoot).containsExactly("rows.csv");
  }

  /** Kubernetes mounts a ConfigMap as links into a hidden folder. */
  @Test
  @DisabledOnOs(OS.WINDOWS)
  void runsFromLinkedFiles() throws Exception {
    write("..data/Shop.java", test("", "Shop", "Names.first()"));
    write("..data/Names.java", names("ann"));
    for (String name : List.of("Shop.java", "Names.java")) {
      Files.createSymbolicLink(folder.resolve(name), Path.of("..data", name));
    }

    assertRuns(folder.resolve("Shop.java"), "ann");
  }

  @Test
  void runsANestedTestThatUsesAnotherFile() throws Exception {
    Path tests =
        write(
            "Tests.java",
            """
            import io.orcastrike.api.*;
            public class Tests {
              public static class Shop implements LoadTest {
                public Plan plan(Parameters p) { throw new UnsupportedOperationException(); }
                public String toString() { return Names.first(); }
              }
            }
            """);
    write("Names.java", names("ann"));

    assertRuns(tests, "ann");
  }

  @Test
  void namesTheFileThatDoesNotCompile() throws Exception {
    Path shop = write("Shop.java", test("", "Shop", "Names.first()"));
    write("Names.java", "class Names { static String first() { return 1; } }");

    assertThatThrownBy(() -> compile(shop))
        .isInstanceOf(CliException.class)
        .hasMessageContaining("Names.java:1");
  }

  /** Asserts what the test's {@code toString} returns, both locally and as a drone receives it. */
  private static void assertRuns(Path source, String expected) throws Exception {
    JavaSource.Compiled compiled = compile(source);
    try (LoadedBundle local = compiled.loader(Optional.empty()).load("any")) {
      assertThat(local.test()).hasToString(expected);
    }
    InlineBundle jar = compiled.pack(Optional.empty());
    try (TestBundle sent =
            InlineBundleLoader.of(jar, LibraryResolver.NONE).find(jar.address().toString());
        LoadedBundle remote = sent.open()) {
      assertThat(remote.test()).hasToString(expected);
    }
  }

  private static List<LockedFile> lock(Path source) throws Exception {
    try (TestBundle found = compile(source).loader(Optional.empty()).find("any")) {
      return found.lock();
    }
  }

  private static JavaSource.Compiled compile(Path source) throws CliException {
    return new JavaSource(source, MavenLoader.builder().build()).compile();
  }

  private static String test(String header, String name, String text) {
    return """
    %s
    import io.orcastrike.api.*;
    public class %s implements LoadTest {
      public Plan plan(Parameters p) { throw new UnsupportedOperationException(); }
      public String toString() { return %s; }
    }
    """
        .formatted(header, name, text);
  }

  private static String names(String name) {
    return "public class Names { public static String first() { return \"%s\"; } }".formatted(name);
  }

  private Path write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }
}
