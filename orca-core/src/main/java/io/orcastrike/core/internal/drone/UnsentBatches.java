package io.orcastrike.core.internal.drone;

import io.orcastrike.core.internal.bundle.PrivateFolder;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.CodecException;
import io.orcastrike.core.internal.protocol.Envelope;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.JournalFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves batches that no leader acknowledged to a file in journal format.
 *
 * <p>Used by one thread at a time.
 */
public final class UnsentBatches {
  private static final Logger LOG = LoggerFactory.getLogger(UnsentBatches.class);

  /** The file name prefix, followed by the run id and the drone id. */
  private static final String NAME = "unsent-";

  private final Optional<Path> folder;
  private final Codec codec = new Codec();

  /**
   * Keeps files in a folder.
   *
   * @param folder if empty, batches are not saved and only a warning is logged
   */
  public UnsentBatches(Optional<Path> folder) {
    this.folder = folder;
  }

  /**
   * Tells whether a run's folder contains files of unsent batches.
   *
   * @throws IOException if it cannot be read
   */
  public static boolean isIn(Path run) throws IOException {
    return !files(run).isEmpty();
  }

  /**
   * Reads the unsent batches in a run's folder.
   *
   * @throws IOException if a file cannot be read
   */
  public static List<Envelope> in(Path run) throws IOException {
    Codec codec = new Codec();
    List<Envelope> all = new ArrayList<>();
    for (Path file : files(run)) {
      try (JournalFile journal = JournalFile.open(file)) {
        for (byte[] entry = journal.next(); entry != null; entry = journal.next()) {
          if (codec.decodeEntry(entry) instanceof JournalEntry.LoggedMessage logged) {
            all.add(logged.envelope());
          }
        }
      } catch (CodecException e) {
        throw e.inFile("drone result file", file);
      }
    }
    return all;
  }

  /** Finds the files, either next to the journal or at the top of the run's folder. */
  private static List<Path> files(Path run) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path folder : List.of(run, PrivateFolder.in(run))) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, NAME + "*")) {
        files.forEach(found::add);
      }
    }
    return found;
  }

  void keep(List<Envelope> held) {
    String run = held.getFirst().header().run();
    if (folder.isEmpty()) {
      LOG.warn("{} batches of run {} were not acknowledged by the leader", held.size(), run);
      return;
    }
    try {
      Path file =
          PrivateFolder.makeIn(folder.get())
              .resolve(NAME + run + "-" + held.getFirst().header().sender());
      try (JournalFile journal = JournalFile.create(file)) {
        for (Envelope envelope : held) {
          journal.append(codec.encode(new JournalEntry.LoggedMessage(envelope)));
        }
        journal.sync();
      }
      LOG.warn(
          "{} batches of run {} were not acknowledged and have been saved to {}; copy the file to"
              + " the run folder and recover the report",
          held.size(),
          run,
          file);
    } catch (IOException e) {
      LOG.error("{} batches of run {} could not be saved and are lost", held.size(), run, e);
    }
  }
}
