package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.chart.Chart;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.SlowIterationTable;
import io.orcastrike.result.RunReport;

/** The table of the slowest iterations. */
final class SlowestSection {
  private static final int MAX_ROWS = 50;

  private SlowestSection() {}

  static void write(HtmlWriter html, RunReport report) {
    if (report.slowest().isEmpty()) {
      return;
    }
    html.section("slowest", "Slowest iterations");
    html.note(Chart.LOAD.text());
    HtmlTable.write(
        html,
        "slowest-table",
        "The slowest iterations of each scenario",
        SlowIterationTable.of(report, id -> RerunSection.command(report.info(), id), MAX_ROWS));
    html.end();
  }
}
