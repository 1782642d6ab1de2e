package io.orcastrike.core.internal.protocol;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A journal in a file: each entry is its length, the CRC-32C of its bytes, and its bytes. Locked
 * against a second leader.
 *
 * <p>Used by one thread at a time.
 */
public final class JournalFile implements AutoCloseable {
  /** The name of a run's journal. */
  public static final String NAME = "journal";

  /** Length and checksum. */
  private static final int PREFIX = 8;

  private final FileChannel channel;
  private final Path file;
  private boolean dirty;

  private JournalFile(FileChannel channel, Path file) {
    this.channel = channel;
    this.file = file;
  }

  /**
   * Begins a journal.
   *
   * @throws IOException if the file exists, or cannot be made or locked
   */
  public static JournalFile create(Path file) throws IOException {
    return openLocked(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
  }

  /**
   * Opens a journal, to be read with {@link #next}.
   *
   * @throws IOException if there is no such file, or it is in use by a running leader
   */
  public static JournalFile open(Path file) throws IOException {
    return openLocked(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  private static JournalFile openLocked(Path file, OpenOption... options) throws IOException {
    FileChannel channel = FileChannel.open(file, options);
    try {
      lock(channel, file);
      return new JournalFile(channel, file);
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /**
   * Tells whether a file is a journal that a leader has left: it is no link, and is empty or begins
   * with an intact entry.
   *
   * @throws IOException if a leader is still writing it
   */
  public static boolean isLeftOver(Path file) throws IOException {
    if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
      return false;
    }
    try (JournalFile journal = open(file)) {
      return journal.next() != null || journal.size() == 0;
    }
  }

  /**
   * Returns the next entry, or null at the end. An incomplete entry ends the journal, since nothing
   * after it was synced. So do zeros, which a power failure can leave.
   */
  public byte @Nullable [] next() throws IOException {
    return read(channel);
  }

  /** Returns the next entry, or null if it is missing or damaged. */
  static byte @Nullable [] read(FileChannel channel) throws IOException {
    ByteBuffer prefix = ByteBuffer.allocate(PREFIX);
    if (!fill(channel, prefix)) {
      return null;
    }
    int length = prefix.getInt(0);
    if (length <= 0 || length > channel.size() - channel.position()) {
      return null;
    }
    ByteBuffer entry = ByteBuffer.allocate(length);
    CRC32C checksum = new CRC32C();
    if (!fill(channel, entry)) {
      return null;
    }
    checksum.update(entry.array());
    return (int) checksum.getValue() == prefix.getInt(Integer.BYTES) ? entry.array() : null;
  }

  private static boolean fill(FileChannel channel, ByteBuffer buffer) throws IOException {
    while (buffer.hasRemaining()) {
      if (channel.read(buffer) < 0) {
        return false;
      }
    }
    return true;
  }

  private static void lock(FileChannel channel, Path file) throws IOException {
    FileLock lock;
    try {
      // On Windows a lock also blocks readers, so it covers a byte far beyond the content.
      lock = channel.tryLock(Long.MAX_VALUE - 1, 1, false);
    } catch (OverlappingFileLockException _) {
      lock = null;
    }
    if (lock == null) {
      throw new IOException("the journal is in use by a running leader: " + file);
    }
  }

  /**
   * Appends an entry, which must not be empty. It is durable after the next {@link #sync}. After a
   * failure, the same entry may be tried again.
   */
  public void append(byte[] entry) throws IOException {
    CRC32C checksum = new CRC32C();
    checksum.update(entry);
    ByteBuffer buffer = ByteBuffer.allocate(PREFIX + entry.length);
    buffer.putInt(entry.length).putInt((int) checksum.getValue()).put(entry).flip();
    try {
      while (buffer.hasRemaining()) {
        channel.write(buffer);
      }
    } catch (IOException e) {
      channel.position(channel.position() - buffer.position());
      throw unwritable(e);
    }
    dirty = true;
  }

  /** Returns the file's path. */
  public Path path() {
    return file;
  }

  /** Returns the file's size in bytes. */
  public long size() throws IOException {
    return channel.size();
  }

  /** Removes all entries. Unlike deleting the file, this frees their space while it is open. */
  public void clear() throws IOException {
    channel.truncate(0);
  }

  /**
   * Forces all entries to disk.
   *
   * @throws IOException if they may not be durable; do not retry
   */
  public void sync() throws IOException {
    if (dirty) {
      try {
        channel.force(false);
      } catch (IOException e) {
        throw unwritable(e);
      }
      dirty = false;
    }
  }

  /** Adds the folder to the error, since a disk-full error names no path. */
  private IOException unwritable(IOException e) {
    String folder = file.toAbsolutePath().resolveSibling("").toString();
    IOException failure = new FileSystemException(folder, null, e.getMessage());
    failure.initCause(e);
    return failure;
  }

  /** Closes the file and releases its lock. */
  @Override
  public void close() throws IOException {
    channel.close();
  }
}
