package io.orcastrike.core.internal.system;

import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** What differs between operating systems. */
public final class Platform {
  public static final boolean IS_WINDOWS = File.separatorChar == '\\';

  private Platform() {}

  /** Returns a relative path as jars and locks name it on every system: with slashes. */
  public static String portable(String path) {
    return path.replace(File.separatorChar, '/');
  }

  /** Resolves a text that may be a file name; empty if it cannot be, such as a URL on Windows. */
  public static Optional<Path> resolve(Path folder, String text) {
    try {
      return Optional.of(folder.resolve(text).normalize());
    } catch (InvalidPathException _) {
      return Optional.empty();
    }
  }
}
