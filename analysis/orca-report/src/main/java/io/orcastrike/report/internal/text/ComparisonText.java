package io.orcastrike.report.internal.text;

import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.internal.answer.Answer;
import io.orcastrike.report.internal.answer.ComparisonAnswer;
import io.orcastrike.report.internal.table.ComparisonTables;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.RunReport;
import java.util.List;

/** A comparison of two runs as text. */
public record ComparisonText(RunReport before, RunReport after, Comparison comparison)
    implements Summary {
  private static final int MAX_TEXT = 40;

  @Override
  public Answer answer() {
    return new ComparisonAnswer(before, after, comparison).answer();
  }

  @Override
  public void addDetails(TextPage page) {
    page.section("setup differences", lines(ComparisonTables.setUp(comparison.setUp()), page));
    page.section(
        "notes",
        page.indented(new ComparisonAnswer(before, after, comparison).notes(), TextStyle.PLAIN));
  }

  private static List<String> lines(Table<?> table, TextPage page) {
    return TextTable.layOut(table, page.capabilities(), MAX_TEXT, row -> TextStyle.PLAIN);
  }
}
