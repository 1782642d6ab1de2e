package io.orcastrike.core.internal.loader;

import io.orcastrike.api.LoadTest;
import io.orcastrike.core.internal.loader.ClassFile.Member;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the load tests in the main file of a test. It loads only the classes that descend from
 * {@link LoadTest}, and initializes none.
 *
 * <p>Used by one thread at a time.
 */
final class TestClassScanner {
  private static final String LOAD_TEST = LoadTest.class.getName();
  private static final String DECLARATION = "META-INF/services/" + LOAD_TEST;
  private static final int MAX_DECLARED = 1_000;

  private final TestClassLoader loader;
  private final Set<String> compiled;
  private final ClassPathEntry main;
  private final Map<String, Boolean> descendsFromTest = new HashMap<>(Map.of(LOAD_TEST, true));

  TestClassScanner(TestClassLoader loader, Set<String> compiled) {
    this.loader = loader;
    this.compiled = compiled;
    this.main = loader.classPath().getFirst();
  }

  /** Names the tests that the main file declares, or else all of its tests. */
  List<String> offered() throws IOException {
    List<String> declared = compiled.isEmpty() && main.has(DECLARATION) ? declared() : List.of();
    return declared.isEmpty() ? tests() : declared;
  }

  private List<String> declared() throws IOException {
    return new String(main.bytes(DECLARATION), StandardCharsets.UTF_8)
        .lines()
        .map(line -> line.replaceFirst("#.*", "").strip())
        .filter(line -> !line.isEmpty())
        .distinct()
        .limit(MAX_DECLARED)
        .toList();
  }

  /** Names all classes in the main file, sorted. */
  List<String> classes() {
    Stream<String> names =
        compiled.isEmpty()
            ? main.names()
                .filter(name -> name.endsWith(".class") && !name.startsWith("META-INF/"))
                .map(name -> name.substring(0, name.lastIndexOf('.')).replace('/', '.'))
            : compiled.stream();
    return names
        .filter(name -> !HostLibrary.isShared(name) && !name.endsWith("-info"))
        .sorted()
        .toList();
  }

  /** Returns the sorted names of the public, concrete load tests in the main file. */
  List<String> tests() throws IOException {
    List<String> tests = new ArrayList<>();
    for (String name : classes()) {
      if (descendsFromTest(name) && isOffered(name)) {
        tests.add(name);
      }
    }
    return tests;
  }

  private boolean descendsFromTest(String name) throws IOException {
    Boolean known = descendsFromTest.putIfAbsent(name, false); // ends cyclic inheritance
    if (known != null) {
      return known;
    }
    for (String supertype : ClassFile.of(loader.classFile(name)).supertypes()) {
      if (descendsFromTest(supertype)) {
        descendsFromTest.put(name, true);
        return true;
      }
    }
    return false;
  }

  private boolean isOffered(String name) throws IOException {
    try {
      return isInstantiable(Class.forName(name, false, loader));
    } catch (UnsupportedClassVersionError | SecurityException | ClassNotFoundException _) {
      return ClassFile.of(loader.classFile(name)).isConcrete(); // so that opening it says why
    } catch (LinkageError _) {
      return false; // it lacks a supertype, or is in the wrong folder
    }
  }

  static boolean isInstantiable(Class<?> type) {
    return Modifier.isPublic(type.getModifiers()) && !Modifier.isAbstract(type.getModifiers());
  }

  /** Returns the members of Orca's shared modules that the main file's own classes use. */
  Set<Member> usedApi() {
    Set<Member> used = new LinkedHashSet<>();
    for (String name : compiled.isEmpty() ? classes() : List.<String>of()) {
      try {
        if (!HostLibrary.isOfOrca(name)) {
          ClassFile.of(loader.classFile(name)).used().stream()
              .filter(it -> HostLibrary.isOfOrca(it.owner()) && HostLibrary.isShared(it.owner()))
              .forEach(used::add);
        }
      } catch (IOException _) {
        // reported when the class is loaded, which it may never be
      }
    }
    return used;
  }
}
