package io.orcastrike.cli.source;

import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.loader.HostLibrary;
import io.orcastrike.core.loader.InlineBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A folder with a test's sources, compiled by Maven or Gradle. */
public abstract class TestProject {
  final Console console;
  final Path folder;

  TestProject(Console console, Path folder) {
    this.console = console;
    this.folder = folder;
  }

  /** Returns the project in a folder; empty if that has no build file. */
  public static Optional<TestProject> in(Path folder, Console console) {
    Path project = folder.toAbsolutePath().normalize();
    if (Files.exists(project.resolve("pom.xml"))) {
      return Optional.of(new MavenModule(console, project));
    }
    return Stream.of("build.gradle", "build.gradle.kts")
            .map(project::resolve)
            .anyMatch(Files::exists)
        ? Optional.of(new GradleProject(console, project))
        : Optional.empty();
  }

  /** Compiles what has changed, and returns the classes, then their dependencies. */
  public abstract List<Path> classPath() throws CliException, InterruptedException;

  /** Returns the test as a leader can send it to drones. */
  InlineBundle pack(Optional<String> className) throws CliException, InterruptedException {
    Map<String, Path> files = new TreeMap<>();
    List<Path> libraries = new ArrayList<>();
    try {
      for (Path entry : classPath()) {
        if (HostLibrary.provided().stream().anyMatch(library -> isOf(library, entry))) {
          continue;
        }
        if (Files.isDirectory(entry)) {
          try (Stream<Path> all = Files.walk(entry)) {
            all.filter(Files::isRegularFile)
                .forEach(file -> files.putIfAbsent(entry.relativize(file).toString(), file));
          }
        } else {
          libraries.add(entry);
        }
      }
      return InlineBundle.pack(
          folder.getFileName().toString(), className, Map.of(), files, libraries);
    } catch (IOException | IllegalArgumentException e) {
      throw CliException.of(
          "cannot package the project: " + e.getMessage(),
          folder,
          "large libraries or data",
          "publish it, then orca lead group:artifact:version");
    }
  }

  /** Tells whether an entry is a library's jar, or its classes in a checkout of Orca. */
  private static boolean isOf(HostLibrary library, Path entry) {
    return entry.endsWith(Path.of(library.artifact(), "target", "classes"))
        || entry
            .getFileName()
            .toString()
            .matches(Pattern.quote(library.artifact()) + "-\\d.*\\.jar");
  }
}
