package io.orcastrike.report.internal.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.CheckCount;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.result.RunReport;

/** The section for the test's checks and custom metrics. */
final class CustomMetricsSection {
  private static final int MAX_ROWS = 200;

  private CustomMetricsSection() {}

  static void writeChecks(HtmlWriter html, RunReport report) {
    if (!report.checks().isEmpty()) {
      html.section("checks", "Checks");
      HtmlTable.write(
          html,
          "checks-table",
          "Checks",
          RunTables.checks(CheckCount.of(report), MAX_ROWS, "more"));
      long excused = CheckCount.excused(report).stream().mapToLong(CheckCount::failed).sum();
      if (excused > 0) {
        html.note(
            "Not counted: %s in excused periods.".formatted(Formats.plural(excused, "failure")));
      }
      html.end();
    }
  }

  static void write(HtmlWriter html, RunReport report) {
    var metrics = RunTables.customMetrics(report, 2 * MAX_ROWS);
    if (!metrics.rows().isEmpty()) {
      html.section("own", "Custom metrics");
      HtmlTable.write(html, "own-table", "Custom counters, distributions and shares", metrics);
      html.end();
    }
  }
}
