package io.orcastrike.core.internal.loader;

import io.orcastrike.api.LoadTest;
import io.orcastrike.core.internal.bundle.BundleLock.Digests;
import io.orcastrike.core.internal.bundle.Platform;
import io.orcastrike.core.internal.bundle.Sha256;
import io.orcastrike.result.LockedFile;
import io.orcastrike.spi.LoadedBundle;
import io.orcastrike.spi.TestBundle;
import io.orcastrike.spi.TestNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files that make up a test. Each opened test gets its own class loader.
 *
 * <p>Immutable.
 *
 * @param main the jar, folder or source that the test's class is in
 * @param classPath jars and folders; the first is {@code main} unless that was compiled in memory
 * @param compiled the classes of a source that was compiled in memory, by name
 * @param className empty: the one public test in {@code main}
 */
public record TestFiles(
    Path main, List<Path> classPath, Map<String, byte[]> compiled, Optional<String> className) {
  private static final String DATA = "\\.(?i:csv|tsv|jsonl|ndjson)";
  private static final Pattern ARRAY = Pattern.compile("\ufeff?\\s*\\[");
  private static final int MAX_BYTES_BEFORE_ARRAY = 100;

  private static final String TEXT = "[^\"\\\\\\n]+";

  /**
   * A text in the code that may name a file: it is read from the class path, or is a relative path
   * with an extension. Others with a leading slash are URL paths or JSON pointers, and must not
   * send a file of that name to the drones.
   */
  private static final Pattern NAMED =
      Pattern.compile(
          "(?:Feeder\\.(?:csv|json|jsonLines)|fromDescriptorSet|getResource(?:AsStream)?)"
              + "\\(\\s*\"/?(%1$s)\"|\"(?!/)(%1$s\\.\\w+)\"".formatted(TEXT));

  /** Copies the collections. */
  public TestFiles {
    classPath = List.copyOf(classPath);
    compiled = Map.copyOf(compiled);
  }

  /**
   * Returns a test in jars and folders.
   *
   * @param classPath at least one; the test's class is in the first
   */
  public static TestFiles of(List<Path> classPath, Optional<String> className) {
    return new TestFiles(classPath.get(0), classPath, Map.of(), className);
  }

  /**
   * Returns a test compiled in memory.
   *
   * @param source what it was compiled from
   * @param classes by name
   * @param classPath what it needs; of the source's own folder the data files are locked
   */
  public static TestFiles compiled(
      Path source, Map<String, byte[]> classes, List<Path> classPath, Optional<String> className) {
    return new TestFiles(source, classPath, classes, className);
  }

  /**
   * Locks the files as they are now.
   *
   * @param address lets other loaders find the same files
   * @throws TestNotFoundException if a file cannot be read
   */
  public TestBundle find(String address) throws TestNotFoundException {
    try {
      return found(address, lock());
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /**
   * Returns a bundle with a lock that the caller has already computed.
   *
   * @param address lets other loaders find the same files
   */
  public TestBundle found(String address, List<LockedFile> lock) {
    return new FileBundle(this, address, lock);
  }

  LoadedBundle open() throws TestNotFoundException {
    try {
      ClassLoader host = LoadTest.class.getClassLoader();
      TestClassPath entries = openClassPath();
      TestClassLoader loader = new TestClassLoader(entries, compiled, main.toUri().toURL(), host);
      try {
        for (String version : OrcaVersion.declaredIn(entries, main)) {
          OrcaVersion.requireSupported(version, main);
        }
        loader.registerDrivers();
        TestClassScanner candidates = new TestClassScanner(entries, compiled, host);
        return new OpenedTest(new TestInstantiator(this, loader, candidates).make(), loader);
      } catch (TestNotFoundException | IOException | RuntimeException | Error e) {
        loader.close();
        throw e;
      }
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private TestClassPath openClassPath() throws IOException {
    List<ClassPathEntry> opened = new ArrayList<>();
    try {
      for (Path file : classPath) {
        opened.add(
            isSources(file)
                ? FolderClassPathEntry.of(file, data(file))
                : ClassPathEntry.open(file));
      }
      return new TestClassPath(opened);
    } catch (IOException | RuntimeException | Error e) {
      for (ClassPathEntry entry : opened) {
        entry.close();
      }
      throw e;
    }
  }

  private TestNotFoundException unreadable(IOException e) {
    return e instanceof BadFileException bad
        ? bad.trouble()
        : TestNotFoundException.of(
            "cannot read the test's files",
            main,
            String.valueOf(e),
            "ls -l " + main.toAbsolutePath(),
            e);
  }

  /** Tells whether this is the source file's folder, where only data files belong to the test. */
  private boolean isSources(Path file) {
    return !compiled.isEmpty() && file.equals(main.toAbsolutePath().normalize().getParent());
  }

  private record FileBundle(TestFiles files, String address, List<LockedFile> lock)
      implements TestBundle {
    FileBundle {
      lock = List.copyOf(lock);
    }

    @Override
    public LoadedBundle open() throws TestNotFoundException {
      return files.open();
    }
  }

  private List<LockedFile> lock() throws IOException {
    List<LockedFile> lock = new ArrayList<>();
    if (!compiled.isEmpty()) {
      lock.add(Digests.lock(main));
    }
    for (Path file : classPath) {
      if (isSources(file)) {
        for (Path data : data(file)) {
          lock.add(
              new LockedFile(
                  Platform.portable(file.relativize(data).toString()), Sha256.hex(data)));
        }
      } else {
        lock.add(Digests.lock(file));
      }
    }
    return lock;
  }

  /**
   * Returns the data files: CSV and JSON files next to the source, and those that it names. Other
   * files may be large and unrelated to the test.
   */
  private List<Path> data(Path folder) throws IOException {
    Set<Path> data =
        new TreeSet<>(Comparator.comparing(file -> Platform.portable(file.toString())));
    try (Stream<Path> files = Files.list(folder)) {
      files
          .filter(file -> file.toString().matches(".*" + DATA) || isJsonArray(file))
          .forEach(data::add);
    }
    data.addAll(namedIn(main));
    return data.stream().filter(Files::isRegularFile).toList();
  }

  /** Returns the files in or below a source's folder that it names, as absolute paths. */
  public static List<Path> namedIn(Path source) throws IOException {
    Path folder = source.toAbsolutePath().normalize().resolveSibling("");
    return NAMED
        .matcher(Files.readString(source))
        .results()
        .map(named -> Objects.requireNonNullElse(named.group(1), named.group(2)))
        .flatMap(name -> Platform.resolve(folder, name).stream())
        .filter(file -> file.startsWith(folder) && Files.isRegularFile(file))
        .toList();
  }

  /** Tells data from other JSON files, such as settings and the results of earlier runs. */
  private static boolean isJsonArray(Path file) {
    if (!file.toString().matches("(?i).*\\.json") || !Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] start = in.readNBytes(MAX_BYTES_BEFORE_ARRAY);
      return ARRAY.matcher(new String(start, StandardCharsets.UTF_8)).lookingAt();
    } catch (IOException e) {
      return false; // if the test needs it, its feeder reports it as missing
    }
  }

  boolean isFolder() {
    return Files.isDirectory(main);
  }

  /** A test in a class loader of its own. */
  private record OpenedTest(LoadTest test, TestClassLoader classLoader) implements LoadedBundle {

    @Override
    public void close() {
      classLoader.close();
    }
  }
}
