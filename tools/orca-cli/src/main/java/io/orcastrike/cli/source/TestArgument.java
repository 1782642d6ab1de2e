package io.orcastrike.cli.source;

import io.orcastrike.cli.option.MavenOptions;
import io.orcastrike.cli.process.ClassPathFile;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.internal.loader.TestAddress;
import io.orcastrike.core.internal.loader.TestFiles;
import io.orcastrike.core.internal.loader.TestJar;
import io.orcastrike.maven.Coordinates;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Resolves the command line's TEST argument. */
public record TestArgument(Console console, MavenOptions maven) {

  /** Returns a loader for a test. Sources are compiled immediately. */
  public TestLoader loader(String test) throws CliException, InterruptedException {
    return loader(test, _ -> {});
  }

  /** Like {@link #loader(String)}, and reports the files that travel with a .java file. */
  public TestLoader loader(String test, Consumer<Set<String>> files)
      throws CliException, InterruptedException {
    TestAddress address;
    try {
      address = TestAddress.parse(test);
    } catch (InvalidPathException _) {
      if (Coordinates.isCoordinates(test)) { // Windows rejects colons in file names
        return maven.loader(console).allowAll().build();
      }
      throw missing(test, Path.of(""));
    }
    Path file = console.directory().resolve(address.file());
    if (Files.isDirectory(file)) {
      Optional<TestProject> project = TestProject.in(file, console, maven);
      List<Path> classPath = project.isPresent() ? project.get().classPath() : List.of(file);
      return TestFiles.of(classPath, address.className())::find;
    }
    if (!Files.exists(file)) {
      if (Coordinates.isCoordinates(test)) {
        return maven.loader(console).allowAll().build();
      }
      throw missing(test, file);
    }
    if (file.toString().endsWith(".java")) {
      JavaSource.Compiled source =
          new JavaSource(file, maven.loader(console).build()).compile(console);
      files.accept(source.files().keySet());
      return source.loader(address.className());
    }
    if (ClassPathFile.isOne(file)) {
      return TestFiles.of(ClassPathFile.read(file), address.className())::find;
    }
    TestAddress jar = new TestAddress(file, address.className());
    return any -> TestJar.files(jar).find(any);
  }

  /** Returns a loader that resolves any test name. */
  public TestLoader any() {
    return test -> {
      try {
        return loader(test).find(test);
      } catch (CliException e) {
        throw new TestNotFoundException(String.valueOf(e.getMessage()), e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new TestNotFoundException("interrupted while loading " + test, e);
      }
    };
  }

  private static CliException missing(String test, Path file) {
    Path folder = file.toAbsolutePath().getParent();
    return CliException.of(
        "test not found: \"%s\"".formatted(test),
        file.toAbsolutePath(),
        "a wrong path; TEST is a jar, the folder of a Maven or Gradle project, a .java file or"
            + " group:artifact:version",
        "ls " + folder);
  }
}
