package io.orcastrike.report.internal.text;

import io.orcastrike.report.internal.answer.ComparisonAnswer;

/** A comparison's tables as text. */
public record ComparisonText(ComparisonAnswer comparison) {
  private static final int MAX_TEXT = 40;
  private static final int MAX_ROWS = 100;

  public void addDetails(TextPage page) {
    TerminalCapabilities capabilities = page.capabilities();
    page.section(
        "all figures, changed or not",
        new AnswerText(capabilities).lines(comparison.figures().all(MAX_ROWS)));
    page.section(
        "setup differences",
        TextTable.layOut(
            comparison.figures().setUp(MAX_ROWS), capabilities, MAX_TEXT, row -> TextStyle.PLAIN));
    page.section("notes", page.indented(comparison.notes(), TextStyle.PLAIN));
  }
}
