package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.report.internal.table.TraceTables;
import io.orcastrike.result.RunReport;

/** The tables of the failed and the slowest among the traced iterations. */
final class TracesSection {
  private static final int MAX_ROWS = 30;

  private TracesSection() {}

  static void write(HtmlWriter html, RunReport report) {
    Table<?> failed = TraceTables.failed(report, MAX_ROWS);
    Table<?> slowest = TraceTables.slowest(report, MAX_ROWS);
    if (failed.rows().isEmpty() && slowest.rows().isEmpty()) {
      return;
    }
    html.section("traces", "Traces");
    html.note(
        "Each drone traced up to two iterations of each scenario per second."
            + (report.info().traceUrl().isEmpty() ? " --trace-url turns the ids into links." : ""));
    HtmlTable.writeTitled(html, "failed-traces-table", "Traced iterations with errors", failed);
    HtmlTable.writeTitled(html, "slowest-traces-table", "Slowest traced iterations", slowest);
    html.end();
  }
}
