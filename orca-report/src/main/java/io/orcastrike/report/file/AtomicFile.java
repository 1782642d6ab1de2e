package io.orcastrike.report.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.ThreadLocalRandom;

/** Writes files atomically. */
final class AtomicFile {
  private AtomicFile() {}

  /** Writes a file in UTF-8, creating its folder if needed. Readers never see a partial file. */
  static void write(Path file, String text) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    if (folder == null) {
      throw new IOException("result path must have a file name, was " + file);
    }
    Files.createDirectories(folder);
    // Avoid createTempFile: only its owner could read it.
    String unique = Long.toHexString(ThreadLocalRandom.current().nextLong());
    Path part = folder.resolve("." + file.getFileName() + "." + unique + ".part");
    try {
      Files.write(part, text.getBytes(StandardCharsets.UTF_8)); // half a surrogate pair becomes ?
      move(part, file);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private static void move(Path part, Path file) throws IOException {
    try {
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException e) {
      Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
