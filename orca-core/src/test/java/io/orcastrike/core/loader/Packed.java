package io.orcastrike.core.loader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** Load tests packaged for distribution to drones. */
final class Packed {
  static final List<String> DEPENDENCIES = List.of("lib:one:1", "lib:two:1");

  private static final String TEST =
      """
      import io.orcastrike.api.*;

      public final class Shop implements LoadTest {
        @Override public Plan plan(Parameters parameters) {
          return Plan.named("shop")
              .load("load", LoadProfile.iterations(20).users(2))
              .scenario("scenario", this::iterate)
              .build();
        }

        private void iterate(Iteration it) throws Exception {
          try (var in = Shop.class.getResourceAsStream("/data/rows.csv")) {
            it.check("data", new String(in.readAllBytes()).equals("row"));
          }
          it.check("libraries", toString().equals("one and two"));
        }

        @Override public String toString() {
          return lib.one.Library.name() + " and " + lib.two.Library.name();
        }
      }
      """;

  private Packed() {}

  /** Packs a test with a data file and two libraries. */
  static InlineBundle shop(Path folder) throws IOException {
    return shop(folder, 1);
  }

  /** The same with so many bytes that no zip makes smaller. */
  static InlineBundle shop(Path folder, int bytes) throws IOException {
    return shop(folder, bytes, libraries(folder));
  }

  /** Returns the two libraries that the test needs. */
  static List<Path> libraries(Path folder) throws IOException {
    return List.of(library(folder, "one"), library(folder, "two"));
  }

  /** The same with these libraries, which are known as {@link #DEPENDENCIES}. */
  static InlineBundle shop(Path folder, int bytes, List<Path> libraries) throws IOException {
    Map<String, byte[]> classes =
        classes(Compiled.folder(folder, Map.of("Shop.java", TEST), libraries));
    Path data = Files.writeString(folder.resolve("data.csv"), "row");
    return InlineBundle.pack(
        "Shop",
        Optional.empty(),
        classes,
        Map.of("data/rows.csv", data, "data.bin", random(folder, bytes)),
        libraries,
        DEPENDENCIES);
  }

  private static Path library(Path folder, String name) throws IOException {
    String source =
        "package lib.%s; public class Library { public static String name() { return \"%s\"; } }"
            .formatted(name, name);
    return new Jar()
        .with("", Compiled.folder(folder, Map.of("Library.java", source)))
        .write(folder.resolve(name + ".jar"));
  }

  static Path random(Path folder, int bytes) throws IOException {
    byte[] content = new byte[bytes];
    new Random(1).nextBytes(content);
    return Files.write(folder.resolve("data.bin"), content);
  }

  /** Compiles tests that do nothing. */
  static Map<String, byte[]> nothing(Path folder, String... names) throws IOException {
    Map<String, String> sources = new LinkedHashMap<>();
    for (String name : names) {
      sources.put(
          name + ".java",
          Compiled.test("public final class %s implements LoadTest".formatted(name), ""));
    }
    return classes(Compiled.folder(folder, sources));
  }

  private static Map<String, byte[]> classes(Path folder) throws IOException {
    Map<String, byte[]> classes = new LinkedHashMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = folder.relativize(file).toString();
        classes.put(
            name.replace(".class", "").replace('\\', '/').replace('/', '.'),
            Files.readAllBytes(file));
      }
    }
    return classes;
  }
}
