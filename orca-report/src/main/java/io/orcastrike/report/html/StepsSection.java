package io.orcastrike.report.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.StepSummary;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Rates;
import java.util.List;
import java.util.stream.IntStream;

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
    List<Integer> steps = numbers(rows, false, MAX_ROWS);
    List<Integer> phases = numbers(rows, true, MAX_ROWS - steps.size());
    write(table(html, "steps-table", "Latency by scenario and step"), rows, steps, rates);
    if (!phases.isEmpty()) {
      html.begin("details", "id", "phases");
      html.element("summary", "Phases of the steps, such as connect and first byte");
      write(table(html, "phases-table", "Latency by phase"), rows, phases, rates);
      html.end();
    }
    if (rows.size() > MAX_ROWS) {
      html.element("p", "%s more in result.json.".formatted(rows.size() - MAX_ROWS));
    }
    html.end();
  }

  private static List<Integer> numbers(List<StepSummary> rows, boolean isPhase, int max) {
    return IntStream.range(0, rows.size())
        .filter(i -> rows.get(i).isPhase() == isPhase)
        .limit(max)
        .boxed()
        .toList();
  }

  private static HtmlTable table(HtmlWriter html, String id, String caption) {
    return HtmlTable.begin(
        html,
        id,
        caption,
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
  }

  private static void write(
      HtmlTable table, List<StepSummary> rows, List<Integer> numbers, Rates rates) {
    for (int i : numbers) {
      StepSummary row = rows.get(i);
      if (row.isIteration()) {
        write(table, row, i, "response", rates);
      }
      write(table, row, i, row.isWaiting() ? "waiting" : "service", rates);
    }
    table.end();
  }

  private static void write(
      HtmlTable table, StepSummary row, int number, String kind, Rates rates) {
    Distribution times = kind.equals("response") ? row.response() : row.service();
    table.row("data-row", Integer.toString(number), "class", row.isIteration() ? "whole" : "");
    table.cell(row.scenario()).cell(row.step()).cell(kind);
    table.count(row.count());
    double rate = rates.perSecond(row.workload(), row.count());
    table.number(Formats.threeDigits(rate), rate);
    table.errorRate(row.errorRate());
    for (double percent : PERCENTS) {
      double millis = times.isEmpty() ? Double.NaN : times.percentile(percent) / 1e3;
      table.number(Formats.threeDigits(millis), millis);
    }
    table.endRow();
  }
}
