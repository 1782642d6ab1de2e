package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.bundle.PrivateFolder;
import io.orcastrike.core.internal.protocol.Codec;
import io.orcastrike.core.internal.protocol.CodecException;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.JournalFile;
import io.orcastrike.core.internal.protocol.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Reads the journal of a run whose leader died, to build a report from the data it received.
 *
 * <p>Used by one thread at a time.
 */
public final class RunRecovery implements AutoCloseable {
  private final Path folder;
  private final JournalFile journal;
  private final Codec codec = new Codec();
  private final JournalEntry.RunStarted started;

  private RunRecovery(Path folder, JournalFile journal) throws IOException {
    this.folder = folder;
    this.journal = journal;
    if (next() instanceof JournalEntry.RunStarted first) {
      started = first;
    } else {
      throw new IOException("no run found in the journal: " + folder);
    }
  }

  /**
   * Reads the beginning of a run's journal.
   *
   * @throws IOException if it cannot be read, is in use, or holds no run
   */
  public static RunRecovery of(Path run) throws IOException {
    Path folder = PrivateFolder.in(run);
    JournalFile journal = JournalFile.open(folder.resolve(JournalFile.NAME));
    try {
      return new RunRecovery(folder, journal);
    } catch (IOException | RuntimeException e) {
      journal.close();
      throw e;
    }
  }

  /**
   * Returns the next entry, or null at the end.
   *
   * @throws IOException if it cannot be read
   */
  @Nullable JournalEntry next() throws IOException {
    byte[] entry = journal.next();
    if (entry == null) {
      return null;
    }
    try {
      return codec.decodeEntry(entry);
    } catch (CodecException e) {
      throw new IOException("journal is corrupt or from another Orca version: " + folder, e);
    }
  }

  /** Returns where the journal is. */
  public Path folder() {
    return folder;
  }

  public String runId() {
    return started.run();
  }

  public Message.Announcement announce() {
    return started.announce();
  }

  /** Returns the run's settings. */
  public RunSettings options() {
    Message.Announcement announce = announce();
    return RunSettingsBuilder.builder()
        .test(announce.test())
        .lock(announce.lock())
        .parameters(announce.parameters())
        .overrides(announce.overrides())
        .tags(started.tags())
        .note(started.note())
        .maxLag(Duration.ofNanos(started.maxLagNanos()))
        .losses(started.losses())
        .min(announce.min())
        .max(announce.max())
        .build();
  }

  @Override
  public void close() throws IOException {
    journal.close();
  }
}
