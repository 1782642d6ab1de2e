package io.orcastrike.http.internal.exchange;

import io.orcastrike.api.UsageException;
import io.orcastrike.http.internal.encoding.BoundedCache;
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
import java.util.Objects;

/**
 * Finds the files that a test sends: a relative path on the test's class path, and an absolute one
 * on the disk.
 *
 * <p>Safe for use by many threads.
 */
public final class BodyFiles {
  /** Larger files of the test are read each time, so that the cache holds at most 64 MB. */
  private static final int MAX_KEPT_BYTES = 64_000;

  private final ClassLoader test;
  private final BoundedCache<Path, CallBody> ofTest = new BoundedCache<>(this::onClassPath);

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
    return file.isAbsolute() ? onDisk(file) : ofTest.of(file);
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
    String name = file.normalize().toString().replace(File.separatorChar, '/');
    URL found = test.getResource(name);
    if (found == null || isFolder(found)) {
      throw new UsageException(
          "body file \"%s\" not found on the test class path; put it in src/main/resources or next to the .java file; if it is there, list it in a //FILES line at the top of the .java file, which sends it to all drones; in setUp, read it with Files instead"
              .formatted(name));
    }
    try (InputStream in = open(name)) {
      byte[] start = in.readNBytes(MAX_KEPT_BYTES);
      long rest = in.transferTo(OutputStream.nullOutputStream());
      return rest == 0
          ? new CallBody.Bytes(start)
          : new CallBody.File(file, start.length + rest, () -> open(name));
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
