package io.orcastrike.report.internal.text;

import java.util.ArrayList;
import java.util.List;

/**
 * Lines of text, in sections.
 *
 * <p>Used by one thread at a time.
 */
public final class TextPage {
  private final TerminalCapabilities capabilities;
  private final List<String> lines = new ArrayList<>();

  public TextPage(TerminalCapabilities capabilities) {
    this.capabilities = capabilities;
  }

  TerminalCapabilities capabilities() {
    return capabilities;
  }

  public void add(List<String> more) {
    lines.addAll(more);
  }

  /** Adds lines after a blank one, unless there are none. */
  void paragraph(List<String> more) {
    if (!more.isEmpty()) {
      lines.add("");
      lines.addAll(more);
    }
  }

  public void title(String title) {
    paragraph(List.of(TextStyle.BOLD.on(title, capabilities)));
  }

  /** Adds lines under a title, unless there are none. */
  public void section(String title, List<String> more) {
    if (!more.isEmpty()) {
      title(title);
      lines.addAll(more);
    }
  }

  /** Sanitizes and indents texts. */
  List<String> indented(List<String> texts, TextStyle style) {
    return texts.stream()
        .map(text -> "  " + style.on(TerminalText.harmless(text), capabilities))
        .toList();
  }

  /** Returns the text, ending with a line break. */
  public String text() {
    return String.join(System.lineSeparator(), lines) + System.lineSeparator();
  }
}
