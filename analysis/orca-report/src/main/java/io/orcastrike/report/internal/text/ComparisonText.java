package io.orcastrike.report.internal.text;

import io.orcastrike.report.internal.answer.ComparisonAnswer;

/** A comparison's tables as text. */
public record ComparisonText(ComparisonAnswer comparison) {
  private static final int MAX_TEXT = 40;
  private static final int MAX_ROWS = 100;

  public void addDetails(TextPage page) {
    AnswerText text = new AnswerText(page.capabilities());
    comparison
        .figures()
        .typical()
        .table(MAX_ROWS)
        .ifPresent(
            table -> page.section("typical times, against the old build", text.lines(table)));
    page.section("all figures, changed or not", text.lines(comparison.figures().all(MAX_ROWS)));
    page.section("setup differences", page.table(comparison.figures().setUp(MAX_ROWS), MAX_TEXT));
    page.texts("notes", comparison.notes());
  }
}
