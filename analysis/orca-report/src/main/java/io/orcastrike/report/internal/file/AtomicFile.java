package io.orcastrike.report.internal.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.orcastrike.core.internal.folder.ForeignFileException;
import io.orcastrike.core.internal.system.Platform;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/** Writes files atomically. */
public final class AtomicFile {
  private static final int MAX_ATTEMPTS = Platform.IS_WINDOWS ? 20 : 1;
  private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(100);

  private AtomicFile() {}

  /**
   * Writes a file in UTF-8, creating its folder if needed. Readers never see a partial file, even
   * after a power failure.
   *
   * @throws ForeignFileException if a {@linkplain FileKind document} would replace anything but an
   *     empty file, or a document of its own kind
   */
  public static void write(Path file, String text) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    if (folder == null) {
      throw new IOException("result path must have a file name, was " + file);
    }
    requireReplaceable(file, text);
    Files.createDirectories(folder);
    // Avoid createTempFile: only its owner could read it.
    String unique = Long.toHexString(ThreadLocalRandom.current().nextLong());
    Path part = folder.resolve("." + file.getFileName() + "." + unique + ".part");
    try {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8); // half a surrogate pair becomes ?
      Files.write(part, bytes, StandardOpenOption.CREATE_NEW);
      try (FileChannel written = FileChannel.open(part, StandardOpenOption.WRITE)) {
        written.force(true);
      }
      replace(part, file);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /** Tells whether a file is missing or empty, so that nothing is lost by writing it. */
  public static boolean isVacant(Path file) throws IOException {
    return !Files.exists(file, NOFOLLOW_LINKS)
        || (Files.isRegularFile(file, NOFOLLOW_LINKS) && Files.size(file) == 0);
  }

  private static void requireReplaceable(Path file, String text) throws IOException {
    if (isVacant(file)) {
      return;
    }
    Optional<FileKind> kind = FileKind.of(text);
    if (kind.isPresent() && !kind.get().matches(file)) {
      throw new ForeignFileException(file);
    }
  }

  /** Windows cannot move or replace a file while a reader or a virus scanner has it open. */
  private static void replace(Path part, Path file) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        move(part, file);
        return;
      } catch (FileSystemException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
        LockSupport.parkNanos(BETWEEN_ATTEMPTS.toNanos());
      }
    }
  }

  private static void move(Path part, Path file) throws IOException {
    try {
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException _) {
      Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
