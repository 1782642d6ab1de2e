package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.protocol.JournalFile;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder for a run's files.
 *
 * @param path empty if no files are kept
 */
public record RunFolder(Optional<Path> path) implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RunFolder.class);

  /** Removes what only a recovery needs, once the result is saved. */
  public void removeRecoveryFiles() {
    path.map(PrivateFolder::in)
        .ifPresent(
            folder -> {
              delete(folder.resolve(PrivateFolder.TEST));
              delete(folder.resolve(JournalFile.NAME));
            });
  }

  /**
   * Removes the private folder if that is empty, since it would keep other users from archiving the
   * results.
   */
  @Override
  public void close() {
    path.map(PrivateFolder::in).ifPresent(RunFolder::delete);
  }

  /** A disk that has failed must not cost the run its report. */
  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (DirectoryNotEmptyException _) {
      // The result is unsaved, or the files are not Orca's.
    } catch (IOException e) {
      LOG.warn("cannot delete {}: {}", file, e.toString());
    }
  }
}
