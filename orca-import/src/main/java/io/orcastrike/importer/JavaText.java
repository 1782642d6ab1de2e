package io.orcastrike.importer;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;

/** Pieces of Java source. */
final class JavaText {
  /** A literal has at most 65,535 bytes, and a character takes up to six. */
  private static final int MAX_LITERAL_LENGTH = 10_000;

  private static final Pattern LITERAL = Pattern.compile("(?s).{1," + MAX_LITERAL_LENGTH + "}");

  private JavaText() {}

  /** An expression that joins literal text and code. */
  static final class Concatenation {
    private final List<String> operands = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();

    Concatenation text(String more) {
      text.append(more);
      return this;
    }

    void code(String code) {
      if (!text.isEmpty()) {
        operands.add(quoted(text.toString()));
        text.setLength(0);
      }
      operands.add(code);
    }

    @Override
    public String toString() {
      List<String> all = new ArrayList<>(operands);
      if (!text.isEmpty() || all.isEmpty()) {
        all.add(quoted(text.toString()));
      }
      return String.join(" + ", all);
    }
  }

  /** Returns a string literal, or several joined ones for a long text. */
  static String quoted(String text) {
    if (text.length() <= MAX_LITERAL_LENGTH) {
      return '"' + escaped(text) + '"';
    }
    return LITERAL
        .matcher(text)
        .results()
        .map(piece -> escaped(piece.group()))
        .collect(joining("\",\n\"", "String.join(\"\",\n\"", "\")"));
  }

  /** Returns a text block, in which quotes need no backslash; long lines are continued. */
  static String block(String text) {
    // A text block would lose spaces at its ends, and cannot end with a quote.
    if (!text.contains("\"")
        || text.length() > MAX_LITERAL_LENGTH
        || !text.matches("(?s)[{\\[].*[]}\n]")) {
      return quoted(text);
    }
    String content = escaped(text).replace("\\\"", "\"").replace("\"\"\"", "\"\"\\\"");
    return "\"\"\"\n" + content.replaceAll("\\G.{70,}?,(?=[!-~])(?!//)", "$0\\\\\n") + "\"\"\"";
  }

  /** Returns a text as line comments, broken after commas. */
  static String comment(String text) {
    return "// " + escaped(text).replaceAll("\\G(.{70,}?,) ", "$1\n//   ") + "\n";
  }

  /** Escapes a text for a string literal or a line comment. */
  static String escaped(String text) {
    StringBuilder escaped = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '"', '\\' -> escaped.append('\\').append(c);
        case '\n' -> escaped.append("\\n");
        case '\r' -> escaped.append("\\r");
        case '\t' -> escaped.append("\\t");
        default ->
            escaped.append(
                isInvisible(text, i) ? String.format(Locale.ROOT, "\\u%04x", (int) c) : c);
      }
    }
    return escaped.toString();
  }

  private static boolean isInvisible(String text, int at) {
    boolean endsPair = at > 0 && Character.isSupplementaryCodePoint(text.codePointAt(at - 1));
    return switch (Character.getType(text.codePointAt(at))) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          Character.isBmpCodePoint(text.codePointAt(at));
      case Character.SURROGATE -> !endsPair;
      default -> false;
    };
  }

  /** Derives a variable name from any text. */
  static String name(String text) {
    String type = camelCase(text.matches(".*[A-Z]{2}.*") ? text.toLowerCase(Locale.ROOT) : text);
    String name =
        type.isEmpty() ? "" : type.substring(0, 1).toLowerCase(Locale.ROOT) + type.substring(1);
    boolean isName =
        !name.isEmpty() && Character.isLetter(name.charAt(0)) && !SourceVersion.isKeyword(name);
    return isName ? name : "value" + name;
  }

  private static String camelCase(String text) {
    StringBuilder joined = new StringBuilder();
    for (String word : text.split("[^A-Za-z0-9]+", -1)) {
      if (!word.isEmpty()) {
        joined.append(word.substring(0, 1).toUpperCase(Locale.ROOT)).append(word.substring(1));
      }
    }
    return joined.toString();
  }
}
