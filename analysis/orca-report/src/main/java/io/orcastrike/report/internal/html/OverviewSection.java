package io.orcastrike.report.internal.html;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.chart.ChartColor;
import io.orcastrike.report.internal.chart.ChartTimeline;
import io.orcastrike.report.internal.chart.ChartTimeline.Mark;
import io.orcastrike.report.internal.chart.FigureOverTime;
import io.orcastrike.report.internal.chart.StaticCharts;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.Breach;
import io.orcastrike.result.internal.wording.Breaches;
import io.orcastrike.result.internal.wording.Period;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The picture beside the answer: the figure that decided the verdict, and the load. For a pass that
 * is the figure that came closest to its limit or that shows a disruption, and for an invalid run
 * it is the load itself.
 */
final class OverviewSection {

  private OverviewSection() {}

  static void write(HtmlWriter html, RunReport report) {
    if (report.timeline().isEmpty()) {
      return;
    }
    boolean isInvalid = report.verdict() == Verdict.INVALID;
    Optional<Breach> breach = isInvalid ? Optional.empty() : new Breaches(report).worst();
    List<Mark> marks = ChartMarks.events(report);
    breach
        .filter(it -> it.result().kind() != Threshold.Kind.LEDGER) // its writes have marks
        .flatMap(Breach::period)
        .ifPresent(period -> marks.addAll(marks(report, period)));
    if (breach.isEmpty() && !isInvalid) {
      for (Fault.Stall stall : report.faults(Fault.Stall.class)) {
        long from = stall.since().toSeconds();
        marks.add(
            new Mark(
                from,
                from + stall.length().toSeconds(),
                ChartColor.ORANGE,
                "no answers",
                "no answers"));
      }
    }
    StaticCharts charts = new StaticCharts(new ChartTimeline(report.timeline(), marks));
    Optional<FigureOverTime> drawn =
        isInvalid
            ? Optional.empty()
            : breach.map(it -> deciding(report, it.result())).orElseGet(() -> closest(report));

    html.begin("figure", "class", "answer", "id", "overview");
    drawn.ifPresent(it -> chart(html, it.title(), charts.figure(it)));
    boolean hasArrivals =
        report.workloads().values().stream()
            .anyMatch(each -> each.plannedArrivalRate().isPresent());
    if (hasArrivals || isInvalid) {
      boolean hasOnlyArrivals = hasArrivals && report.info().peak().users() == 0;
      TimeUnit unit = report.info().peak().arrivals().unit();
      String title =
          "load, in %s%s".formatted(hasOnlyArrivals ? "arrivals" : "iterations", Formats.per(unit));
      chart(html, title, charts.smallArrivals(drawn.isEmpty(), unit));
    }
    if (!hasArrivals) {
      chart(html, "load, in users", charts.smallUsers(drawn.isEmpty() && !isInvalid));
    }
    html.end();
  }

  private static void chart(HtmlWriter html, String title, HtmlWriter chart) {
    html.element("h2", title, "class", "asked", "dir", "auto").add(chart);
  }

  private static Optional<FigureOverTime> deciding(RunReport report, ThresholdResult limit) {
    return FigureOverTime.of(report, limit).or(() -> FigureOverTime.related(report, limit.kind()));
  }

  /** Only the author's thresholds count, since the answer shows no default that passed. */
  private static Optional<FigureOverTime> closest(RunReport report) {
    if (report.disruptions().stream().anyMatch(DisruptionResult::hasBegun)) {
      return FigureOverTime.related(report, Threshold.Kind.RECOVERY);
    }
    return report.thresholds().stream()
        .filter(each -> each.origin() == ThresholdResult.Origin.PLAN && each.margin().isPresent())
        .sorted(Comparator.comparingDouble(each -> each.margin().orElseThrow()))
        .flatMap(each -> FigureOverTime.of(report, each).stream())
        .findFirst()
        .or(() -> FigureOverTime.related(report, Threshold.Kind.LATENCY));
  }

  /** Bursts get a line each, since a band would also cover the calm time between them. */
  private static List<Mark> marks(RunReport report, Period period) {
    String text = "failed " + period.text();
    if (!period.bursts().isEmpty()) {
      return period.bursts().stream()
          .map(at -> new Mark(at.toSeconds(), ChartColor.RED, text, text))
          .toList();
    }
    Duration from = period.from().orElse(Period.loadStart(report));
    long to =
        period
            .until()
            .map(Duration::toSeconds)
            .orElse((long) report.timeline().getLast().toSecond());
    return List.of(new Mark(from.toSeconds(), to, ChartColor.RED, text, text));
  }
}
