package io.orcastrike.cli.source;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Finds the jar or folder that a class was loaded from. The code source is unreliable: with a class
 * data archive it gives the jars' original location, and the installation may have moved.
 */
final class ClassLocation {
  private ClassLocation() {}

  static Path of(Class<?> type) {
    return of(type.getName(), type.getClassLoader());
  }

  /** Finds a class of this program without loading it. */
  static Path of(String className) {
    return of(className, ClassLocation.class.getClassLoader());
  }

  private static Path of(String className, ClassLoader loader) {
    String file = className.replace('.', '/') + ".class";
    URL found = Objects.requireNonNull(loader.getResource(file), file);
    String place = found.toString().substring(0, found.toString().length() - file.length());
    try {
      // jar:file:/lib/orca-api.jar!/ or file:/orca-api/target/classes/
      return Path.of(new URI(place.replaceFirst("^jar:", "").replaceFirst("!/$", "")));
    } catch (URISyntaxException e) {
      throw new IllegalStateException("invalid class path entry", e);
    }
  }
}
