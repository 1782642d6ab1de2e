package io.orcastrike.report.internal.format;

/** Formats text as GitHub Flavored Markdown. */
public final class MarkdownFormatter {
  private MarkdownFormatter() {}

  /** Escapes characters that are special in Markdown, tables or HTML. */
  public static String plain(String text) {
    StringBuilder safe = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (character == '<') {
        safe.append("&lt;");
      } else if (character == '&') {
        safe.append("&amp;");
      } else if (character == '@') {
        safe.append("&#64;"); // avoids @mentions
      } else if (Character.isISOControl(character)) {
        safe.append(' ');
      } else {
        safe.append("\\`*_[]|~#".indexOf(character) >= 0 ? "\\" : "").append(character);
      }
    }
    return safe.toString();
  }

  /** Returns text that is safe between backticks. */
  public static String code(String text) {
    return text.replaceAll("[`\\p{Cntrl}|]", " ");
  }

  /** Returns a row of a table. */
  public static String row(Object... cells) {
    StringBuilder row = new StringBuilder("|");
    for (Object cell : cells) {
      row.append(' ').append(cell).append(" |");
    }
    return row.append('\n').toString();
  }
}
