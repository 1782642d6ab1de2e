package io.orcastrike.report;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.orcastrike.core.internal.folder.FolderInUseException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps other runs out of a folder, with a lock on an empty file. It ends with its process. */
final class FolderLock implements Closeable {
  /** On POSIX, closing a second channel to a file would release the whole process's lock. */
  private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

  private final Path file;
  private final FileChannel channel;

  FolderLock(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /** Locks a folder that exists, or throws if it is in use. */
  static FolderLock acquire(Path folder) throws IOException {
    Path file = folder.toRealPath().resolve(".orca-lock");
    if (!HELD.add(file)) {
      throw new FolderInUseException(file);
    }
    try {
      return new FolderLock(file, lock(file));
    } catch (IOException | RuntimeException e) {
      HELD.remove(file);
      throw e;
    }
  }

  private static FileChannel lock(Path file) throws IOException {
    FileChannel channel = FileChannel.open(file, CREATE, WRITE, NOFOLLOW_LINKS);
    try {
      if (!tryLock(channel) || channel.size() > 0) {
        throw new FolderInUseException(file);
      }
      return channel;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private static boolean tryLock(FileChannel channel) {
    try {
      return channel.tryLock() != null;
    } catch (IOException _) {
      return true; // Some network file systems have no locks, but can still take a report.
    }
  }

  boolean isHeld() {
    return channel.isOpen();
  }

  @Override
  public void close() throws IOException {
    boolean interrupted = Thread.interrupted(); // which would fail the write
    try (channel) {
      Files.deleteIfExists(file);
      // Tells a process that has just opened the deleted file that its lock would be worthless.
      try {
        channel.write(ByteBuffer.allocate(1));
      } catch (IOException _) {
        // The disk is full. The folder is released all the same.
      }
    } finally {
      HELD.remove(file);
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
