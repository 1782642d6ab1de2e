package io.orcastrike.cli;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which of Orca's packages use which. It reads imports as well as bytecode, since the compiler
 * inlines constants.
 */
final class PackageGraph {
  private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([\\w.]+);");
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import (?:static )?(io\\.orcastrike(?:\\.[a-z]\\w*)+)\\.[A-Z]");

  private final Map<String, Set<String>> uses = new TreeMap<>();

  PackageGraph(JavaClasses classes, List<Path> sourceRoots) throws IOException {
    for (JavaClass type : classes) {
      for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
        add(type.getPackageName(), dependency.getTargetClass().getPackageName());
      }
    }
    for (Path root : sourceRoots) {
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
          addImports(Files.readString(file));
        }
      }
    }
  }

  private void addImports(String source) {
    Matcher from = PACKAGE.matcher(source);
    if (from.find()) {
      IMPORT.matcher(source).results().forEach(to -> add(from.group(1), to.group(1)));
    }
  }

  private void add(String from, String to) {
    Set<String> used = uses.computeIfAbsent(from, _ -> new TreeSet<>());
    if (to.startsWith("io.orcastrike.") && !to.equals(from)) {
      used.add(to);
    }
  }

  Set<String> packages() {
    return uses.keySet();
  }

  /** Returns the packages that a package uses, directly or through others. */
  Set<String> reachableFrom(String start) {
    return reachableFrom(start, uses);
  }

  static Set<String> reachableFrom(String start, Map<String, Set<String>> uses) {
    Set<String> reached = new TreeSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      uses.getOrDefault(open.pop(), Set.of()).stream().filter(reached::add).forEach(open::push);
    }
    return reached;
  }

  /** Returns the direct uses by a package that are part of a cycle, as "from -> to". */
  Stream<String> cyclicUses(String from) {
    return uses.get(from).stream()
        .filter(to -> reachableFrom(to).contains(from))
        .map(to -> from + " -> " + to);
  }
}
