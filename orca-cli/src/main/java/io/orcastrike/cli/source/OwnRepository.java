package io.orcastrike.cli.source;

import io.orcastrike.cli.process.CliException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** Orca's own libraries as a Maven repository, which comes with this program. */
public record OwnRepository(Path folder) {
  /** Returns the one beside this program's jars; a build folder may have none yet. */
  public static OwnRepository ofThisProgram() {
    // lib/orca-cli.jar, or classes beside lib
    Path place = ClassLocation.of(OwnRepository.class);
    Path lib = Files.isDirectory(place) ? place.resolveSibling("lib") : place.resolveSibling("");
    return new OwnRepository(lib.resolve("repository"));
  }

  /** Tells whether these modules are Orca's own, which Maven compiles together with a test. */
  static boolean isMadeBy(Path root) {
    return Files.exists(root.resolve("orca-api/pom.xml"));
  }

  /** Returns the libraries' version. */
  public String version() throws CliException {
    try (DirectoryStream<Path> versions =
        Files.newDirectoryStream(folder.resolve("io/orcastrike/orca-api"), Files::isDirectory)) {
      return versions.iterator().next().getFileName().toString();
    } catch (IOException e) {
      throw CliException.of(
          "Orca's libraries were not found",
          folder,
          "Orca was started from a build folder, or its installation is incomplete",
          "<checkout>/orca new NAME");
    }
  }

  /**
   * Copies missing files and differing snapshots to a local repository. Others may use it
   * concurrently.
   */
  void copyTo(Path local) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = folder.relativize(file).toString();
        Path copy = local.resolve(name);
        boolean exists =
            Files.exists(copy) && (!name.contains("-SNAPSHOT") || Files.mismatch(file, copy) == -1);
        if (!exists) {
          replace(file, copy);
        }
      }
    }
  }

  private static void replace(Path file, Path copy) throws IOException {
    Files.createDirectories(copy.getParent());
    Path part = Files.createTempFile(copy.getParent(), "orca", ".part");
    try {
      Files.copy(
          file, part, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
      Files.move(part, copy, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
  }
}
