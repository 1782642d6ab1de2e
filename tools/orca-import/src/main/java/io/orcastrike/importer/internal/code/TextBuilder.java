package io.orcastrike.importer.internal.code;

import io.orcastrike.importer.internal.code.Expression.Concatenation;
import io.orcastrike.importer.internal.code.Expression.Text;
import java.util.ArrayList;
import java.util.List;

/** Builds a string from literal text and expressions. Used by one thread, once. */
public final class TextBuilder {
  private final List<Expression> operands = new ArrayList<>();
  private final StringBuilder literal = new StringBuilder();

  /** Appends literal text. */
  public TextBuilder append(String text) {
    literal.append(text);
    return this;
  }

  /** Appends the value of an expression. */
  public TextBuilder append(Expression value) {
    endLiteral();
    operands.add(value);
    return this;
  }

  /** Returns the only operand, or a concatenation of several; a {@link Text} if all is literal. */
  public Expression build() {
    if (operands.isEmpty()) {
      return new Text(literal.toString());
    }
    endLiteral();
    return operands.size() == 1 ? operands.getFirst() : new Concatenation(List.copyOf(operands));
  }

  private void endLiteral() {
    if (!literal.isEmpty()) {
      operands.add(new Text(literal.toString()));
      literal.setLength(0);
    }
  }
}
