package io.orcastrike.report.html;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.StepSummary;
import io.orcastrike.report.internal.table.StepTable;
import io.orcastrike.report.internal.table.Table;
import java.util.List;

/** The table of scenarios and their steps. */
final class StepsSection {
  private static final int MAX_ROWS = 500;

  private StepsSection() {}

  /** Writes the table. */
  static void write(HtmlWriter html, List<StepSummary> rows) {
    html.section("steps", "Scenarios and steps");
    html.element(
        "p",
        "Whole run, to three significant digits. Times cover successful calls and exclude pauses"
            + " and warm-up. Rates count successes; a step reached only after the load has none.",
        "id",
        "covered",
        "class",
        "quiet");
    Table<StepTable.Row> steps = StepTable.steps(rows, MAX_ROWS);
    HtmlTable.write(
        html, "steps-table", "Latency by scenario and step", steps, StepsSection::attributes);
    Table<StepTable.Row> phases = StepTable.phases(rows, MAX_ROWS);
    if (!phases.rows().isEmpty()) {
      html.begin("details", "id", "phases");
      html.element("summary", "Phases of the steps, such as connect and first byte");
      HtmlTable.write(html, "phases-table", "Latency by phase", phases, StepsSection::attributes);
      html.end();
    }
    html.end();
  }

  private static String[] attributes(StepTable.Row row) {
    return new String[] {
      "data-row",
      Integer.toString(row.index()),
      "data-time",
      row.time().name(),
      "class",
      row.summary().depth() == 0 ? "whole" : ""
    };
  }
}
