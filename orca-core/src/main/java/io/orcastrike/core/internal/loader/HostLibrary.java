package io.orcastrike.core.internal.loader;

import io.orcastrike.spi.TestNotFoundException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A library that the host, the program that loads a test, provides to that test.
 *
 * <p>The classes of a <em>shared</em> library are those of the host. A <em>copied</em> library is
 * defined anew in the class loader of each test that does not bring its own version. A test's own
 * version of an Orca module is never used, since the modules call each other's internals.
 *
 * <p>Immutable.
 *
 * @param group its Maven group, such as {@code org.slf4j}
 * @param artifact its Maven artifact, such as {@code slf4j-api}
 * @param apiClass the name of one of its classes, by which its jar can be found. It is empty if
 *     tests are not compiled against this library
 */
public record HostLibrary(
    Mode mode,
    String group,
    String artifact,
    Predicate<String> hasPackage,
    Optional<String> apiClass) {
  private static final String ORCA = "io.orcastrike";
  private static final String JACKSON = "com.fasterxml.jackson.core";
  private static final String JACKSON_TYPES = "com.fasterxml.jackson.datatype";

  /** The packages of all of Orca's modules, whether tests get them or not. */
  private static final Set<String> ORCA_PACKAGES =
      Set.of(
          """
          api cli core elasticsearch grpc http http2 importer junit maven micrometer nativetls otlp
          plugin probes redis report result shaded spi spring testkit\
          """
              .split("\\s"));

  /** Without those of bindings and bridges, which are the test's own. */
  private static final Set<String> SLF4J_PACKAGES =
      Set.of("org.slf4j", "org.slf4j.event", "org.slf4j.helpers", "org.slf4j.spi");

  /** How a library's classes reach a test. */
  enum Mode {
    /** They are the host's, so that all tests of a drone find them warmed up. */
    SHARED,

    /** They are copied, and then use the test's libraries, as orca-grpc uses its gRPC. */
    COPIED,

    /** They are copied unless the test has a Jackson 2 or 3, since they must not be mixed. */
    COPIED_WITHOUT_JACKSON
  }

  public static final HostLibrary API =
      api(Mode.SHARED, ORCA, "orca-api", "io.orcastrike.api.LoadTest");

  /** The first that has a package owns it, so orca-websocket precedes orca-http. */
  private static final List<HostLibrary> ALL =
      List.of(
          API,
          api(Mode.SHARED, ORCA, "orca-websocket", "io.orcastrike.http.websocket.WebSockets"),
          api(Mode.SHARED, ORCA, "orca-http", "io.orcastrike.http.Http"),
          service("orca-http2"),
          service("orca-native-tls"),
          service("orca-shaded"),
          new HostLibrary(
              Mode.SHARED,
              "org.slf4j",
              "slf4j-api",
              SLF4J_PACKAGES::contains,
              Optional.of("org.slf4j.Logger")),
          api(Mode.COPIED, ORCA, "orca-grpc", "io.orcastrike.grpc.GrpcClient"),
          api(
              Mode.COPIED,
              JACKSON,
              "jackson-annotations",
              "com.fasterxml.jackson.annotation.JsonProperty"),
          api(
              Mode.COPIED_WITHOUT_JACKSON,
              JACKSON,
              "jackson-core",
              "com.fasterxml.jackson.core.JsonParser"),
          api(
              Mode.COPIED_WITHOUT_JACKSON,
              JACKSON,
              "jackson-databind",
              "com.fasterxml.jackson.databind.JsonNode"),
          jacksonModule("jdk8"),
          jacksonModule("jsr310"));

  /** A library that tests are compiled against. It has the package of a class, and all below. */
  private static HostLibrary api(Mode mode, String group, String artifact, String apiClass) {
    return new HostLibrary(
        mode, group, artifact, within(packageOf(apiClass)), Optional.of(apiClass));
  }

  /** A module that orca-http uses in the host. A test sees none of its classes. */
  private static HostLibrary service(String artifact) {
    return new HostLibrary(Mode.SHARED, ORCA, artifact, _ -> false, Optional.empty());
  }

  /** A module that orca-http registers with the test's copy of Jackson. */
  private static HostLibrary jacksonModule(String name) {
    return new HostLibrary(
        Mode.COPIED_WITHOUT_JACKSON,
        JACKSON_TYPES,
        "jackson-datatype-" + name,
        within(JACKSON_TYPES + "." + name),
        Optional.empty());
  }

  private static Predicate<String> within(String root) {
    String prefix = root + ".";
    return name -> name.equals(root) || name.startsWith(prefix);
  }

  private static String packageOf(String className) {
    return className.substring(0, Math.max(0, className.lastIndexOf('.')));
  }

  /** Returns the shared libraries, which precede a test's own on its class path. */
  public static List<HostLibrary> shared() {
    return ALL.stream().filter(each -> each.mode == Mode.SHARED).toList();
  }

  /**
   * Returns the copied libraries, which follow a test's own on its class path.
   *
   * @param hasFile tells whether the test's own libraries have a file
   */
  public static List<HostLibrary> copied(Predicate<String> hasFile) {
    boolean hasJackson = hasJackson(hasFile);
    return ALL.stream()
        .filter(
            each ->
                each.mode == Mode.COPIED
                    || (each.mode == Mode.COPIED_WITHOUT_JACKSON && !hasJackson))
        .toList();
  }

  /** Tells whether a test brings Jackson's databind, given which files it has. */
  static boolean hasJackson(Predicate<String> hasFile) {
    return hasFile.test("com/fasterxml/jackson/databind/ObjectMapper.class")
        || hasFile.test("tools/jackson/databind/ObjectMapper.class");
  }

  /**
   * Returns the libraries that are neither downloaded nor sent to drones with a test: the shared
   * ones, and Orca's own modules, whose version must be that of the host.
   */
  public static List<HostLibrary> provided() {
    return ALL.stream()
        .filter(each -> each.mode == Mode.SHARED || each.group.equals(ORCA))
        .toList();
  }

  /** Returns how the host provides a class, or null if it does not. */
  static @Nullable Mode modeOf(String className) {
    HostLibrary owner = of(className);
    return owner == null ? null : owner.mode;
  }

  /** Returns the library that a class belongs to, or null if it is none of the host's. */
  static @Nullable HostLibrary of(String className) {
    String name = packageOf(className);
    for (HostLibrary each : ALL) {
      if (each.hasPackage.test(name)) {
        return each;
      }
    }
    return null;
  }

  /** Tells whether this is a module of Orca, and no class file of it exists. */
  boolean isMissingModule(Predicate<String> fileExists) {
    return group.equals(ORCA)
        && apiClass.isPresent()
        && !fileExists.test(apiClass.get().replace('.', '/') + ".class");
  }

  /** Tells whether a class belongs to a shared library. */
  static boolean isShared(String className) {
    return modeOf(className) == Mode.SHARED;
  }

  /** Tells whether a class belongs to one of Orca's modules, which a test must not bring. */
  static boolean isOfOrca(String className) {
    String prefix = ORCA + ".";
    int end = className.indexOf('.', prefix.length());
    return className.startsWith(prefix)
        && end > 0
        && ORCA_PACKAGES.contains(className.substring(prefix.length(), end));
  }

  /** Tells whether an entry of a class path is its jar, or its classes in a checkout of Orca. */
  public boolean isAt(Path entry) {
    return entry.endsWith(Path.of(artifact, "target", "classes"))
        || entry.getFileName().toString().matches(Pattern.quote(artifact) + "-\\d.*\\.jar");
  }

  /**
   * Checks that the host can stand in for the version of this library that a test depends on.
   *
   * @param test names the test in the error
   * @throws TestNotFoundException if this is a module of Orca, and the host's is older
   */
  public void requireSupported(String version, String test) throws TestNotFoundException {
    if (group.equals(ORCA)) {
      OrcaVersion.requireSupported(version, test);
    }
  }

  @Override
  public String toString() {
    return group + ":" + artifact;
  }
}
