package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.bundle.PrivateFolder;
import io.orcastrike.core.internal.protocol.JournalFile;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folder for a run's files. If none was requested but a sink needs the intervals, it is
 * temporary.
 *
 * @param path empty if no files are kept
 * @param temporary whether it is removed after the run
 */
public record RunFolder(Optional<Path> path, boolean temporary) implements AutoCloseable {
  /**
   * Returns the folder of a run.
   *
   * @param asked the requested folder, if any
   * @param isNeeded whether anything reads the files during the run
   */
  public static RunFolder of(Optional<Path> asked, boolean isNeeded) throws IOException {
    if (asked.isPresent()) {
      return new RunFolder(asked, false);
    }
    return isNeeded
        ? new RunFolder(Optional.of(Files.createTempDirectory("orca-run")), true)
        : new RunFolder(Optional.empty(), false);
  }

  /** Removes what only a recovery needs, once the result is saved. */
  public void removeRecoveryFiles() throws IOException {
    if (path.isPresent()) {
      Path folder = PrivateFolder.in(path.get());
      Files.deleteIfExists(folder.resolve(PrivateFolder.TEST));
      Files.deleteIfExists(folder.resolve(JournalFile.NAME));
    }
  }

  /**
   * Removes a temporary folder. Of any other it removes the private folder if that is empty, since
   * it would keep other users from archiving the results.
   */
  @Override
  public void close() throws IOException {
    if (path.isEmpty()) {
      return;
    }
    if (temporary) {
      try (Stream<Path> files = Files.walk(path.get())) {
        for (Path file : files.toList().reversed()) {
          Files.delete(file);
        }
      }
      return;
    }
    try {
      Files.deleteIfExists(PrivateFolder.in(path.get()));
    } catch (DirectoryNotEmptyException e) {
      // The result is unsaved, or the files are not Orca's.
    }
  }
}
