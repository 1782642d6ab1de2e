package io.orcastrike.importer.internal.code;

import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;

/**
 * A Java expression of a generated test. No kind of expression holds source: each string is either
 * checked to be an identifier, or escaped by the {@link Printer}. So recorded text cannot become
 * code.
 *
 * <p>Immutable.
 */
public sealed interface Expression {
  /** Returns a string literal. */
  static Text text(String value) {
    return new Text(value);
  }

  /** Returns an integer literal. */
  static Numeral number(long value) {
    return new Numeral(value, "");
  }

  /** Returns a call that has no target yet, for a {@link Chain}. */
  static Call call(String method, Expression... arguments) {
    return call(method, List.of(arguments));
  }

  /** Returns a call that has no target yet, for a {@link Chain}. */
  static Call call(String method, List<? extends Expression> arguments) {
    return new Call(new Identifier(method), List.copyOf(arguments));
  }

  /** Returns a call of a method of this expression. */
  default Expression invoke(String method, Expression... arguments) {
    return new Chain(this, List.of(call(method, arguments)), Wrap.NEVER);
  }

  /** Returns the local variables that this expression reads. */
  default Stream<Local> locals() {
    Stream<? extends Expression> parts =
        switch (this) {
          case Text _, JsonBlock _, Numeral _, Name _ -> Stream.empty();
          case Concatenation sum -> sum.operands().stream();
          case Call call -> call.arguments().stream();
          case Chain chain -> Stream.concat(Stream.of(chain.target()), chain.calls().stream());
          case Wrapped wrapped -> Stream.of(wrapped.argument());
          case ArrayElement element -> Stream.of(element.array());
          case Equality(Expression left, Expression right) -> Stream.of(left, right);
          case Lambda lambda -> Stream.of(lambda.body());
        };
    return this instanceof Local local ? Stream.of(local) : parts.flatMap(Expression::locals);
  }

  /** When a line is broken; this never changes what an expression means. */
  enum Wrap {
    NEVER,
    IF_LONG,
    ALWAYS
  }

  /** A string literal. */
  record Text(String value) implements Expression {}

  /** JSON as a text block, or as a string literal if a block would not help or not be exact. */
  record JsonBlock(String value) implements Expression {}

  /**
   * An integer literal.
   *
   * @param remark a comment after it; empty: none
   */
  record Numeral(long value, String remark) implements Expression {}

  /** The name of a variable, method or type. */
  sealed interface Name extends Expression permits Identifier, Local, Symbol {}

  /** A name that is printed as it is. */
  record Identifier(String name) implements Name {
    /** Rejects anything but an identifier. */
    public Identifier {
      if (!isValid(name)) {
        throw new IllegalArgumentException("name must be an identifier, was " + name);
      }
    }

    /** Tells whether a text is an identifier. */
    public static boolean isValid(String name) {
      return SourceVersion.isIdentifier(name) && !SourceVersion.isKeyword(name);
    }
  }

  /** A local variable, which gets its name when it is first printed. Equal only to itself. */
  final class Local implements Name {
    private final String description;

    /** Creates a variable that will be named after any text. */
    public Local(String description) {
      this.description = description;
    }

    String description() {
      return description;
    }
  }

  /** {@code a + b}, with at least two operands. */
  record Concatenation(List<Expression> operands) implements Expression {
    /** Joins two strings. */
    public Concatenation(Expression first, Expression second) {
      this(List.of(first, second));
    }
  }

  /** {@code method(a, b)}. */
  record Call(Name method, List<Expression> arguments) implements Expression {}

  /**
   * {@code target.first().second()}.
   *
   * @param wrap when each call gets a line of its own
   */
  record Chain(Expression target, List<Call> calls, Wrap wrap) implements Expression {}

  /** An argument before which the line may be broken. */
  record Wrapped(Expression argument, Wrap wrap) implements Expression {}

  /** {@code array[index]}. */
  record ArrayElement(Expression array, int index) implements Expression {}

  /** {@code left == right}. */
  record Equality(Expression left, Expression right) implements Expression {}

  /** {@code parameter -> body}. */
  record Lambda(List<Name> parameters, Expression body) implements Expression {}
}
