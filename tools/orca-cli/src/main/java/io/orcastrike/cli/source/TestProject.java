package io.orcastrike.cli.source;

import io.orcastrike.cli.option.MavenOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.loader.InlineBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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
  public static Optional<TestProject> in(Path folder, Console console, MavenOptions maven) {
    Path project = folder.toAbsolutePath().normalize();
    if (Files.exists(project.resolve("pom.xml"))) {
      return Optional.of(new MavenModule(console, project, maven.buildArguments(console)));
    }
    return Stream.of("build.gradle", "build.gradle.kts")
            .map(project::resolve)
            .anyMatch(Files::exists)
        ? Optional.of(new GradleProject(console, project))
        : Optional.empty();
  }

  /** Compiles what has changed, and returns the classes, then their dependencies. */
  public abstract List<Path> classPath() throws CliException, InterruptedException;

  /**
   * Tells whether a wrapper or POM may be used, and warns if not. A folder above the project, such
   * as /tmp, may contain another user's file.
   */
  boolean trusts(Path file) {
    String reason = "it belongs to another user; Maven or Gradle may still read files beside it";
    try {
      if (file.startsWith(folder) || isTrustedUser(ownerOf(file))) {
        return true;
      }
    } catch (UnsupportedOperationException _) {
      return true; // no POSIX owners, as on Windows
    } catch (IOException e) {
      reason = "cannot check its owner: " + e;
    }
    console.screen().line("warning: skipping %s: %s".formatted(file, reason));
    return false;
  }

  private boolean isTrustedUser(int user) throws IOException {
    if (user == 0 || user == ownerOf(folder.toRealPath())) { // 0 is root
      return true;
    }
    // A new file tells who the current user is, who may have no name in a container.
    Path own = Files.createTempFile("orca", ".owner");
    try {
      return user == ownerOf(own);
    } finally {
      Files.delete(own);
    }
  }

  /** Returns the owner's user id. A link belongs to whoever made it. */
  int ownerOf(Path file) throws IOException {
    return (int) Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS);
  }

  /** Returns the test as a leader can send it to drones. */
  InlineBundle pack(Optional<String> className) throws CliException, InterruptedException {
    try {
      return InlineBundle.pack(folder.getFileName().toString(), className, classPath());
    } catch (IOException | IllegalArgumentException e) {
      throw CliException.of(
          "cannot package the project: " + e.getMessage(),
          folder,
          "large libraries or data",
          "publish it, then orca lead group:artifact:version");
    }
  }
}
