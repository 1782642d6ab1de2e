package io.orcastrike.core.internal.loader;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A test's jars and folders in class path order. They are indexed by folder, so lookups skip
 * entries that cannot match.
 *
 * <p>Safe for use by many threads.
 */
final class TestClassPath implements Closeable {
  private static final String VERSIONS = "META-INF/versions/";

  private final List<ClassPathEntry> all;
  private final Map<String, List<ClassPathEntry>> byFolder = new HashMap<>();
  private volatile boolean closed;

  /** Takes ownership of the entries and closes them later. */
  TestClassPath(List<ClassPathEntry> all) {
    this.all = List.copyOf(all);
    for (ClassPathEntry entry : this.all) {
      put("", entry);
      entry.forEachName(
          name -> {
            put(folder(name), entry);
            if (name.startsWith(VERSIONS)) {
              put(folder(name.substring(name.indexOf('/', VERSIONS.length()) + 1)), entry);
            }
          });
    }
  }

  /** Indexes an entry under a folder and its parents. Stops at the first that already lists it. */
  private void put(String folder, ClassPathEntry entry) {
    for (String each = folder; ; each = folder(each)) {
      List<ClassPathEntry> known = byFolder.computeIfAbsent(each, key -> new ArrayList<>(1));
      if (!known.isEmpty() && known.getLast().equals(entry)) {
        return;
      }
      known.add(entry);
      if (each.isEmpty()) {
        return;
      }
    }
  }

  private static String folder(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('/')));
  }

  List<ClassPathEntry> all() {
    return all;
  }

  /**
   * Returns the first file or folder with this name, or null if there is none or this is closed.
   */
  @Nullable ClassPathResource find(String name) throws IOException {
    for (ClassPathEntry entry : entriesWithFolderOf(name)) {
      ClassPathResource content = entry.find(name);
      if (content != null) {
        return content;
      }
    }
    return null;
  }

  /** Returns all files and folders of a name. */
  List<ClassPathResource> findAll(String name) throws IOException {
    List<ClassPathResource> found = new ArrayList<>();
    for (ClassPathEntry entry : entriesWithFolderOf(name)) {
      ClassPathResource content = entry.find(name);
      if (content != null) {
        found.add(content);
      }
    }
    return found;
  }

  private List<ClassPathEntry> entriesWithFolderOf(String name) {
    String bare = name.endsWith("/") ? name.substring(0, name.length() - 1) : name;
    return closed || isNativeCodeOfHost(name)
        ? List.of()
        : byFolder.getOrDefault(folder(bare), List.of());
  }

  /**
   * Tells whether the JVM's class path has this native library too. When a test's copy of Netty's
   * library is unloaded, it unregisters the native methods of the classes that the system class
   * loader has under the same names. Without the file, the test's Netty uses the JDK's sockets.
   */
  private static boolean isNativeCodeOfHost(String name) {
    return name.startsWith("META-INF/native/") && ClassLoader.getSystemResource(name) != null;
  }

  @Override
  public void close() throws IOException {
    closed = true;
    IOException thrown = null;
    for (ClassPathEntry entry : all) {
      try {
        entry.close();
      } catch (IOException e) {
        thrown = e;
      }
    }
    if (thrown != null) {
      throw thrown;
    }
  }
}
