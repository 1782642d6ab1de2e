package io.orcastrike.core.internal.loader;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Defines a test's packages with the titles, versions and sealing from the manifests. All classes
 * of a sealed package must come from one jar.
 *
 * <p>Safe for use by many threads.
 */
final class TestPackages {
  private final TestClassLoader loader;
  private final Map<ClassPathEntry, Optional<Manifest>> manifests = new ConcurrentHashMap<>();

  /** A package's own manifest attributes, and the main ones that it inherits. */
  record ManifestInfo(Attributes own, Attributes main) {
    @Nullable String get(Attributes.Name name) {
      String value = own.getValue(name);
      return value == null ? main.getValue(name) : value;
    }

    boolean isSealed() {
      return "true".equalsIgnoreCase(get(Attributes.Name.SEALED));
    }
  }

  TestPackages(TestClassLoader loader) {
    this.loader = loader;
  }

  /**
   * Defines a class's package, or checks that the class may join it.
   *
   * @throws SecurityException if it is sealed by another jar
   */
  void define(String className, ClassPathEntry from) throws IOException {
    int dot = className.lastIndexOf('.');
    if (dot < 0) {
      return;
    }
    String name = className.substring(0, dot);
    Package known = loader.getDefinedPackage(name);
    if (known == null) {
      ManifestInfo titles = titles(name, from);
      try {
        loader.makePackage(name, titles, titles.isSealed() ? from.location() : null);
        return;
      } catch (IllegalArgumentException e) {
        known = loader.getDefinedPackage(name); // another thread won
      }
    }
    if (known != null
        && (known.isSealed() ? !known.isSealed(from.location()) : titles(name, from).isSealed())) {
      throw new SecurityException(
          "sealing violation: package %s is sealed, but also has classes in %s"
              .formatted(name, from.path()));
    }
  }

  private ManifestInfo titles(String name, ClassPathEntry from) throws IOException {
    Optional<Manifest> manifest = manifests.get(from);
    if (manifest == null) {
      manifest = Optional.ofNullable(from.manifest());
      manifests.put(from, manifest);
    }
    Attributes main = manifest.map(Manifest::getMainAttributes).orElseGet(Attributes::new);
    Attributes own =
        manifest
            .map(known -> known.getAttributes(name.replace('.', '/') + "/"))
            .orElseGet(Attributes::new);
    return new ManifestInfo(own, main);
  }
}
