package io.orcastrike.cli.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/** A class path that a build tool has written to a file, with one entry per line. */
public final class ClassPathFile {
  private ClassPathFile() {}

  public static boolean isOne(Path file) {
    return file.toString().endsWith(".classpath");
  }

  /** Returns the entries, of which there is at least one. */
  public static List<Path> read(Path file) throws CliException {
    String cause = "it is empty";
    try {
      List<Path> entries =
          Files.readAllLines(file).stream()
              .filter(line -> !line.isBlank())
              .map(file::resolveSibling)
              .toList();
      if (!entries.isEmpty()) {
        return entries;
      }
    } catch (IOException | InvalidPathException e) {
      cause = e.toString();
    }
    throw CliException.of(
        "cannot read the class path", file, cause, "one jar or folder per line, in UTF-8");
  }
}
