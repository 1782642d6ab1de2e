package io.orcastrike.report.html;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.StepRow;
import io.orcastrike.report.internal.table.StepTable;
import io.orcastrike.report.internal.table.Table;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;

/** The table of scenarios and their steps. */
final class StepsSection {
  private static final int MAX_ROWS = 500;

  private StepsSection() {}

  /** Writes the tables, with notes on their counts. */
  static void write(HtmlWriter html, List<StepRow> rows, List<String> notes) {
    html.section("steps", "Scenarios and steps");
    html.element(
        "p",
        "Whole run, to three significant digits. A scenario's row is the sum of its requests. Times"
            + " cover successes, without pauses and warm-up; ok/s counts successes during the"
            + " load.",
        "id",
        "covered",
        "class",
        "quiet");
    IdentityHashMap<StepRow, Integer> indexes = new IdentityHashMap<>();
    rows.forEach(row -> indexes.put(row, indexes.size()));
    Function<StepRow, String[]> attributes =
        row ->
            new String[] {
              "data-row", String.valueOf(indexes.get(row)), "class", row.depth() == 0 ? "whole" : ""
            };
    Table<StepRow> steps = StepTable.steps(rows, MAX_ROWS);
    HtmlTable.write(html, "steps-table", "Latency by scenario and step", steps, attributes);
    notes.forEach(note -> html.element("p", note, "class", "quiet"));
    Table<StepRow> phases = StepTable.phases(rows, MAX_ROWS);
    if (!phases.rows().isEmpty()) {
      html.begin("details", "id", "phases");
      html.element("summary", "Phases of the steps, such as connect and first byte");
      HtmlTable.write(html, "phases-table", "Latency by phase", phases, attributes);
      html.end();
    }
    Table<StepRow> responses = StepTable.responses(rows, MAX_ROWS);
    if (!responses.rows().isEmpty()) {
      boolean isNotable = !StepTable.notableStatuses(rows, 1).rows().isEmpty();
      html.begin("details", "id", "statuses", "open", isNotable ? "open" : "");
      html.element("summary", "Statuses and sizes of the bodies, for the whole run");
      HtmlTable.write(html, "statuses-table", "Statuses and bytes by request", responses);
      html.end();
    }
    html.end();
  }
}
