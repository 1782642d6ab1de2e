package io.orcastrike.report.internal.text;

import io.orcastrike.report.internal.table.Table;
import java.util.ArrayList;
import java.util.List;

/**
 * The tables that come before an answer, each with a blank line after it.
 *
 * <p>Used by one thread at a time.
 */
public final class TextPage {
  /** No line is wider, apart from paths and commands. */
  static final int COLUMNS = 100;

  private final TerminalCapabilities capabilities;
  private final List<String> lines = new ArrayList<>();

  public TextPage(TerminalCapabilities capabilities) {
    this.capabilities = capabilities;
  }

  TerminalCapabilities capabilities() {
    return capabilities;
  }

  /** Adds some lines, unless there are none. */
  void paragraph(List<String> more) {
    if (!more.isEmpty()) {
      lines.addAll(more);
      lines.add("");
    }
  }

  /** Adds lines under a title, unless there are none. */
  void section(String title, List<String> more) {
    if (!more.isEmpty()) {
      lines.add(TextStyle.BOLD.on(title, capabilities));
      paragraph(more);
    }
  }

  /** Adds texts under a title, unless there are none. */
  void texts(String title, List<String> texts) {
    section(title, indented(texts, TextStyle.PLAIN));
  }

  /** Lays out a table without colours. A terminal truncates its texts at {@code maxText}. */
  List<String> table(Table<?> table, int maxText) {
    return TextTable.layOut(table, capabilities, maxText, _ -> TextStyle.PLAIN);
  }

  /** Sanitizes, wraps and indents texts. */
  List<String> indented(List<String> texts, TextStyle style) {
    return texts.stream()
        .flatMap(text -> TerminalText.hanging(text, capabilities.textColumns() - 2).stream())
        .map(line -> "  " + style.on(line, capabilities))
        .toList();
  }

  public List<String> lines() {
    return List.copyOf(lines);
  }
}
