package io.orcastrike.core.internal.leader;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.orcastrike.core.internal.bundle.ForeignFileException;
import io.orcastrike.core.internal.bundle.PrivateFolder;
import io.orcastrike.core.internal.metrics.Parallel;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.IntervalReader;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.JournalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes a run's journal and interval file. The journal holds everything the leader decided and
 * received, so {@link RunRecovery} can produce a report if the leader dies. {@link IntervalReader}
 * reads the intervals for sinks. Without a folder, nothing is written. After a failed write, as on
 * a full disk, nothing more is written, and {@link #sync} throws that failure.
 *
 * <p>Used by one thread at a time.
 */
public class JournalWriter implements AutoCloseable {
  private final Codec codec = new Codec();
  private final @Nullable JournalFile journal;
  private final @Nullable JournalFile intervals;
  private final List<JournalEntry> unwritten = new ArrayList<>();
  private @Nullable IOException failure;

  public JournalWriter(@Nullable JournalFile journal, @Nullable JournalFile intervals) {
    this.journal = journal;
    this.intervals = intervals;
  }

  /**
   * Creates a run's files, replacing those of an earlier run. The journal is private. The intervals
   * lie beside the result, and are as readable as it is.
   *
   * @param folder empty: nothing is written
   * @throws IOException if they cannot be created, a leader is still writing there, or another file
   *     is in the way
   */
  public static JournalWriter begin(Optional<Path> folder) throws IOException {
    if (folder.isEmpty()) {
      return new JournalWriter(null, null);
    }
    requireReplaceable(PrivateFolder.in(folder.get()));
    Path privateFolder = PrivateFolder.makeIn(folder.get());
    Files.deleteIfExists(privateFolder.resolve(JournalFile.NAME));
    JournalFile journal = JournalFile.create(privateFolder.resolve(JournalFile.NAME));
    try {
      return new JournalWriter(journal, beginIntervals(folder.get()));
    } catch (IOException e) {
      journal.close();
      throw e;
    }
  }

  /** Checks everything that the end of the run would delete. */
  private static void requireReplaceable(Path privateFolder) throws IOException {
    if (Files.isSymbolicLink(privateFolder)) {
      throw new ForeignFileException(privateFolder);
    }
    Path journal = privateFolder.resolve(JournalFile.NAME);
    if (!JournalFile.isLeftOver(journal)) {
      for (Path file : List.of(journal, privateFolder.resolve(PrivateFolder.TEST))) {
        if (Files.exists(file, NOFOLLOW_LINKS)) {
          throw new ForeignFileException(file);
        }
      }
    }
  }

  /** Recreates only the interval file, which replaying the journal fills again. */
  static JournalWriter ofRecovery(Path folder) throws IOException {
    return new JournalWriter(null, beginIntervals(folder));
  }

  private static JournalFile beginIntervals(Path folder) throws IOException {
    Files.deleteIfExists(folder.resolve(IntervalReader.NAME));
    return JournalFile.create(folder.resolve(IntervalReader.NAME));
  }

  /** Appends an entry to the journal. It is durable after the next {@link #sync}. */
  void append(JournalEntry entry) {
    if (journal != null && failure == null) {
      unwritten.add(entry);
    }
  }

  void sync() throws IOException {
    writeAppended();
    if (journal != null && failure == null) {
      try {
        journal.sync();
      } catch (IOException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private void writeAppended() {
    List<JournalEntry> entries = List.copyOf(unwritten);
    unwritten.clear();
    long bytes = entries.stream().mapToLong(JournalWriter::memoryBytes).sum();
    Parallel.map(entries, bytes, codec::encode).forEach(entry -> write(journal, entry));
  }

  private static long memoryBytes(JournalEntry entry) {
    return entry instanceof JournalEntry.LoggedMessage logged
        ? logged.envelope().message().memoryBytes()
        : 0;
  }

  /** Adds an interval, or a part of one. */
  void record(JournalEntry interval) {
    if (intervals != null) {
      write(intervals, codec.encode(interval));
    }
  }

  private void write(@Nullable JournalFile file, byte[] entry) {
    if (file != null && failure == null) {
      try {
        file.append(entry);
      } catch (IOException e) {
        failure = e;
      }
    }
  }

  @Override
  public void close() throws IOException {
    // Closes both files, even if one fails.
    try (JournalFile first = journal;
        JournalFile second = intervals) {
      writeAppended();
    }
  }
}
