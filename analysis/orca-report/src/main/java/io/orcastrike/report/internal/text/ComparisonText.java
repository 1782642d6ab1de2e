package io.orcastrike.report.internal.text;

import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.internal.table.Answer.Part;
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
    SummaryHead.addHeadline(
        answer.outcome(), TextStyle.of(answer.style()), answer.headline(), page);
    answer.parts().forEach(part -> SummaryHead.add(part, page));
    page.add(List.of(""));
    page.add(lines(ComparisonTables.deciding(comparison), page));
    for (Part part : answer.conclusions()) {
      page.add(List.of(""));
      SummaryHead.add(part, page);
    }
  }

  @Override
  public void addDetails(TextPage page, List<String> warnings) {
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
