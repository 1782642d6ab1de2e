package io.orcastrike.importer.internal.code;

import io.orcastrike.importer.internal.code.Expression.ArrayElement;
import io.orcastrike.importer.internal.code.Expression.Call;
import io.orcastrike.importer.internal.code.Expression.Chain;
import io.orcastrike.importer.internal.code.Expression.Concatenation;
import io.orcastrike.importer.internal.code.Expression.Equality;
import io.orcastrike.importer.internal.code.Expression.Identifier;
import io.orcastrike.importer.internal.code.Expression.JsonBlock;
import io.orcastrike.importer.internal.code.Expression.Lambda;
import io.orcastrike.importer.internal.code.Expression.Name;
import io.orcastrike.importer.internal.code.Expression.Numeral;
import io.orcastrike.importer.internal.code.Expression.Text;
import io.orcastrike.importer.internal.code.Expression.Wrapped;
import java.util.List;
import java.util.Set;

/**
 * Estimates the bytecode of a generated method from above, to refuse one that javac would refuse.
 * The sizes are those of the instructions in chapter 6 of the JVM Specification.
 *
 * <p>Used by one thread.
 */
public final class MethodSize {
  /** A method has at most 65,535 bytes; the rest is for statements that no recording changes. */
  private static final int MAX_BYTES = 65_000;

  /** Since javac recurses into a chain, about 700 calls overflow a stack of the default size. */
  private static final int MAX_CHAIN_CALLS = 300;

  /** Frequent methods that take no variable arguments; any other is assumed to. */
  private static final Set<String> FIXED_ARITY =
      Set.of("request", "step", "header", "query", "with", "add");

  private static final int CONSTANT = 3;
  private static final int VARIABLE = 4;
  private static final int INVOKE = 3;
  private static final int NEW_ARRAY = 6;
  private static final int ARRAY_STORE = 5;

  /** The size of the shortest call, {@code user.get("/")}. */
  private static final int MIN_CALL = 25;

  private long bytes;

  /** Rejects at once a number of calls that cannot fit even in their shortest form. */
  public static void requireRoom(int calls) {
    if (calls > MAX_BYTES / MIN_CALL) {
      throw tooLarge();
    }
  }

  /**
   * Adds a statement that evaluates an expression, and stores or drops its value.
   *
   * @throws IllegalArgumentException if the method has become too large to compile
   */
  public void add(Expression statement) {
    bytes += of(statement) + VARIABLE;
    if (bytes > MAX_BYTES) {
      throw tooLarge();
    }
  }

  private static IllegalArgumentException tooLarge() {
    return new IllegalArgumentException(
        "too many calls, fields or headers for one Java method; record a shorter visit");
  }

  private static long of(Expression expression) {
    return switch (expression) {
      case Text(String value) -> ofLiteral(value);
      case JsonBlock(String value) -> ofLiteral(value);
      case Numeral _ -> CONSTANT;
      case Name _ -> VARIABLE;
      case Concatenation(List<Expression> operands) -> CONSTANT + withArray(operands);
      case Call(Identifier(String name), List<Expression> arguments)
          when FIXED_ARITY.contains(name) ->
          INVOKE + of(arguments);
      case Call call -> withArray(call.arguments());
      case Chain chain when chain.calls().size() > MAX_CHAIN_CALLS -> throw tooLarge();
      case Chain chain -> of(chain.target()) + of(chain.calls());
      case Wrapped wrapped -> of(wrapped.argument());
      case ArrayElement element -> of(element.array()) + ARRAY_STORE;
      case Equality(Expression left, Expression right) -> withArray(List.of(left, right));
      case Lambda lambda -> withArray(List.of(lambda.body()));
    };
  }

  private static long of(List<? extends Expression> expressions) {
    return expressions.stream().mapToLong(MethodSize::of).sum();
  }

  private static long withArray(List<Expression> arguments) {
    return INVOKE + NEW_ARRAY + (long) ARRAY_STORE * arguments.size() + of(arguments);
  }

  private static long ofLiteral(String text) {
    long pieces = Math.ceilDiv(text.length(), Escaping.MAX_LITERAL_LENGTH);
    return CONSTANT + (pieces <= 1 ? 0 : INVOKE + NEW_ARRAY + pieces * (CONSTANT + ARRAY_STORE));
  }
}
