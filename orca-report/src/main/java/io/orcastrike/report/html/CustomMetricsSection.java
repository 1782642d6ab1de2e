package io.orcastrike.report.html;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.RunReport;

/** The section for the test's checks and custom metrics. */
final class CustomMetricsSection {
  private static final int MAX_ROWS = 200;

  private CustomMetricsSection() {}

  static void write(HtmlWriter html, RunReport report) {
    if (!report.checks().isEmpty()) {
      html.begin("section", "id", "checks").element("h2", "Checks");
      checks(html, report);
      html.end();
    }
    if (!report.counters().isEmpty() || !report.distributions().isEmpty()) {
      html.begin("section", "id", "own").element("h2", "Custom metrics");
      own(html, report);
      html.end();
    }
  }

  private static void checks(HtmlWriter html, RunReport report) {
    HtmlTable table =
        HtmlTable.begin(
            html,
            "checks-table",
            "Checks",
            HtmlTable.Column.text("scenario"),
            HtmlTable.Column.text("check"),
            HtmlTable.Column.number("passed"),
            HtmlTable.Column.number("failed"),
            HtmlTable.Column.number("failed %"));
    for (CheckResult check : report.checks().stream().limit(MAX_ROWS).toList()) {
      double all = Math.max(1, check.passed() + check.failed());
      table.row().cell(check.scenario()).cell(check.name());
      table.count(check.passed());
      table.count(check.failed());
      table.errorRate(check.failed() / all);
      table.endRow();
    }
    table.end();
  }

  private static void own(HtmlWriter html, RunReport report) {
    HtmlTable table =
        HtmlTable.begin(
            html,
            "own-table",
            "Custom counters and distributions",
            HtmlTable.Column.text("name"),
            HtmlTable.Column.number("count"),
            HtmlTable.Column.number("p50"),
            HtmlTable.Column.number("p95"),
            HtmlTable.Column.number("p99"),
            HtmlTable.Column.number("max"));
    report.counters().entrySet().stream()
        .limit(MAX_ROWS)
        .forEach(
            counter -> {
              table.row().cell(counter.getKey());
              table.count(counter.getValue());
              table.cell("").cell("").cell("").cell("").endRow();
            });
    report.distributions().entrySet().stream()
        .limit(MAX_ROWS)
        .forEach(
            own -> {
              Distribution values = own.getValue();
              table.row().cell(own.getKey());
              table.count(values.count());
              for (double percent : new double[] {50, 95, 99, 100}) {
                table.count(values.percentile(percent));
              }
              table.endRow();
            });
    table.end();
  }
}
