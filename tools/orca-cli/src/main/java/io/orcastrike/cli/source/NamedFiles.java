package io.orcastrike.cli.source;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.VariableElement;
import org.jspecify.annotations.Nullable;

/**
 * Finds the names that a source passes to calls that read a file from a drone's class path. A name
 * is written in the call, or in a variable that is assigned only once.
 */
final class NamedFiles extends TreePathScanner<@Nullable Void, @Nullable Void> {
  /** How many names one expression may stand for. */
  private static final int MAX_NAMES = 100;

  private static final Set<String> METHODS_OF_LEADER = Set.of("setUp", "tearDown");

  private final Trees trees;
  private final List<TreePath> calls = new ArrayList<>();
  private final Map<Element, List<TreePath>> assignments = new HashMap<>();
  private final Map<Element, List<String>> known = new HashMap<>();

  private NamedFiles(Trees trees) {
    this.trees = trees;
  }

  /**
   * Returns the paths from the test's folder, by their names on the class path.
   *
   * @param sources analyzed by the compiler, but not yet turned into classes
   */
  static Map<String, String> in(SourceTree sources, Trees trees) {
    NamedFiles found = new NamedFiles(trees);
    sources.units().forEach(unit -> found.scan(new TreePath(unit), null));
    Map<String, String> files = new TreeMap<>();
    for (TreePath call : found.calls) {
      switch (found.method(call)) {
        case "io.orcastrike.api.Feeder.csv",
            "io.orcastrike.api.Feeder.json",
            "io.orcastrike.api.Feeder.jsonLines" ->
            found.argument(call, String.class).stream()
                .map(NamedFiles::withoutRoot)
                .forEach(name -> files.put(name, name));
        case "java.lang.Class.getResource", "java.lang.Class.getResourceAsStream" -> {
          CompilationUnitTree caller = call.getCompilationUnit();
          Path folder = SourceTree.folder(sources.test()).relativize(SourceTree.folder(caller));
          String prefix = folder.toString().isEmpty() ? "" : folder + "/";
          for (String name : found.argument(call, String.class)) {
            if (name.startsWith("/")) {
              files.put(withoutRoot(name), withoutRoot(name));
            } else {
              files.put(SourceTree.packagePath(caller) + name, prefix + name);
            }
          }
        }
        case "java.lang.ClassLoader.getResource",
            "java.lang.ClassLoader.getResourceAsStream",
            "io.orcastrike.grpc.json.JsonStub.fromDescriptorSet" ->
            found.argument(call, String.class).forEach(name -> files.put(name, name));
        case "io.orcastrike.http.HttpCall.body", "io.orcastrike.http.Part.file" ->
            found.argument(call, Path.class).forEach(name -> files.put(name, name));
        default -> {}
      }
    }
    return files;
  }

  @Override
  public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
    if (tree != null && getCurrentPath() != null) {
      TreePath path = new TreePath(getCurrentPath(), tree);
      switch (tree) {
        case MethodInvocationTree _ -> calls.add(path);
        case VariableTree variable when variable.getInitializer() != null ->
            assign(path, new TreePath(path, variable.getInitializer()));
        case AssignmentTree change ->
            assign(
                new TreePath(path, change.getVariable()),
                new TreePath(path, change.getExpression()));
        case CompoundAssignmentTree change ->
            assign(new TreePath(path, change.getVariable()), path);
        case MethodTree method when METHODS_OF_LEADER.contains(method.getName().toString()) -> {
          return null;
        }
        default -> {}
      }
    }
    return super.scan(tree, null);
  }

  private void assign(TreePath variable, TreePath value) {
    if (trees.getElement(variable) instanceof VariableElement element) {
      assignments.computeIfAbsent(element, _ -> new ArrayList<>()).add(value);
    }
  }

  private static String withoutRoot(String name) {
    return name.startsWith("/") ? name.substring(1) : name;
  }

  private String method(TreePath call) {
    return trees.getElement(call) instanceof ExecutableElement method
        ? method.getEnclosingElement() + "." + method.getSimpleName()
        : "";
  }

  /** Returns the values of a call's first argument of a type. */
  private List<String> argument(TreePath call, Class<?> type) {
    for (Tree argument : ((MethodInvocationTree) call.getLeaf()).getArguments()) {
      TreePath path = new TreePath(call, argument);
      if (String.valueOf(trees.getTypeMirror(path)).equals(type.getName())) {
        return values(path);
      }
    }
    return List.of();
  }

  /** Returns the texts or paths that an expression may stand for; none if it is computed. */
  private List<String> values(TreePath path) {
    return switch (path.getLeaf()) {
      case LiteralTree literal when literal.getValue() instanceof String text -> List.of(text);
      case ParenthesizedTree inner -> values(new TreePath(path, inner.getExpression()));
      case ConditionalExpressionTree choice ->
          Stream.of(choice.getTrueExpression(), choice.getFalseExpression())
              .flatMap(branch -> values(new TreePath(path, branch)).stream())
              .distinct()
              .limit(MAX_NAMES)
              .toList();
      case BinaryTree sum -> joined(path, List.of(sum.getLeftOperand(), sum.getRightOperand()), "");
      case MethodInvocationTree call ->
          switch (method(path)) {
            case "java.nio.file.Path.of", "java.nio.file.Paths.get" ->
                joined(path, call.getArguments(), "/");
            case "java.nio.file.Path.resolve" ->
                call.getMethodSelect() instanceof MemberSelectTree of
                    ? joined(path, List.of(of.getExpression(), call.getArguments().getFirst()), "/")
                    : List.of();
            case "io.orcastrike.api.Parameters.text" -> // its default
                call.getArguments().size() == 2
                    ? values(new TreePath(path, call.getArguments().getLast()))
                    : List.of();
            default -> List.of();
          };
      default ->
          trees.getElement(path) instanceof VariableElement variable ? values(variable) : List.of();
    };
  }

  private List<String> values(VariableElement variable) {
    if (variable.getConstantValue() instanceof String text) {
      return List.of(text);
    }
    // Removed, since two fields may refer to each other.
    List<TreePath> assigned = assignments.remove(variable);
    if (assigned != null && assigned.size() == 1) {
      known.put(variable, values(assigned.getFirst()));
    }
    return known.getOrDefault(variable, List.of());
  }

  private List<String> joined(TreePath parent, List<? extends Tree> parts, String separator) {
    List<String> all = values(new TreePath(parent, parts.getFirst()));
    for (Tree part : parts.subList(1, parts.size())) {
      List<String> ends = values(new TreePath(parent, part));
      all =
          all.stream()
              .flatMap(start -> ends.stream().map(end -> start + separator + end))
              .limit(MAX_NAMES)
              .toList();
    }
    return all;
  }
}
