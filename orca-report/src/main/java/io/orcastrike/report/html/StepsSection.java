package io.orcastrike.report.html;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.NumberFormatter;
import io.orcastrike.report.internal.format.StepSummary;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Rates;
import java.util.List;

/** The table of scenarios and their steps. */
final class StepsSection {
  private static final int MAX_ROWS = 500;
  private static final double[] PERCENTS = {50, 90, 95, 99, 99.9, 100};

  private StepsSection() {}

  /** Writes the table. */
  static void write(HtmlWriter html, List<StepSummary> rows, Rates rates) {
    html.begin("section", "id", "steps").element("h2", "Scenarios and steps");
    html.element(
        "p",
        "Whole run, to three significant digits. Times cover successful calls and exclude pauses"
            + " and warm-up.",
        "id",
        "covered",
        "class",
        "quiet");
    HtmlTable table =
        HtmlTable.begin(
            html,
            "steps-table",
            "Latency by scenario and step",
            HtmlTable.Column.text("scenario"),
            HtmlTable.Column.text("step"),
            HtmlTable.Column.text("time"),
            HtmlTable.Column.number("count"),
            HtmlTable.Column.number("per s"),
            HtmlTable.Column.number("errors %"),
            HtmlTable.Column.number("p50 ms"),
            HtmlTable.Column.number("p90 ms"),
            HtmlTable.Column.number("p95 ms"),
            HtmlTable.Column.number("p99 ms"),
            HtmlTable.Column.number("p99.9 ms"),
            HtmlTable.Column.number("max ms"));

    for (int i = 0; i < Math.min(MAX_ROWS, rows.size()); i++) {
      StepSummary row = rows.get(i);
      if (row.isIteration()) {
        write(table, row, i, "response", rates);
      }
      write(table, row, i, row.isWaiting() ? "waiting" : "service", rates);
    }
    table.end();
    if (rows.size() > MAX_ROWS) {
      html.element("p", "%s more in result.json.".formatted(rows.size() - MAX_ROWS));
    }
    html.end();
  }

  private static void write(
      HtmlTable table, StepSummary row, int number, String kind, Rates rates) {
    Distribution times = kind.equals("response") ? row.response() : row.service();
    table.row("data-row", Integer.toString(number), "class", row.isIteration() ? "whole" : "");
    table.cell(row.scenario()).cell(row.step()).cell(kind);
    table.count(row.count());
    double rate = rates.perSecond(row.workload(), row.count());
    table.number(NumberFormatter.threeDigits(rate), rate);
    double errors = row.count() == 0 ? 0 : (double) row.failed() / row.count();
    table.share(errors);
    for (double percent : PERCENTS) {
      double millis = times.isEmpty() ? Double.NaN : times.percentile(percent) / 1e3;
      table.number(NumberFormatter.threeDigits(millis), millis);
    }
    table.endRow();
  }
}
