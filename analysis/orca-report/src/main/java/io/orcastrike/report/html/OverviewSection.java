package io.orcastrike.report.html;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.report.internal.chart.ChartTimeline;
import io.orcastrike.report.internal.chart.StaticCharts;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.ThresholdWords;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The picture beside the answer: response time and load over the run. The time is the figure that
 * is furthest over its limit, or closest to it. Without such a limit it is the p95 of all requests.
 */
final class OverviewSection {
  private OverviewSection() {}

  private record Limit(ThresholdResult result, Metric.Latency metric) {
    Stats select(Stats run) {
      Stats within = result.scenario().map(run::scenario).orElse(run);
      return metric.selector().scope() == Selector.Scope.ITERATIONS
          ? within.iterations()
          : result.step().map(within::step).orElse(within);
    }
  }

  static void write(HtmlWriter html, RunReport report) {
    if (report.timeline().isEmpty()) {
      return;
    }
    StaticCharts charts = new StaticCharts(ChartTimeline.of(report));
    Optional<Limit> tightest =
        report.thresholds().stream()
            .filter(each -> each.boundTime().isPresent() && each.margin().isPresent())
            .flatMap(OverviewSection::limit)
            .filter(each -> hasTimes(each.select(report.measured())))
            .min(Comparator.comparingDouble(each -> each.result().margin().orElse(0)));
    html.begin("figure", "class", "answer", "id", "overview");
    if (tightest.isPresent()) {
      Limit limit = tightest.get();
      ThresholdWords words = new ThresholdWords(limit.result());
      html.element(
          "h2", "Response time and load: " + limit.result().description(), "class", "asked");
      String span = limit.result().windowStart().isPresent() ? "per window" : "for the whole run";
      html.add(
          charts.overviewOfTimes(
              limit.metric().statistic().orElseThrow(),
              limit.select(report.measured()),
              limit.select(report.warmUp()),
              limit.result().bound(),
              "limit %s, %s".formatted(words.bound(), span)));
    } else if (hasTimes(report.measured())) {
      html.element("h2", "Response time and load: p95 of all requests", "class", "asked");
      html.add(
          charts.overviewOfTimes(
              new Statistic.Percentile(95), report.measured(), report.warmUp(), Double.NaN, ""));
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

  /** Returns a limit on the times of successes, which are the only ones known over time. */
  private static Stream<Limit> limit(ThresholdResult result) {
    try {
      return Threshold.parse(result.expression()).metric() instanceof Metric.Latency latency
              && !latency.includesFailures()
          ? Stream.of(new Limit(result.requests().stream().findFirst().orElse(result), latency))
          : Stream.empty();
    } catch (IllegalArgumentException e) {
      return Stream.empty(); // a default threshold, or one from a later version
    }
  }
}
