package io.orcastrike.core.internal.loader;

import io.orcastrike.api.LoadTest;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The version of Orca that a test was built for, and that of the host. Class files do not record
 * it, so either can be unknown; the test then runs.
 */
public final class OrcaVersion {
  /** The file with the version of orca-api. Unlike the manifest, it survives shading. */
  public static final String FILE = "META-INF/maven/io.orcastrike/orca-api/pom.properties";

  /** The manifest attribute of a test's jar that contains nothing of Orca. */
  private static final String ATTRIBUTE = "Orca-Version";

  private OrcaVersion() {}

  /** Returns the host's version, or empty if Orca's classes are not in a jar, as in an IDE. */
  public static Optional<String> ofHost() {
    try {
      return read(LoadTest.class.getClassLoader().getResourceAsStream(FILE));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read Orca's version from " + FILE, e);
    }
  }

  /** Returns the version of the orca-api in a jar or folder, if there is one. */
  public static Optional<String> ofApiIn(Path jarOrFolder) throws IOException {
    try (ClassPathEntry entry = ClassPathEntry.open(jarOrFolder)) {
      return ofApiIn(entry);
    }
  }

  private static Optional<String> ofApiIn(ClassPathEntry entry) throws IOException {
    return entry.has(FILE) ? read(entry.read(FILE)) : Optional.empty();
  }

  /**
   * Returns each version that a test's files declare.
   *
   * @throws TestNotFoundException if the manifest declares something other than a version
   */
  static List<String> declaredIn(List<ClassPathEntry> classPath, Path test)
      throws IOException, TestNotFoundException {
    List<String> versions = new ArrayList<>();
    for (ClassPathEntry entry : classPath) {
      ofApiIn(entry).ifPresent(versions::add);
    }
    String declared = classPath.getFirst().manifest().getMainAttributes().getValue(ATTRIBUTE);
    if (declared != null) {
      versions.add(requireVersion(declared, test));
    }
    return versions;
  }

  private static String requireVersion(String text, Path test) throws TestNotFoundException {
    try {
      return Version.parse(text).toString();
    } catch (IllegalArgumentException e) {
      throw TestNotFoundException.of(
          "invalid %s in the manifest: \"%s\"".formatted(ATTRIBUTE, text),
          test,
          "a typo, a range, or a property that the build did not replace",
          "set it to the version of orca-api that the test is compiled with",
          e);
    }
  }

  /** Refuses a test that was built for a later major or minor version than the host's. */
  static void requireSupported(String builtFor, Object test) throws TestNotFoundException {
    Optional<String> host = ofHost();
    if (host.isPresent() && isNewer(builtFor, host.get())) {
      throw TestNotFoundException.of(
          "the test was built for Orca %s, but this is Orca %s".formatted(builtFor, host.get()),
          test,
          "the test, one of its libraries, or the leader that compiled it uses a newer Orca",
          "upgrade Orca here to %s or newer, or build the test with Orca %s"
              .formatted(builtFor, host.get()));
    }
  }

  /** Compares major and minor versions only, since a patch changes no API. */
  public static boolean isNewer(String version, String than) {
    try {
      return withoutPatch(version).compareTo(withoutPatch(than)) > 0;
    } catch (IllegalArgumentException _) {
      return false; // not one version, but a range in a POM, for example
    }
  }

  private static Version withoutPatch(String version) {
    return Version.parse(version.replaceFirst("^(\\d+\\.\\d+).*", "$1"));
  }

  private static Optional<String> read(@Nullable InputStream file) throws IOException {
    if (file == null) {
      return Optional.empty();
    }
    try (file) {
      Properties properties = new Properties();
      properties.load(file);
      return Optional.ofNullable(properties.getProperty("version"));
    }
  }
}
