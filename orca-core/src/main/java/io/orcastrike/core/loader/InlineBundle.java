package io.orcastrike.core.loader;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.LoadTest;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.Sha256;
import io.orcastrike.core.internal.loader.HostLibrary;
import io.orcastrike.core.internal.loader.OrcaVersion;
import io.orcastrike.core.internal.system.Platform;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A test that the leader sends to the drones. It is a jar with the test's classes, data and nested
 * library jars, or the coordinates of libraries that do not fit. On a given JDK, the same content
 * produces the same bytes.
 *
 * <p>Immutable.
 */
@Experimental
public final class InlineBundle {
  /** The largest bundle, in bytes. */
  public static final int MAX_BYTES = 16 * 1024 * 1024;

  static final String LIBRARIES = "META-INF/orca/libraries/";

  /** Lists the coordinates of the libraries that were left out, one per line. */
  static final String DEPENDENCIES = "META-INF/orca/dependencies";

  /** The service file that selects one of several tests. */
  private static final String DECLARED = "META-INF/services/" + LoadTest.class.getName();

  /**
   * A fixed timestamp, for reproducible bundles. The earliest zip date is avoided because its
   * encoding depends on the time zone.
   */
  private static final LocalDateTime TIME = LocalDateTime.of(1980, 2, 1, 0, 0);

  private static final int MAX_NAME = 200;

  private final String name;
  private final byte[] content;

  private InlineBundle(String name, byte[] content) {
    this.name = name;
    this.content = content;
  }

  /** Writes one entry of the jar. */
  private interface Source {
    void writeTo(ZipOutputStream zip) throws IOException;
  }

  /**
   * Packs a test.
   *
   * @param name the display name; characters invalid in an address become underscores
   * @param className empty: the only test there is
   * @param classes by name
   * @param files that the test reads from its class path, by their names there
   * @param libraries jars, in the order of the class path
   * @throws IOException if a file cannot be read
   * @throws IllegalArgumentException if it becomes too large
   */
  public static InlineBundle pack(
      String name,
      Optional<String> className,
      Map<String, byte[]> classes,
      Map<String, Path> files,
      List<Path> libraries)
      throws IOException {
    return pack(name, className, classes, files, libraries, List.of());
  }

  /**
   * Packs a test whose libraries come from a repository. If they do not fit, the bundle lists their
   * coordinates instead, and each participant fetches them with its own {@link LibraryResolver}.
   *
   * @param dependencies the coordinates that resolve to the libraries; empty if there are none
   * @throws IOException if a file cannot be read
   * @throws IllegalArgumentException if it becomes too large
   */
  public static InlineBundle pack(
      String name,
      Optional<String> className,
      Map<String, byte[]> classes,
      Map<String, Path> files,
      List<Path> libraries,
      List<String> dependencies)
      throws IOException {
    Map<String, Source> entries = new TreeMap<>();
    classes.forEach(
        (type, bytes) -> entries.put(type.replace('.', '/') + ".class", zip -> zip.write(bytes)));
    files.forEach(
        (path, file) -> entries.put(Platform.portable(path), zip -> Files.copy(file, zip)));
    OrcaVersion.ofHost().ifPresent(version -> declare(version, entries));
    return assemble(name, className, entries, libraries, dependencies);
  }

  /**
   * Packs a project's classes and libraries, except for those that the host provides.
   *
   * @param name the display name; characters invalid in an address become underscores
   * @param className empty: the only test there is
   * @param classPath folders and jars
   * @throws IOException if a file cannot be read
   * @throws IllegalArgumentException if it becomes too large
   */
  public static InlineBundle pack(String name, Optional<String> className, List<Path> classPath)
      throws IOException {
    Map<String, Source> entries = new TreeMap<>();
    List<Path> libraries = new ArrayList<>();
    for (Path entry : classPath) {
      if (HostLibrary.API.isAt(entry)) {
        OrcaVersion.ofApiIn(entry).ifPresent(version -> declare(version, entries));
      }
      if (HostLibrary.provided().stream().anyMatch(library -> library.isAt(entry))) {
        continue;
      }
      if (Files.isDirectory(entry)) {
        addFiles(entry, entries);
      } else {
        libraries.add(entry);
      }
    }
    return assemble(name, className, entries, libraries, List.of());
  }

  private static void addFiles(Path folder, Map<String, Source> entries) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        String path = Platform.portable(folder.relativize(file).toString());
        entries.putIfAbsent(path, zip -> Files.copy(file, zip));
      }
    }
  }

  /** Records the version of Orca that the test was compiled against, since no jar of it is sent. */
  private static void declare(String version, Map<String, Source> entries) {
    byte[] content = ("version=" + version).getBytes(StandardCharsets.ISO_8859_1);
    entries.put(OrcaVersion.FILE, zip -> zip.write(content));
  }

  private static InlineBundle assemble(
      String name,
      Optional<String> className,
      Map<String, Source> entries,
      List<Path> libraries,
      List<String> dependencies)
      throws IOException {
    className.ifPresent(
        type -> entries.put(DECLARED, zip -> zip.write(type.getBytes(StandardCharsets.UTF_8))));
    for (int i = 0; i < libraries.size(); i++) {
      Path library = libraries.get(i);
      entries.put(
          String.format(Locale.ROOT, "%s%03d-%s", LIBRARIES, i, library.getFileName()),
          zip -> Files.copy(library, zip));
    }
    byte[] content = zip(entries);
    if (content.length > MAX_BYTES && !dependencies.isEmpty()) {
      byte[] list = String.join("\n", dependencies).getBytes(StandardCharsets.UTF_8);
      entries.keySet().removeIf(path -> path.startsWith(LIBRARIES));
      entries.put(DEPENDENCIES, zip -> zip.write(list));
      content = zip(entries);
    }
    return of(name, content);
  }

  /** Writes the jar, but stops after the entry that makes it too large. */
  private static byte[] zip(Map<String, Source> entries) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, Source> entry : entries.entrySet()) {
        ZipEntry header = new ZipEntry(entry.getKey());
        header.setTimeLocal(TIME);
        zip.putNextEntry(header);
        entry.getValue().writeTo(zip);
        zip.closeEntry();
        if (bytes.size() > MAX_BYTES) {
          break;
        }
      }
    }
    return bytes.toByteArray();
  }

  /**
   * Wraps an already packed bundle.
   *
   * @param name the display name; characters invalid in an address become underscores
   * @throws IllegalArgumentException if it is too large, or empty
   */
  public static InlineBundle of(String name, byte[] content) {
    requireRoom(content.length);
    String plain = name.replaceAll("[^\\w.$-]", "_");
    return new InlineBundle(
        plain.substring(0, Math.min(MAX_NAME, plain.length())), content.clone());
  }

  private static void requireRoom(int bytes) {
    if (bytes == 0 || bytes > MAX_BYTES) {
      throw new IllegalArgumentException(
          ("cannot send the test to the drones: its size with libraries and data must be 1 to"
                  + " %s bytes, was at least %s; publish it with mvn deploy and use its Maven"
                  + " coordinates")
              .formatted(Formats.count(MAX_BYTES), Formats.count(bytes)));
    }
  }

  /** Returns the address that identifies it to drones. */
  public InlineAddress address() {
    return new InlineAddress(name, content.length, Sha256.hex(content));
  }

  /** Returns its bytes. */
  public byte[] content() {
    return content.clone();
  }
}
