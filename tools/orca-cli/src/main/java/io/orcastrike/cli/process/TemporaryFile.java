package io.orcastrike.cli.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates files in the JVM's temporary folder. */
public final class TemporaryFile {
  private TemporaryFile() {}

  /**
   * Creates an empty file, which the caller deletes.
   *
   * @throws CliException if that fails; it names the folder, and the setting that moves it
   */
  public static Path create(String prefix, String suffix) throws CliException {
    try {
      return Files.createTempFile(prefix, suffix);
    } catch (IOException _) {
      throw CliException.of(
          "cannot write to the temporary folder",
          System.getProperty("java.io.tmpdir"),
          "it is missing, read-only or full",
          "choose another folder with ORCA_JAVA_OPTS=-Djava.io.tmpdir=DIR");
    }
  }
}
