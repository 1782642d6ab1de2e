package io.orcastrike.core.internal.loader;

import io.orcastrike.api.LoadTest;
import io.orcastrike.core.internal.loader.ConstantPool.Member;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the load tests in the main file of a test by reading class files; no class is loaded.
 *
 * <p>Used by one thread at a time.
 */
final class TestClassScanner {
  private static final String LOAD_TEST = LoadTest.class.getName();
  private static final String DECLARATION = "META-INF/services/" + LOAD_TEST;
  private static final int MAX_DECLARED = 1_000;
  private static final int MAX_GENERATIONS = 100;

  private final TestClassPath classPath;
  private final Map<String, byte[]> compiled;
  private final ClassLoader host;
  private final Map<String, Ancestry> known = new HashMap<>(Map.of(LOAD_TEST, Ancestry.TEST));

  /** What a class descends from. */
  private enum Ancestry {
    TEST,
    OTHER,
    /** A supertype is missing, so the class cannot be loaded. */
    ORPHAN
  }

  TestClassScanner(TestClassPath classPath, Map<String, byte[]> compiled, ClassLoader host) {
    this.classPath = classPath;
    this.compiled = compiled;
    this.host = host;
  }

  /** Names the tests that the main file declares, or else all of its tests. */
  List<String> offered() throws IOException {
    List<String> declared = declared();
    return declared.isEmpty() ? tests() : declared;
  }

  private List<String> declared() throws IOException {
    ClassPathResource content = compiled.isEmpty() ? main().find(DECLARATION) : null;
    if (content == null) {
      return List.of();
    }
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(content.open(), StandardCharsets.UTF_8))) {
      return lines
          .lines()
          .map(line -> line.replaceFirst("#.*", "").strip())
          .filter(line -> !line.isEmpty())
          .distinct()
          .limit(MAX_DECLARED)
          .toList();
    }
  }

  /** Names all classes in the main file, sorted. */
  List<String> classes() {
    List<String> names = new ArrayList<>(compiled.keySet());
    if (compiled.isEmpty()) {
      main()
          .forEachName(
              name -> {
                if (name.endsWith(".class") && !name.startsWith("META-INF/")) {
                  names.add(name.substring(0, name.length() - ".class".length()).replace('/', '.'));
                }
              });
    }
    names.removeIf(name -> HostLibrary.isShared(name) || name.endsWith("-info"));
    names.sort(null);
    return names;
  }

  /** Returns the sorted names of the public, concrete load tests in the main file. */
  List<String> tests() throws IOException {
    List<String> tests = new ArrayList<>();
    for (String name : classes()) {
      ClassFileHeader header = header(name);
      if (header != null && header.isInstantiable() && ancestry(header, 0) == Ancestry.TEST) {
        tests.add(name);
      }
    }
    return tests;
  }

  private ClassPathEntry main() {
    return classPath.all().getFirst();
  }

  private Ancestry ancestry(ClassFileHeader header, int generation) throws IOException {
    Ancestry ancestry = Ancestry.OTHER;
    for (String ancestor : header.ancestors()) {
      Ancestry its = ancestry(ancestor, generation);
      if (its == Ancestry.ORPHAN) {
        return its;
      }
      ancestry = its == Ancestry.TEST ? its : ancestry;
    }
    return ancestry;
  }

  private Ancestry ancestry(String name, int generation) throws IOException {
    Ancestry before = known.get(name);
    if (before != null) {
      return before;
    }
    known.put(name, Ancestry.ORPHAN); // guards against cyclic inheritance
    Ancestry ancestry = find(name, generation + 1);
    known.put(name, ancestry);
    return ancestry;
  }

  private Ancestry find(String name, int generation) throws IOException {
    if (generation > MAX_GENERATIONS) {
      return Ancestry.ORPHAN;
    }
    String file = name.replace('.', '/') + ".class";
    if (ClassLoader.getPlatformClassLoader().getResource(file) != null) {
      return Ancestry.OTHER;
    }
    if (HostLibrary.isShared(name)) {
      return shared(name);
    }
    ClassFileHeader header = header(name);
    return header == null ? Ancestry.ORPHAN : ancestry(header, generation);
  }

  private Ancestry shared(String name) {
    try {
      return LoadTest.class.isAssignableFrom(host.loadClass(name)) ? Ancestry.TEST : Ancestry.OTHER;
    } catch (ClassNotFoundException e) {
      return Ancestry.ORPHAN;
    }
  }

  /** Returns the members of Orca's shared modules that the main file's own classes use. */
  Set<Member> usedApi() {
    Set<Member> used = new LinkedHashSet<>();
    for (String name : classes()) {
      try {
        ClassPathResource content = main().find(name.replace('.', '/') + ".class");
        if (content != null && !HostLibrary.isOfOrca(name)) {
          new ConstantPool(content.classBytes())
              .members().stream()
                  .filter(
                      each ->
                          HostLibrary.isOfOrca(each.owner()) && HostLibrary.isShared(each.owner()))
                  .forEach(used::add);
        }
      } catch (IOException | SecurityException e) {
        // reported when the class is loaded, which it may never be
      }
    }
    return used;
  }

  /** Returns a class's header, or null if its class file is missing or invalid. */
  private @Nullable ClassFileHeader header(String name) throws IOException {
    byte[] bytes = compiled.get(name);
    if (bytes == null) {
      ClassPathResource content = classPath.find(name.replace('.', '/') + ".class");
      if (content == null) {
        return null;
      }
      bytes = content.classBytes();
    }
    try {
      ClassFileHeader header = ClassFileHeader.of(bytes);
      return header.name().equals(name) ? header : null;
    } catch (IOException e) {
      return null; // not a class file, so skip it
    }
  }
}
