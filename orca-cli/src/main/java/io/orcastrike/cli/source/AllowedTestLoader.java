package io.orcastrike.cli.source;

import io.orcastrike.core.internal.bundle.InlineAddress;
import io.orcastrike.core.internal.bundle.TestAddress;
import io.orcastrike.maven.Coordinates;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestLoader;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * Loads only what a drone's command line allows: files under the allowed paths and tests of the
 * allowed groups. Rejects inline tests.
 *
 * @param places what it may run
 * @param files loads files
 * @param maven loads coordinates, and checks their group itself
 */
public record AllowedTestLoader(AllowedSources places, TestLoader files, TestLoader maven)
    implements TestLoader {

  @Override
  public TestBundle find(String test) throws TestNotFoundException {
    if (InlineAddress.parse(test).isPresent()) {
      throw new TestNotFoundException(
          "this drone does not accept tests sent by a leader without --accept-inline; it may run "
              + allowedText());
    }
    if (Coordinates.isCoordinates(test)) {
      return maven.find(test);
    }
    Path file;
    try {
      file = TestAddress.parse(test).file();
    } catch (InvalidPathException e) {
      throw new TestNotFoundException(
          "this drone loads tests only from files, but was asked to load " + test, e);
    }
    if (!isAllowed(file)) {
      throw new TestNotFoundException(
          "this drone may not run %s; it may run %s".formatted(file, allowedText()));
    }
    if (!Files.isRegularFile(file)) {
      throw new TestNotFoundException("no jar or .java file at %s on this drone".formatted(file));
    }
    return files.find(test);
  }

  private String allowedText() {
    return places.describe(false);
  }

  /** Resolves symbolic links, so that none escapes the allowed paths. */
  private boolean isAllowed(Path file) {
    try {
      Path real = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath().normalize();
      for (Path place : places.paths()) {
        if (real.startsWith(place.toRealPath())) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      return false;
    }
  }
}
