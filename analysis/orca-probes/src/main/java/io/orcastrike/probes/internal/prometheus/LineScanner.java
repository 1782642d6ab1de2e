package io.orcastrike.probes.internal.prometheus;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;

/**
 * Reads the parts of a sample's line or of a selector, from left to right. Throws {@link
 * IllegalArgumentException} on a syntax error.
 */
final class LineScanner {
  private static final int MAX_LABELS = 1_000;

  private final String line;
  private int position;

  /** A label of a sample, or a condition of a selector. */
  record Label(String name, String operator, String value) {}

  LineScanner(String line) {
    this.line = line;
  }

  /** Reads the name of a metric or label; empty if none follows. */
  String name() {
    return word(LineScanner::isInName);
  }

  /** Reads labels in braces, if any follow. */
  List<Label> labels() {
    List<Label> labels = new ArrayList<>();
    if (accept("{")) {
      while (!accept("}")) {
        if (labels.size() == MAX_LABELS) {
          throw expected("}");
        }
        labels.add(new Label(labelName(), operator(), quoted()));
        accept(",");
      }
    }
    return labels;
  }

  /** Reads a sample's value, and leaves any timestamp or exemplar unread. */
  double value() {
    String word = word(c -> !Character.isWhitespace(c));
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "nan" -> Double.NaN;
      case "inf", "+inf" -> Double.POSITIVE_INFINITY;
      case "-inf" -> Double.NEGATIVE_INFINITY;
      default -> Double.parseDouble(word);
    };
  }

  void end() {
    skipWhile(Character::isWhitespace);
    if (position < line.length()) {
      throw expected("the end");
    }
  }

  private String labelName() {
    String name = name();
    if (name.isEmpty()) {
      throw expected("a label or }");
    }
    return name;
  }

  private String operator() {
    for (String operator : List.of("=~", "!~", "!=", "=")) {
      if (accept(operator)) {
        return operator;
      }
    }
    throw expected("=");
  }

  private String quoted() {
    if (!accept("\"")) {
      throw expected("a value in double quotes");
    }
    StringBuilder value = new StringBuilder();
    while (position < line.length()) {
      char next = line.charAt(position++);
      if (next == '"') {
        return value.toString();
      }
      if (next == '\\' && position < line.length()) {
        value.append(unescape(line.charAt(position++)));
      } else {
        value.append(next);
      }
    }
    throw expected("a closing quote");
  }

  private static String unescape(char escaped) {
    return switch (escaped) {
      case 'n' -> "\n";
      case '\\', '"' -> String.valueOf(escaped);
      default -> "\\" + escaped;
    };
  }

  private boolean accept(String token) {
    skipWhile(Character::isWhitespace);
    boolean follows = line.startsWith(token, position);
    position += follows ? token.length() : 0;
    return follows;
  }

  private String word(IntPredicate isInWord) {
    skipWhile(Character::isWhitespace);
    int start = position;
    skipWhile(isInWord);
    return line.substring(start, position);
  }

  private void skipWhile(IntPredicate matches) {
    while (position < line.length() && matches.test(line.charAt(position))) {
      position++;
    }
  }

  private static boolean isInName(int c) {
    return c == '_' || c == ':' || Character.isLetterOrDigit(c);
  }

  private IllegalArgumentException expected(String what) {
    return new IllegalArgumentException("expected " + what + " at character " + (position + 1));
  }
}
