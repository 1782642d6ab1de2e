package io.orcastrike.cli.source;

import io.orcastrike.cli.option.MavenOptions;
import io.orcastrike.cli.process.CliException;
import io.orcastrike.cli.terminal.Console;
import io.orcastrike.core.Orca;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.loader.TestAddress;
import io.orcastrike.core.loader.InlineAddress;
import io.orcastrike.core.loader.InlineBundle;
import io.orcastrike.core.loader.InlineBundleLoader;
import io.orcastrike.core.loader.LibraryResolver;
import io.orcastrike.maven.Coordinates;
import io.orcastrike.maven.MavenLoader;
import io.orcastrike.report.internal.text.TerminalText;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A test, resolved for a swarm's leader.
 *
 * @param name the name passed to the leader's and drones' loaders
 * @param loader the leader's own
 * @param inline what the leader hands out to drones; empty: they find the test themselves
 * @param libraries fetches the libraries that an inline test does not contain
 */
public record SwarmTestArgument(
    String name, TestLoader loader, Optional<InlineBundle> inline, LibraryResolver libraries) {

  /** Returns a builder for a run. */
  public Orca.Builder run() {
    return inline.map(jar -> Orca.test(jar, libraries)).orElseGet(() -> Orca.test(loader, name));
  }

  /** Prints the data files in a jar that a leader hands out, if there are any. */
  public static void listFiles(InlineBundle jar, Console console) {
    String names = TerminalText.harmless(String.join(", ", files(jar)));
    if (!names.isEmpty()) {
      console.screen().line("files that travel with the test: " + names);
    }
  }

  private static List<String> files(InlineBundle jar) {
    List<String> names = new ArrayList<>();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(jar.content()))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (!entry.getName().matches(".*\\.class|META-INF/(orca|maven|services)/.*")) {
          names.add(entry.getName());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read a jar in memory", e);
    }
    return names;
  }

  /** Resolves the TEST argument. Sources are compiled immediately. */
  public static SwarmTestArgument of(String given, Console console, MavenOptions maven)
      throws CliException, InterruptedException {
    MavenLoader repositories = maven.loader(console).build();
    TestAddress address = Coordinates.isCoordinates(given) ? null : address(given);
    if (address != null) {
      Path file = console.directory().resolve(address.file());
      if (file.toString().endsWith(".java") && Files.isRegularFile(file)) {
        JavaSource source = new JavaSource(file, repositories);
        return of(source.compile(console).pack(address.className()), repositories);
      }
      Optional<TestProject> project = TestProject.in(file, console, maven);
      if (project.isPresent()) {
        return of(project.get().pack(address.className()), repositories);
      }
    }
    String name = absolute(given, console);
    return new SwarmTestArgument(
        name,
        new TestArgument(console, maven).loader(name),
        Optional.empty(),
        LibraryResolver.NONE);
  }

  private static SwarmTestArgument of(InlineBundle jar, MavenLoader maven) {
    return new SwarmTestArgument(
        jar.address().toString(),
        InlineBundleLoader.of(jar, maven::libraries),
        Optional.of(jar),
        maven::libraries);
  }

  /** Returns a loader for a past run's test. An inline test is read from the run's folder. */
  public static TestLoader ofRun(Path run, Console console, MavenOptions maven) {
    return given -> {
      try {
        return InlineAddress.parse(given).isPresent()
            ? InlineBundleLoader.of(stored(given, run), maven.loader(console).build()::libraries)
                .find(given)
            : new TestArgument(console, maven).any().find(given);
      } catch (CliException e) {
        throw new TestNotFoundException(String.valueOf(e.getMessage()), e);
      }
    };
  }

  /**
   * Returns the test that a leader has handed out.
   *
   * @param run the folder of its run
   */
  static InlineBundle stored(String address, Path run) throws CliException {
    Path file = PrivateFolder.in(run).resolve(PrivateFolder.TEST);
    String name = InlineAddress.parse(address).map(InlineAddress::name).orElse("test");
    try {
      InlineBundle jar = InlineBundle.of(name, Files.readAllBytes(file));
      if (!jar.address().toString().equals(address)) {
        throw new IOException("it differs from the test that was run");
      }
      return jar;
    } catch (IOException | IllegalArgumentException e) {
      throw CliException.of(
          "cannot read the saved copy of the test: " + e.getMessage(),
          file,
          "it was deleted or changed, or the result was moved without it",
          "orca lead <the source>");
    }
  }

  /** Makes a path absolute, so that drones find it from any working directory. */
  private static String absolute(String given, Console console) {
    TestAddress address = address(given);
    if (address == null
        || (Coordinates.isCoordinates(given)
            && !Files.exists(console.directory().resolve(address.file())))) {
      return given; // the loader reports any error
    }
    Path file = console.directory().resolve(address.file()).toAbsolutePath().normalize();
    return file + address.className().map(name -> "#" + name).orElse("");
  }

  private static @Nullable TestAddress address(String given) {
    try {
      return TestAddress.parse(given);
    } catch (InvalidPathException _) {
      return null;
    }
  }
}
