package io.orcastrike.http.internal.exchange;

import io.orcastrike.api.UsageException;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Finds the files that a test sends: a relative path on the test's class path, and an absolute one
 * on the disk.
 *
 * <p>Safe for use by many threads.
 */
public final class BodyFiles {
  /**
   * The most that one client keeps of the test's files; a process may have dozens of clients. Files
   * that do not fit are read each time.
   */
  private static final long MAX_KEPT_BYTES =
      Math.min(64_000_000, Runtime.getRuntime().maxMemory() / 64);

  private final ClassLoader test;
  private final AtomicLong room = new AtomicLong(MAX_KEPT_BYTES);

  /** Has at most one entry for each file on the class path. Users who race read it once. */
  private final Map<Path, CallBody> ofTest = new ConcurrentHashMap<>();

  /** Creates a finder for the test that the calling thread prepares. */
  public BodyFiles() {
    this.test =
        Objects.requireNonNullElseGet(
            Thread.currentThread().getContextClassLoader(), ClassLoader::getSystemClassLoader);
  }

  /**
   * Returns a file as a body.
   *
   * @throws UsageException if it is missing
   */
  public CallBody find(Path file) {
    return file.isAbsolute()
        ? onDisk(file)
        : ofTest.computeIfAbsent(file.normalize(), this::onClassPath);
  }

  private static CallBody onDisk(Path file) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new UsageException(
          "cannot read body file \"%s\"; put it on every drone, or use a relative path for a file that travels with the test"
              .formatted(file));
    }
    try {
      return new CallBody.File(file, Files.size(file), () -> Files.newInputStream(file));
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  private CallBody onClassPath(Path file) {
    String name = file.toString().replace(File.separatorChar, '/');
    URL found = test.getResource(name);
    if (found == null || isFolder(found)) {
      throw new UsageException(
          "body file \"%s\" not found on the test class path; put it in src/main/resources or next to the .java file; if it is there, list it in a //FILES line at the top of the .java file, which sends it to all drones; in setUp, read it with Files instead"
              .formatted(name));
    }
    try (InputStream counted = open(name)) {
      long size = counted.transferTo(OutputStream.nullOutputStream());
      if (room.getAndUpdate(left -> size <= left ? left - size : left) < size) {
        return new CallBody.File(file, size, () -> open(name));
      }
      try (InputStream in = open(name)) {
        return new CallBody.Bytes(in.readAllBytes());
      }
    } catch (IOException e) {
      throw unreadable(file, e);
    }
  }

  private InputStream open(String name) throws IOException {
    InputStream in = test.getResourceAsStream(name);
    if (in == null) {
      throw new FileNotFoundException(name + " is no longer on the test class path");
    }
    return in;
  }

  /** A class loader reads a folder as a list of names, or as an empty file. */
  private static boolean isFolder(URL resource) {
    try {
      return resource.getProtocol().equals("file")
          ? Files.isDirectory(Path.of(resource.toURI()))
          : resource.getPath().endsWith("/");
    } catch (URISyntaxException _) {
      return false;
    }
  }

  private static UncheckedIOException unreadable(Path file, IOException cause) {
    return new UncheckedIOException("cannot read body file \"%s\"".formatted(file), cause);
  }
}
