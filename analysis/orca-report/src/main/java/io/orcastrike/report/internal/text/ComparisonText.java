package io.orcastrike.report.internal.text;

import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.internal.table.ComparisonAnswer;
import io.orcastrike.report.internal.table.ComparisonTables;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.RunReport;
import java.util.List;

/** A comparison of two runs as text. */
public record ComparisonText(RunReport before, RunReport after, Comparison comparison)
    implements Summary {
  private static final int MAX_TEXT = 40;

  @Override
  public void addOutcome(TextPage page) {
    ComparisonAnswer answer = new ComparisonAnswer(before, after, comparison);
    String headline = answer.headline(page.capabilities().text("→", "->"));
    page.add(List.of(TextStyle.of(answer.style()).on(headline, page.capabilities())));
    answer.parts().forEach(part -> SummaryHead.add(part, page));
  }

  @Override
  public void addDetails(TextPage page, List<String> warnings) {
    page.paragraph(lines(ComparisonTables.otherChanges(comparison), page));
    page.section("setup differences", lines(ComparisonTables.setUp(comparison.setUp()), page));
    page.title("notes");
    page.add(
        page.indented(new ComparisonAnswer(before, after, comparison).notes(), TextStyle.PLAIN));
    page.section("warnings", page.indented(warnings, TextStyle.DOUBTFUL));
  }

  private static List<String> lines(Table<?> table, TextPage page) {
    return TextTable.layOut(table, page.capabilities(), MAX_TEXT, row -> TextStyle.PLAIN);
  }
}
