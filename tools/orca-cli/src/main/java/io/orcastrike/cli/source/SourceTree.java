package io.orcastrike.cli.source;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import io.orcastrike.api.LoadTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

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
   * them it is the public class of the test's file, if that is a load test.
   *
   * @param task has analyzed the sources, but not yet turned them into classes
   */
  Optional<String> defaultClass(JavacTask task) {
    if (units.size() == 1) {
      return Optional.empty();
    }
    TypeMirror loadTest = task.getElements().getTypeElement(LoadTest.class.getName()).asType();
    for (Tree declaration : test().getTypeDecls()) {
      TreePath path = new TreePath(new TreePath(test()), declaration);
      if (Trees.instance(task).getElement(path) instanceof TypeElement type
          && type.getModifiers().contains(Modifier.PUBLIC)
          && !type.getModifiers().contains(Modifier.ABSTRACT)
          && task.getTypes().isSubtype(type.asType(), loadTest)) {
        return Optional.of(type.getQualifiedName().toString());
      }
    }
    return Optional.empty();
  }

  /** Keeps symbolic links, as the paths of data files do. The file's URI would resolve them. */
  private static Path file(CompilationUnitTree unit) {
    return Path.of(unit.getSourceFile().getName()).toAbsolutePath().normalize();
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
