package io.orcastrike.importer.internal.code;

import static java.util.stream.Collectors.joining;

import io.orcastrike.importer.internal.code.Expression.ArrayElement;
import io.orcastrike.importer.internal.code.Expression.Call;
import io.orcastrike.importer.internal.code.Expression.Chain;
import io.orcastrike.importer.internal.code.Expression.Concatenation;
import io.orcastrike.importer.internal.code.Expression.Equality;
import io.orcastrike.importer.internal.code.Expression.Identifier;
import io.orcastrike.importer.internal.code.Expression.JsonBlock;
import io.orcastrike.importer.internal.code.Expression.Lambda;
import io.orcastrike.importer.internal.code.Expression.Local;
import io.orcastrike.importer.internal.code.Expression.Numeral;
import io.orcastrike.importer.internal.code.Expression.Text;
import io.orcastrike.importer.internal.code.Expression.Wrap;
import io.orcastrike.importer.internal.code.Expression.Wrapped;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Prints the expressions of one source file. It names local variables in the order in which it
 * meets them, and remembers which symbols it has printed.
 *
 * <p>Used by one thread.
 */
public final class Printer {
  private static final int MAX_CHAIN_LENGTH = 70;
  private static final int MAX_CALL_LENGTH = 90;
  private static final int MAX_INITIALIZER_LENGTH = 68;
  private static final int MAX_OPERANDS = 100;
  private static final String CONTINUATION = "\n    ";

  /** Whether lines are broken where {@link Wrap#IF_LONG} allows it. */
  private enum Layout {
    /** Not within a chain yet; the outermost one decides for each of its calls, and indents it. */
    UNDECIDED,
    FLAT,
    BROKEN
  }

  private final Scope scope;
  private final Map<Local, Identifier> locals = new HashMap<>();
  private final Set<Symbol> symbols = EnumSet.noneOf(Symbol.class);

  /** Creates a printer that takes the names of local variables from a scope. */
  public Printer(Scope scope) {
    this.scope = scope;
  }

  /** Returns the symbols that have been printed. */
  public Set<Symbol> symbols() {
    return Collections.unmodifiableSet(symbols);
  }

  /** Returns the declaration of a variable, without the semicolon. */
  public String declaration(Symbol type, Local variable, Expression value) {
    String start = print(type) + " " + print(variable) + " =";
    String initializer = print(value);
    boolean isLongLine = initializer.length() > MAX_INITIALIZER_LENGTH && isOneLine(initializer);
    return start + (isLongLine ? CONTINUATION : " ") + initializer;
  }

  /** Returns the source of an expression, which may have several lines. */
  public String print(Expression expression) {
    return print(expression, Layout.UNDECIDED);
  }

  private String print(Expression expression, Layout layout) {
    return switch (expression) {
      case Text(String value) -> Escaping.literal(value);
      case JsonBlock(String value) -> Escaping.jsonBlock(value);
      case Numeral(long value, String remark) ->
          value
              + (value == (int) value ? "" : "L")
              + (remark.isEmpty() ? "" : " " + Escaping.blockComment(remark));
      case Identifier(String name) -> name;
      case Local local ->
          locals.computeIfAbsent(local, _ -> scope.withOrdinal(local.description())).name();
      case Symbol symbol -> {
        symbols.add(symbol);
        yield symbol.source();
      }
      case Concatenation sum -> concatenation(sum.operands(), layout);
      case Call call -> print(call.method()) + "(" + arguments(call.arguments(), layout) + ")";
      case Chain chain -> chain(chain, layout);
      case Wrapped wrapped -> print(wrapped.argument(), layout);
      case ArrayElement(Expression array, int index) -> print(array, layout) + "[" + index + "]";
      case Equality(Expression left, Expression right) ->
          join(List.of(left, right), " == ", layout);
      case Lambda lambda -> {
        String parameters = join(lambda.parameters(), ", ", layout);
        yield (lambda.parameters().size() == 1 ? parameters : "(" + parameters + ")")
            + " -> "
            + print(lambda.body(), layout);
      }
    };
  }

  private String join(List<? extends Expression> expressions, String separator, Layout layout) {
    return expressions.stream().map(each -> print(each, layout)).collect(joining(separator));
  }

  /** The compiler makes one constant of all literals in a sum, and recurses into each operand. */
  private String concatenation(List<Expression> operands, Layout layout) {
    long length =
        operands.stream()
            .mapToLong(each -> each instanceof Text(String value) ? value.length() : 0)
            .sum();
    return length <= Escaping.MAX_LITERAL_LENGTH && operands.size() <= MAX_OPERANDS
        ? join(operands, " + ", layout)
        : "String.join(\"\",\n" + join(operands, ",\n", layout) + ")";
  }

  private String arguments(List<Expression> arguments, Layout layout) {
    StringBuilder all = new StringBuilder();
    for (Expression each : arguments) {
      boolean isFirst = all.isEmpty();
      all.append(isFirst ? "" : ",");
      if (each instanceof Wrapped wrapped && breaks(wrapped.wrap(), layout)) {
        all.append('\n');
      } else if (!isFirst) {
        all.append(' ');
      }
      all.append(print(each, layout));
    }
    return layout == Layout.UNDECIDED ? indented(all.toString()) : all.toString();
  }

  private String chain(Chain chain, Layout layout) {
    if (layout != Layout.UNDECIDED || chain.wrap() == Wrap.NEVER) {
      String dot = breaks(chain.wrap(), layout) ? "\n." : ".";
      return chain(chain, layout, call -> dot + print(call, layout));
    }
    String flat = print(chain, Layout.FLAT);
    return flat.length() <= MAX_CHAIN_LENGTH && isOneLine(flat)
        ? flat
        : chain(chain, Layout.FLAT, call -> indented("\n." + indented(onOwnLine(call))));
  }

  private String chain(Chain chain, Layout ofTarget, Function<Call, String> printCall) {
    String target = print(chain.target(), ofTarget);
    return (chain.target() instanceof Concatenation ? "(" + target + ")" : target)
        + chain.calls().stream().map(printCall).collect(joining());
  }

  private String onOwnLine(Call call) {
    String flat = print(call, Layout.FLAT);
    return flat.length() < MAX_CALL_LENGTH ? flat : print(call, Layout.BROKEN);
  }

  private static boolean breaks(Wrap wrap, Layout layout) {
    return wrap == Wrap.ALWAYS || (wrap == Wrap.IF_LONG && layout == Layout.BROKEN);
  }

  /** Indents all lines but the first. */
  private static String indented(String lines) {
    return lines.replace("\n", CONTINUATION);
  }

  private static boolean isOneLine(String source) {
    return source.indexOf('\n') < 0;
  }
}
