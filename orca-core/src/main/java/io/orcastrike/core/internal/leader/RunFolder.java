package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.bundle.PrivateFolder;
import io.orcastrike.core.internal.protocol.JournalFile;
import java.io.IOException;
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
      return new RunFolder(Optional.of(PrivateFolder.makeIn(asked.get())), false);
    }
    return isNeeded
        ? new RunFolder(Optional.of(Files.createTempDirectory("orca-run")), true)
        : new RunFolder(Optional.empty(), false);
  }

  /** Removes the journal, which nobody needs once the report has everything. */
  public void removeJournal() throws IOException {
    if (path.isPresent()) {
      Files.deleteIfExists(path.get().resolve(JournalFile.NAME));
    }
  }

  @Override
  public void close() throws IOException {
    if (temporary && path.isPresent()) {
      try (Stream<Path> files = Files.list(path.get())) {
        for (Path file : files.toList()) {
          Files.delete(file);
        }
      }
      Files.delete(path.get());
    }
  }
}
