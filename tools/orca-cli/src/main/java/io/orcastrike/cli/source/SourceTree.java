package io.orcastrike.cli.source;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The source files of a {@code .java} test: its own, and those whose classes it uses. */
final class SourceTree implements TaskListener {
  private final List<CompilationUnitTree> units = new ArrayList<>();

  private SourceTree() {}

  /** Returns a tree that gains each file that the task parses from now on. */
  static SourceTree parsedBy(JavacTask task) {
    SourceTree sources = new SourceTree();
    task.addTaskListener(sources);
    return sources;
  }

  @Override
  public void finished(TaskEvent event) {
    if (event.getKind() == TaskEvent.Kind.PARSE) {
      units.add(event.getCompilationUnit());
    }
  }

  /** Returns all files, starting with the test's. */
  List<CompilationUnitTree> units() {
    return List.copyOf(units);
  }

  CompilationUnitTree test() {
    return units.getFirst();
  }

  /**
   * Returns the folder in which packages start, by the rule of {@code java Main.java}: "src" for
   * src/com/acme/Shop.java in the package com.acme. If the test's path does not end with its
   * package, that is the test's own folder.
   */
  Path root() {
    Path folder = folder(test());
    String ownPackage = packagePath(test());
    return folder.endsWith(ownPackage)
        ? folder.resolve(ownPackage.replaceAll("[^/]+", "..")).normalize()
        : folder;
  }

  /** Returns the files other than the test's. */
  List<Path> others() {
    return units.stream().skip(1).map(SourceTree::file).toList();
  }

  /**
   * Returns the class to run if the user names none. Other files may declare tests too, so with
   * them it is the class that the test's file is named after.
   */
  Optional<String> defaultClass() {
    String path = packagePath(test()) + file(test()).getFileName();
    return units.size() == 1
        ? Optional.empty()
        : Optional.of(path.replaceFirst("\\.java$", "").replace('/', '.'));
  }

  private static Path file(CompilationUnitTree unit) {
    return Path.of(unit.getSourceFile().toUri()).normalize();
  }

  static Path folder(CompilationUnitTree unit) {
    return file(unit).resolveSibling("");
  }

  /** Returns a unit's package as the start of a path, such as "com/acme/" or "". */
  static String packagePath(CompilationUnitTree unit) {
    return unit.getPackageName() == null
        ? ""
        : unit.getPackageName().toString().replace('.', '/') + "/";
  }
}
