package io.orcastrike.core.loader;

import static java.util.stream.Collectors.joining;

import io.orcastrike.api.Experimental;
import io.orcastrike.core.internal.loader.TestAddress;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/**
 * Loads tests only from the files and folders that it was given. A drone that loads local files
 * needs it, since the leader chooses the path.
 *
 * <p>Immutable.
 */
@Experimental
public final class AllowListLoader implements TestLoader {
  private final List<Path> paths;
  private final TestLoader files;
  private final String description;

  private AllowListLoader(List<Path> paths, TestLoader files, String description) {
    this.paths = List.copyOf(paths);
    this.files = files;
    this.description = description;
  }

  /** Returns a loader for these jars, and for the jars in these folders and their subfolders. */
  public static AllowListLoader of(Path... paths) {
    return of(List.of(paths), new JarLoader());
  }

  /**
   * Restricts a loader to these files and folders.
   *
   * @param files a loader that reads its argument as {@code FILE} or {@code FILE#CLASS}
   */
  public static AllowListLoader of(List<Path> paths, TestLoader files) {
    String description = paths.stream().map(path -> "tests from " + path).collect(joining(", "));
    return new AllowListLoader(paths, files, paths.isEmpty() ? "nothing" : description);
  }

  /** Returns a loader whose errors use this text, instead of the paths, to say what is allowed. */
  public AllowListLoader describedAs(String description) {
    return new AllowListLoader(paths, files, description);
  }

  @Override
  public TestBundle find(String test) throws TestNotFoundException {
    precheck(test);
    return files.find(test);
  }

  @Override
  public void precheck(String test) throws TestNotFoundException {
    Path file;
    try {
      file = TestAddress.parse(test).file();
    } catch (InvalidPathException e) {
      throw new TestNotFoundException(
          "this drone loads tests only from files, but was asked to load " + test, e);
    }
    if (!isAllowed(file)) {
      throw new TestNotFoundException(
          "this drone may not run %s; it may run %s".formatted(file, description));
    }
    if (!Files.isRegularFile(file)) {
      throw new TestNotFoundException("no jar or .java file at %s on this drone".formatted(file));
    }
  }

  /** Resolves symbolic links, so that none escapes the allowed paths. */
  private boolean isAllowed(Path file) {
    try {
      Path real = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath().normalize();
      for (Path place : paths) {
        if (real.startsWith(place.toRealPath())) {
          return true;
        }
      }
      return false;
    } catch (IOException _) {
      return false;
    }
  }
}
