package io.orcastrike.importer;

import static java.util.stream.Collectors.joining;

import java.util.Locale;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;

/** Pieces of Java source. */
final class JavaText {
  /** A literal has at most 65,535 bytes, and a character takes up to six. */
  private static final int MAX_LITERAL_LENGTH = 10_000;

  private static final Pattern LITERAL = Pattern.compile("(?s).{1," + MAX_LITERAL_LENGTH + "}");

  private JavaText() {}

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
    if (!text.contains("\"") || text.length() > MAX_LITERAL_LENGTH) {
      return quoted(text);
    }
    String content = escaped(text.strip()).replace("\\\"", "\"").replace("\"\"\"", "\"\"\\\"");
    return "\"\"\"\n" + content.replaceAll("\\G.{70,}?,(?=\\S)", "$0\\\\\n") + "\"\"\"";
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
        default -> escaped.append(c < ' ' ? String.format(Locale.ROOT, "\\u%04x", (int) c) : c);
      }
    }
    return escaped.toString();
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
