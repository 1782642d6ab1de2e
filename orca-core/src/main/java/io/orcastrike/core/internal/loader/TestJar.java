package io.orcastrike.core.internal.loader;

import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.Manifest;

/** Finds the files of a test in a jar: the jar itself, and those that its manifest names. */
public final class TestJar {
  private TestJar() {}

  /**
   * Returns the files of a test in a jar.
   *
   * @throws TestNotFoundException if the file is not a readable jar
   */
  public static TestFiles files(TestAddress address) throws TestNotFoundException {
    return TestFiles.of(classPath(address.file()), address.className());
  }

  private static List<Path> classPath(Path jar) throws TestNotFoundException {
    if (!Files.exists(jar)) {
      throw missing(jar);
    }
    try (ClassPathEntry content = ClassPathEntry.Jar.open(jar)) {
      List<Path> classPath = new ArrayList<>(List.of(jar));
      classPath.addAll(named(content.manifest(), jar));
      return classPath;
    } catch (BadFileException e) {
      throw e.trouble();
    } catch (IOException e) {
      throw TestNotFoundException.of(
          "cannot read the jar", jar.toAbsolutePath(), String.valueOf(e), "ls -l " + jar, e);
    }
  }

  /** Returns the existing files in the manifest's Class-Path, as {@code java -jar} uses them. */
  private static List<Path> named(Manifest manifest, Path jar) {
    String names = manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
    List<Path> files = new ArrayList<>();
    if (names != null) {
      for (String name : names.strip().split("\\s+", -1)) {
        beside(jar, name).filter(Files::exists).ifPresent(files::add);
      }
    }
    return files;
  }

  /** A manifest entry may not be a valid local path, for example a URL. */
  private static Optional<Path> beside(Path jar, String name) {
    try {
      return Optional.of(jar.resolveSibling(name));
    } catch (InvalidPathException _) {
      return Optional.empty();
    }
  }

  private static TestNotFoundException missing(Path file) {
    Path place = file.toAbsolutePath();
    return TestNotFoundException.of(
        "no such file", place, "a typo in the path", "ls " + place.getParent());
  }
}
