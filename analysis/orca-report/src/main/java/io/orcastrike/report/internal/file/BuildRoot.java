package io.orcastrike.report.internal.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the top folder of a Maven or Gradle build from its files, since neither tool tells a test.
 * So the answer is the same for a whole build, for a build of one module, and in an IDE.
 */
public final class BuildRoot {
  private static final Pattern MODULE =
      Pattern.compile("<(?:module|subproject)>\\s*([^<]+?)(?:/pom\\.xml)?\\s*</");

  private BuildRoot() {}

  /**
   * Returns the top folder of the build that a module belongs to, or else the module's own folder.
   * Files that cannot be read do not count, nor do those of another user than the module's owner.
   *
   * @param module an absolute, normalized path
   */
  public static Path of(Path module) {
    return Files.exists(module.resolve("pom.xml")) ? ofMaven(module) : ofGradle(module);
  }

  private static Path ofMaven(Path module) {
    Path root = module;
    for (Path above = module.getParent(); above != null; above = above.getParent()) {
      Path pom = above.resolve("pom.xml");
      if (hasOwnerOf(module, pom) && lists(pom, root)) {
        root = above;
      }
    }
    return root;
  }

  private static Path ofGradle(Path module) {
    for (Path above = module; above != null; above = above.getParent()) {
      for (String name : List.of("settings.gradle", "settings.gradle.kts")) {
        if (hasOwnerOf(module, above.resolve(name))) {
          return above;
        }
      }
    }
    return module;
  }

  /** Tells whether a POM can be read, and names a folder as one of its modules. */
  public static boolean lists(Path pom, Path module) {
    try {
      // Unlike readString, this accepts a POM in another encoding.
      return MODULE
          .matcher(new String(Files.readAllBytes(pom), UTF_8))
          .results()
          .anyMatch(name -> pom.resolveSibling(name.group(1)).normalize().equals(module));
    } catch (IOException _) {
      return false;
    }
  }

  private static boolean hasOwnerOf(Path module, Path file) {
    try {
      return Files.getOwner(file).equals(Files.getOwner(module));
    } catch (IOException _) {
      return false; // usually, there is no such file
    }
  }
}
