package io.orcastrike.report.internal.text;

import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.Answer;
import java.util.ArrayList;
import java.util.List;

/** Lays out the {@link Answer} as text. */
final class SummaryHead {
  private static final int MAX_TEXTS = 10;

  /** With a label and the indents, this fits a terminal of 100 columns. */
  private static final int TEXT_COLUMNS = 86;

  private SummaryHead() {}

  static void add(Answer answer, TextPage page) {
    TextStyle style = TextStyle.of(StatusStyle.of(answer.report().verdict()));
    String plan = TerminalText.harmless(answer.report().info().plan());
    page.add(
        List.of(
            style.on(answer.verdict(), page.capabilities()) + "  " + plan,
            "  " + answer.meaning()));
    answer.parts().forEach(part -> add(part, page));
  }

  /** Adds texts in full beside their label. The further lines of each text are indented. */
  static void add(Answer.Part part, TextPage page) {
    List<String> lines = new ArrayList<>();
    for (String text : part.texts()) {
      String indent = "";
      for (String line : wrapped(text, page.capabilities())) {
        lines.add(indent + line);
        indent = "  ";
      }
    }
    page.labelled(part.label(), lines);
  }

  static List<String> wrapped(String text, TerminalCapabilities capabilities) {
    return capabilities.terminal()
        ? TerminalText.wrapped(text, TEXT_COLUMNS, Integer.MAX_VALUE)
        : List.of(TerminalText.harmless(text));
  }

  /** Returns the first texts, each on lines of its own. */
  static List<String> texts(
      List<String> texts, TextStyle paint, TerminalCapabilities capabilities) {
    List<String> lines = new ArrayList<>();
    texts.stream()
        .limit(MAX_TEXTS)
        .flatMap(text -> wrapped(text, capabilities).stream())
        .forEach(line -> lines.add("  " + paint.on(line, capabilities)));
    if (texts.size() > MAX_TEXTS) {
      lines.add("  and %s more in result.json".formatted(texts.size() - MAX_TEXTS));
    }
    return lines;
  }
}
