package io.orcastrike.core;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The part of a run's folder that no other user may enter: for its journal, and whatever else may
 * hold a secret.
 */
public final class PrivateFolder {
  private PrivateFolder() {}

  /** Returns where it is in a run's folder. */
  public static Path in(Path run) {
    return run.resolve("private");
  }

  /** Returns it, made when needed. Several processes may make it at the same time. */
  public static Path makeIn(Path run) throws IOException {
    Path folder = in(run);
    Files.createDirectories(run);
    if (run.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      var onlyOurs = PosixFilePermissions.fromString("rwx------");
      Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(onlyOurs));
      Files.setPosixFilePermissions(folder, onlyOurs);
    } else {
      Files.createDirectories(folder);
    }
    return folder;
  }
}
