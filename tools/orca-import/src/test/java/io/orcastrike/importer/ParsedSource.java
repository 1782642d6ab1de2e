package io.orcastrike.importer;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * A source file as the compiler sees it.
 *
 * @param structure its syntax tree without the string literals; variables are numbered
 * @param texts the values of the string literals
 */
record ParsedSource(String structure, List<String> texts) {
  /** Parses sources, and asserts that they compile. */
  static List<ParsedSource> of(List<String> sources) throws IOException {
    DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
    List<Source> files = sources.stream().map(Source::new).toList();
    JavacTask task =
        (JavacTask)
            ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, problems, List.of("-proc:none"), null, files);
    List<ParsedSource> parsed = new ArrayList<>();
    for (CompilationUnitTree unit : task.parse()) {
      Scanner scanner = new Scanner();
      scanner.scan(unit, null);
      parsed.add(new ParsedSource(String.join(" ", scanner.structure), scanner.texts));
    }
    task.analyze();
    assertThat(problems.getDiagnostics()).isEmpty();
    return parsed;
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(String text) {
      super(URI.create("string:///Source.java"), Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }

    @Override
    public boolean isNameCompatible(String simpleName, Kind kind) {
      return !simpleName.endsWith("-info");
    }
  }

  private static final class Scanner extends TreeScanner<Void, Void> {
    private final List<String> structure = new ArrayList<>();
    private final List<String> texts = new ArrayList<>();
    private final List<String> variables = new ArrayList<>();

    @Override
    public Void scan(Tree tree, Void unused) {
      switch (tree) {
        case null -> {}
        case LiteralTree literal when literal.getValue() instanceof String text -> texts.add(text);
        case BinaryTree sum when sum.getKind() == Tree.Kind.PLUS -> {}
        case VariableTree variable -> {
          variables.add(variable.getName().toString());
          structure.add("declaration");
        }
        case IdentifierTree identifier -> {
          String name = identifier.getName().toString();
          structure.add(variables.contains(name) ? "variable " + variables.indexOf(name) : name);
        }
        case MemberSelectTree member -> structure.add("." + member.getIdentifier());
        case MethodTree method -> structure.add("method " + method.getName());
        default -> structure.add(tree.getKind().name());
      }
      return super.scan(tree, unused);
    }
  }
}
