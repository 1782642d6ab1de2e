package io.orcastrike.core.loader;

import io.orcastrike.api.LoadTest;
import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bundle in a temporary folder. The folder is deleted once the bundle and all tests opened from
 * it are closed.
 *
 * <p>Safe for use by many threads.
 */
record UnpackedBundle(TestBundle found, Path folder, AtomicInteger users) implements TestBundle {
  private static final Logger LOG = LoggerFactory.getLogger(UnpackedBundle.class);

  UnpackedBundle(TestBundle found, Path folder) {
    this(found, folder, new AtomicInteger(1));
  }

  @Override
  public String address() {
    return found.address();
  }

  @Override
  public List<LockedFile> lock() {
    return found.lock();
  }

  @Override
  public LoadedBundle open() throws TestNotFoundException {
    OpenedBundle opened = new OpenedBundle(found.open(), this);
    users.incrementAndGet();
    return opened;
  }

  @Override
  public void close() {
    if (users.decrementAndGet() == 0) {
      delete(folder);
    }
  }

  /** Deletes a folder and the files in it. */
  static void delete(Path folder) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        Files.delete(file);
      }
      Files.delete(folder);
    } catch (IOException e) {
      LOG.warn("failed to delete {}: {}", folder, e.toString());
    }
  }

  private record OpenedBundle(LoadedBundle loaded, UnpackedBundle unpacked)
      implements LoadedBundle {
    @Override
    public LoadTest test() {
      return loaded.test();
    }

    @Override
    public ClassLoader classLoader() {
      return loaded.classLoader();
    }

    @Override
    public void close() {
      loaded.close();
      unpacked.close();
    }
  }
}
