package io.orcastrike.report.format;


/** Words Markdown as GitHub shows it. */
public final class MarkdownFormatter {
  private MarkdownFormatter() {}

  /** Makes a text safe where Markdown, a table or HTML would read more into it. */
  public static String plain(String text) {
    StringBuilder safe = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (character == '<') {
        safe.append("&lt;");
      } else if (character == '&') {
        safe.append("&amp;");
      } else if (character == '@') {
        safe.append("&#64;"); // a name after it would be told
      } else if (Character.isISOControl(character)) {
        safe.append(' ');
      } else {
        safe.append("\\`*_[]|~#".indexOf(character) >= 0 ? "\\" : "").append(character);
      }
    }
    return safe.toString();
  }

  /** Returns text for between backticks. */
  public static String code(String text) {
    return text.replaceAll("[`\\p{Cntrl}|]", " ");
  }

  /** Returns where in a test something is. */
  public static String place(String scenario, String step) {
    return step.isEmpty() ? plain(scenario) : plain(scenario) + " / " + plain(step);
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
