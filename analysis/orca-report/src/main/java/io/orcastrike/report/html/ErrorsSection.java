package io.orcastrike.report.html;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.ErrorTable;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.SeriesStats;
import java.util.List;

/** The table of errors. */
final class ErrorsSection {
  private static final int MAX_GROUPS = 100;

  private ErrorsSection() {}

  /**
   * Writes the table.
   *
   * @param run the series of the run
   */
  static void write(HtmlWriter html, List<ErrorGroup> errors, List<SeriesStats> run, RunInfo info) {
    html.section("errors", "Errors");
    if (errors.isEmpty()) {
      html.element("p", "None.", "class", "quiet").end();
      return;
    }
    HtmlTable.write(
        html,
        "errors-table",
        "Errors by type, status and line",
        ErrorTable.full(errors, run, id -> RerunSection.command(info, id), MAX_GROUPS),
        group ->
            new String[] {
              "data-first",
              Long.toString(group.firstSecond()),
              "data-last",
              Long.toString(group.lastSecond())
            });
    html.end();
  }
}
