package io.orcastrike.report.html;

import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.internal.answer.ComparisonAnswer;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.ComparisonTables;
import io.orcastrike.report.internal.table.ComparisonTables.Row;
import io.orcastrike.report.internal.table.Table;

/** The top of a comparison's page: whether the run is worse than before, and what has changed. */
final class ComparisonSection {
  private static final int MAX_ROWS = 800;

  private ComparisonSection() {}

  static void write(HtmlWriter html, ComparisonAnswer answer) {
    Comparison comparison = answer.comparison();
    html.begin("section", "id", "comparison");
    AnswerSection.write(html, "change", answer.answer());
    answer.notes().forEach(note -> html.element("p", note, "class", "quiet", "dir", "auto"));
    Table<Row> all = ComparisonTables.all(comparison, MAX_ROWS);
    if (!all.rows().isEmpty()) {
      html.begin("details").element("summary", "All figures, changed or not");
      HtmlTable.write(html, "figures-table", "All figures", all, ComparisonSection::style);
      html.end();
    }
    if (!comparison.setUp().isEmpty()) {
      html.begin("details").element("summary", "Setup differences");
      HtmlTable.write(
          html,
          "set-up-table",
          "Setup differences",
          ComparisonTables.setUp(comparison.setUp().stream().limit(MAX_ROWS).toList()));
      html.end();
    }
    html.element("h2", "The later run in detail").end();
  }

  private static String[] style(Row row) {
    String style =
        switch (row.outcome()) {
          case BETTER -> "good";
          case WORSE -> "bad";
          case NOISE, NOT_COMPARABLE -> "";
        };
    return new String[] {"class", style};
  }
}
