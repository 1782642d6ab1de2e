package io.orcastrike.core.internal.leader;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.orcastrike.core.internal.folder.Disk;
import io.orcastrike.core.internal.folder.ForeignFileException;
import io.orcastrike.core.internal.folder.PrivateFolder;
import io.orcastrike.core.internal.metrics.Parallel;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.IntervalReader;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.JournalFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a run's journal and interval file. The journal holds everything the leader decided and
 * received, so {@link RunRecovery} can produce a report if the leader dies. {@link IntervalReader}
 * reads the intervals for sinks.
 *
 * <p>Neither file may cost a run its load or its result. On a full disk the journal is given up
 * first, and the intervals only if that is not enough.
 *
 * <p>Used by one thread at a time.
 */
public class JournalWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(JournalWriter.class);

  /** Makes the journal give way before other files, at a tenth of their size. */
  private static final int JOURNAL_WEIGHT = 10;

  /** Makes the intervals, which sinks need, give way last. */
  private static final long INTERVALS_RESERVE = Disk.RESERVE / 5;

  private final @Nullable JournalFile journal;
  private final @Nullable JournalFile intervals;
  private final Disk disk;
  private final List<JournalEntry> unwritten = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private boolean isJournalDropped;
  private @Nullable IOException intervalFailure;

  /** Creates a writer that writes nothing. */
  public JournalWriter() {
    this(null, null, () -> Long.MAX_VALUE);
  }

  JournalWriter(@Nullable JournalFile journal, @Nullable JournalFile intervals, Disk disk) {
    this.journal = journal;
    this.intervals = intervals;
    this.disk = disk;
  }

  /**
   * Creates a run's files, replacing those of an earlier run, whose journal is set aside if it is
   * all that the run has left. The journal is private. The intervals lie beside the result, and are
   * as readable as it is.
   *
   * @throws IOException if they cannot be created, a leader is still writing there, or another file
   *     is in the way
   */
  public static JournalWriter begin(Path folder) throws IOException {
    requireReplaceable(PrivateFolder.in(folder));
    Path privateFolder = PrivateFolder.makeIn(folder);
    if (RunRecovery.isNeeded(folder)) {
      setAside(folder);
    }
    Files.deleteIfExists(privateFolder.resolve(JournalFile.NAME));
    JournalFile journal = JournalFile.create(privateFolder.resolve(JournalFile.NAME));
    try {
      return new JournalWriter(
          journal, recreate(folder.resolve(IntervalReader.NAME)), Disk.of(journal.path()));
    } catch (IOException e) {
      journal.close();
      throw e;
    }
  }

  /** Moves a folder's journal to the previous run's subfolder, in place of any journal there. */
  private static void setAside(Path folder) throws IOException {
    Path previous = folder.resolve(PrivateFolder.PREVIOUS);
    if (Files.isSymbolicLink(previous)) {
      throw new ForeignFileException(previous);
    }
    requireReplaceable(PrivateFolder.in(previous));
    Path target = PrivateFolder.makeIn(previous);
    for (String name : List.of(PrivateFolder.TEST, JournalFile.NAME)) {
      Path file = PrivateFolder.in(folder).resolve(name);
      if (Files.exists(file)) {
        Files.move(file, target.resolve(name), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    LOG.warn("an earlier run did not finish; its result can be recovered from {}", previous);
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

  /** Writes only the intervals, which replaying the journal yields again, to the given file. */
  static JournalWriter ofRecovery(Path file) throws IOException {
    return new JournalWriter(null, recreate(file), () -> Long.MAX_VALUE);
  }

  /**
   * Writes only the intervals, to a private file that the caller {@linkplain #unlinkIntervals
   * unlinks}.
   */
  public static JournalWriter temporary(Path parent) {
    try {
      Path file = Files.createTempFile(parent, "orca-intervals", null);
      return new JournalWriter(null, JournalFile.open(file), Disk.of(file));
    } catch (IOException e) {
      JournalWriter nothing = new JournalWriter();
      nothing.stopIntervals(new IOException("cannot create a temporary file: " + e, e));
      return nothing;
    }
  }

  private static JournalFile recreate(Path file) throws IOException {
    Files.deleteIfExists(file);
    return JournalFile.create(file);
  }

  /** Returns the file from which sinks read the intervals. */
  public Optional<Path> intervalFile() {
    return Optional.ofNullable(intervals).map(JournalFile::path);
  }

  /**
   * Deletes the interval file. Those who have it open can still use it, and the system frees its
   * space when they close it or the process dies.
   */
  public void unlinkIntervals() {
    if (intervals != null) {
      try {
        Files.deleteIfExists(intervals.path());
      } catch (IOException e) {
        LOG.warn("cannot delete {}: {}", intervals.path(), e.toString());
      }
    }
  }

  /** Appends an entry to the journal. It is durable after the next {@link #sync}. */
  void append(JournalEntry entry) {
    if (journal != null && !isJournalDropped) {
      unwritten.add(entry);
    }
  }

  /** Makes the appended entries durable, or else gives up the journal. */
  void sync() {
    if (!unwritten.isEmpty()) {
      writeJournal();
    }
  }

  private void writeJournal() {
    if (journal == null || isJournalDropped) {
      return;
    }
    List<JournalEntry> entries = List.copyOf(unwritten);
    unwritten.clear();
    long bytes = entries.stream().mapToLong(JournalWriter::memoryBytes).sum();
    try {
      for (byte[] entry : Parallel.map(entries, bytes, Codec::encode)) {
        journal.append(entry);
      }
      journal.sync();
      if (disk.isCrowdedBy(JOURNAL_WEIGHT * journal.size())) {
        dropJournal(nearlyFull(journal));
      }
    } catch (IOException e) {
      dropJournal(e);
    }
  }

  /**
   * Empties the journal. The file stays until the run ends, since its lock keeps other leaders out
   * of the folder.
   *
   * @return whether there was a journal
   */
  private boolean dropJournal(IOException cause) {
    if (journal == null || isJournalDropped) {
      return false;
    }
    isJournalDropped = true;
    unwritten.clear();
    clear(journal);
    warnings.add(
        "the journal was deleted, so the run can no longer be recovered after a crash (%s)"
            .formatted(cause.getMessage()));
    LOG.warn("{}", warnings.getLast());
    return true;
  }

  private static long memoryBytes(JournalEntry entry) {
    return entry instanceof JournalEntry.LoggedMessage logged
        ? logged.envelope().message().memoryBytes()
        : 0;
  }

  /** Adds an interval, or a part of one. */
  void record(JournalEntry interval) {
    if (intervals == null || intervalFailure != null) {
      return;
    }
    try {
      if (disk.isCrowdedBy(Math.min(INTERVALS_RESERVE, intervals.size()))) {
        throw nearlyFull(intervals);
      }
      intervals.append(Codec.encode(interval));
    } catch (IOException e) {
      if (dropJournal(e)) {
        record(interval);
      } else {
        stopIntervals(e);
      }
    }
  }

  private void stopIntervals(IOException cause) {
    intervalFailure = cause;
    // The answer needs no warning: each sink that misses them reports that in its delivery.
    LOG.warn("cannot save the run's intervals ({})", cause.getMessage());
  }

  /**
   * Makes room for the result, if necessary. Incomplete intervals are deleted, also so that nobody
   * replays them as the whole run. Sinks have had until now to read them.
   */
  void finish() {
    writeJournal();
    if (intervals != null && intervalFailure != null) {
      clear(intervals);
      unlinkIntervals();
    }
  }

  /** Returns why intervals are missing, if any are. */
  Optional<IOException> intervalFailure() {
    return Optional.ofNullable(intervalFailure);
  }

  /** Returns a sentence if the journal was given up. */
  List<String> warnings() {
    return List.copyOf(warnings);
  }

  private static IOException nearlyFull(JournalFile file) {
    return new FileSystemException(
        file.path().toAbsolutePath().resolveSibling("").toString(), null, Disk.NEARLY_FULL);
  }

  private static void clear(JournalFile file) {
    try {
      file.clear();
    } catch (IOException e) {
      LOG.warn("cannot empty {}: {}", file.path(), e.toString());
    }
  }

  @Override
  public void close() {
    // Closes both files, even if one fails.
    try (JournalFile _ = journal;
        JournalFile _ = intervals) {
      sync();
    } catch (IOException e) { // a network drive may report a failed write only now
      LOG.warn("cannot close the run's journal or intervals: {}", e.toString());
    }
  }
}
