package io.orcastrike.report.html;

import io.orcastrike.report.internal.chart.ChartTimeline;
import io.orcastrike.report.internal.chart.ChartedLimit;
import io.orcastrike.report.internal.chart.StaticCharts;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.wording.ThresholdWords;
import java.util.Comparator;
import java.util.Optional;

/**
 * The picture beside the answer: response time and load over the run. The time is the figure that
 * is furthest over its limit, or closest to it. Without such a limit it is the p95 of all requests.
 */
final class OverviewSection {
  private OverviewSection() {}

  static void write(HtmlWriter html, RunReport report) {
    if (report.timeline().isEmpty()) {
      return;
    }
    StaticCharts charts = new StaticCharts(ChartTimeline.of(report));
    Optional<ChartedLimit> tightest =
        report.thresholds().stream()
            .filter(each -> each.boundTime().isPresent() && each.margin().isPresent())
            .flatMap(each -> ChartedLimit.of(each).stream())
            .filter(each -> hasTimes(each.select(report.measured())))
            .min(Comparator.comparingDouble(each -> each.result().margin().orElse(0)));
    html.begin("figure", "class", "answer", "id", "overview");
    if (tightest.isPresent()) {
      ChartedLimit limit = tightest.get();
      ThresholdWords words = new ThresholdWords(limit.result());
      html.element(
          "h2", "Response time and load: " + limit.result().description(), "class", "asked");
      String span = limit.result().windowStart().isPresent() ? "per window" : "for the whole run";
      html.add(charts.overviewOfTimes(report, limit, words.limit() + ", " + span));
    } else if (hasTimes(report.measured())) {
      html.element("h2", "Response time and load: p95 of all requests", "class", "asked");
      html.add(charts.overviewOfTimes(report));
    } else {
      html.element("h2", "Load", "class", "asked");
    }
    boolean hasArrivals =
        report.workloads().values().stream()
            .anyMatch(each -> each.plannedArrivalRate().isPresent());
    html.add(charts.overviewOfLoad(hasArrivals)).end();
  }

  private static boolean hasTimes(Stats stats) {
    return stats.points().stream().anyMatch(point -> !point.timesMicros().isEmpty());
  }
}
