package io.orcastrike.report.internal.html;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.chart.Chart;
import io.orcastrike.report.internal.chart.ChartColor;
import io.orcastrike.report.internal.chart.ChartTimeline;
import io.orcastrike.report.internal.chart.HeatMap;
import io.orcastrike.report.internal.chart.PercentileCurve;
import io.orcastrike.report.internal.chart.StaticCharts;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.RunTables;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The charts section. Scripts draw the charts, with SVG as the fallback. */
final class ChartsSection {
  private final HtmlWriter html;

  private ChartsSection(HtmlWriter html) {
    this.html = html;
  }

  static void write(HtmlWriter html, RunReport report, @Nullable OtherRun earlier) {
    new ChartsSection(html).write(report, earlier);
  }

  private void write(RunReport report, @Nullable OtherRun earlier) {
    if (report.timeline().isEmpty()) {
      return;
    }
    html.section("charts", "Over time");
    ChartTimeline timeline = ChartMarks.timeline(report);
    StaticCharts charts = new StaticCharts(timeline);
    HeatMap map = HeatMap.of(timeline.moments());
    toolbar(timeline.from(), timeline.to());
    html.begin("div", "class", "charts");
    figure(Chart.REQUESTS, Chart.REQUESTS.text(), charts.requests());
    if (timeline.hasErrors()) {
      figure(Chart.ERRORS, Chart.ERRORS.text(), charts.errors());
    }

    if (!map.isEmpty()) {
      figure(Chart.LATENCY, Chart.LATENCY.text(), charts.latency());
      figure(Chart.HEAT, Chart.HEAT.text(), charts.heat(map));
      figure(Chart.CURVE, Chart.CURVE.text(), curve(report, earlier));
      figure(Chart.THROUGHPUT, Chart.THROUGHPUT.text(), charts.throughput());
    }
    figure(Chart.USERS, Chart.USERS.text(), charts.users());
    figure(Chart.LOAD, Chart.LOAD.text() + " " + counts(report.iterationTotals()), charts.load());
    html.end();
    marks(timeline.marks());
    html.end();
  }

  private static String counts(IterationTotals totals) {
    List<String> counts = new ArrayList<>(RunTables.unfinished(totals));
    counts.addFirst("failed " + Formats.count(totals.failed()));
    counts.addFirst("started " + Formats.count(totals.started()));
    return "Including any warm-up: %s.".formatted(String.join(", ", counts));
  }

  /** Writes placeholders for the charts that scripts draw during the run. */
  static void writePlaces(HtmlWriter html) {
    ChartsSection places = new ChartsSection(html);
    html.section("charts", "Over time");
    places.toolbar(0, 1);
    html.begin("div", "class", "charts");
    for (Chart chart : Chart.values()) {
      places.figure(chart, chart.text(), new HtmlWriter());
    }
    html.end();
    TargetSection.writePlace(html);
    html.end();
  }

  private static HtmlWriter curve(RunReport report, @Nullable OtherRun earlier) {
    List<PercentileCurve.Line> lines = new ArrayList<>();
    lines.add(
        new PercentileCurve.Line(
            "this run", ChartColor.RED, false, report.measured().timesMicros()));
    if (earlier != null) {
      lines.add(
          new PercentileCurve.Line(
              earlier.label(), ChartColor.GREY, true, earlier.report().measured().timesMicros()));
    }
    return PercentileCurve.svg(lines);
  }

  private void figure(Chart chart, String text, HtmlWriter drawn) {
    html.begin("figure", "data-chart", chart.word(), "id", "chart-" + chart.word());
    html.begin("figcaption").element("h3", chart.title());
    html.note(text).end();
    html.begin("div", "class", "drawn").add(drawn).end();
    html.end();
  }

  /** Writes the toolbar, which is hidden until the scripts show it. */
  private void toolbar(int from, int to) {
    html.begin("div", "id", "zoom", "class", "toolbar scripted", "hidden", "hidden");
    html.element("span", "", "id", "range", "aria-live", "polite");
    second("from", from);
    second("to", to);
    html.element("button", "Whole run", "type", "button", "id", "whole");
    html.begin("label").text("show ").element("select", "", "id", "filter").end();
    html.element("span", "Drag over a chart to zoom; Esc shows the whole run.", "class", "quiet");
    html.end();
  }

  private void second(String name, int value) {
    html.begin("label").text(name + " ");
    html.single(
        "input", "type", "text", "id", name, "autocomplete", "off", "value", Formats.clock(value));
    html.end();
  }

  private void marks(List<ChartTimeline.Mark> marks) {
    if (marks.isEmpty()) {
      return;
    }
    html.begin("details", "id", "marks");
    html.element("summary", "Chart markers: " + Formats.plural(marks.size(), "event"));
    html.begin("ul");
    for (ChartTimeline.Mark mark : marks.subList(0, Math.min(200, marks.size()))) {
      String end = mark.isPeriod() ? "–" + Formats.clock(mark.toSecond()) : "";
      html.begin("li", "dir", "auto").element("strong", Formats.clock(mark.second()) + end);
      html.text(" " + mark.text()).end();
    }
    html.end().end();
  }
}
