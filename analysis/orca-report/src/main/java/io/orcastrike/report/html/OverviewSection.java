package io.orcastrike.report.html;

import io.orcastrike.api.Threshold;
import io.orcastrike.report.internal.answer.Breach;
import io.orcastrike.report.internal.answer.Period;
import io.orcastrike.report.internal.chart.ChartColor;
import io.orcastrike.report.internal.chart.ChartTimeline;
import io.orcastrike.report.internal.chart.ChartTimeline.Mark;
import io.orcastrike.report.internal.chart.Course;
import io.orcastrike.report.internal.chart.StaticCharts;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The picture beside the answer: the figure that decided the verdict, and the load. For a pass that
 * is the figure that came closest to its limit, and for an invalid run it is the load itself.
 */
final class OverviewSection {
  private static final int TALL = 190;
  private static final int LOW = 104;

  private OverviewSection() {}

  static void write(HtmlWriter html, RunReport report) {
    if (report.timeline().isEmpty()) {
      return;
    }
    Optional<Breach> breach = Breach.all(report).stream().findFirst();
    List<Mark> marks = ChartMarks.events(report);
    html.begin("figure", "class", "answer", "id", "overview");
    boolean isInvalid = report.verdict() == Verdict.INVALID;
    if (!isInvalid) {
      breach
          .filter(it -> it.limit().kind() != Threshold.Kind.LEDGER)
          .flatMap(Breach::period)
          .ifPresent(period -> marks.add(band(report, period)));
    }
    StaticCharts charts = new StaticCharts(new ChartTimeline(report.timeline(), marks));
    if (!isInvalid) {
      breach
          .map(it -> deciding(report, it.limit()))
          .orElseGet(() -> closest(report))
          .ifPresent(
              course ->
                  html.element("h2", course.title(), "class", "asked", "dir", "auto")
                      .add(charts.figure(course)));
    }
    boolean hasArrivals =
        report.workloads().values().stream()
            .anyMatch(each -> each.plannedArrivalRate().isPresent());
    if (hasArrivals || isInvalid) {
      String title = hasArrivals ? "load, in arrivals a second" : "load, in iterations a second";
      html.element("h2", title, "class", "asked").add(charts.arrivals(isInvalid ? TALL : LOW));
    }
    if (!hasArrivals) {
      html.element("h2", "load, in users", "class", "asked").add(charts.users(LOW));
    }
    html.end();
  }

  private static Optional<Course> deciding(RunReport report, ThresholdResult limit) {
    return Course.of(report, limit).or(() -> Course.related(report, limit.kind()));
  }

  /** Only the author's limits count, since the answer shows no default that passed. */
  private static Optional<Course> closest(RunReport report) {
    return report.thresholds().stream()
        .filter(each -> each.origin() == ThresholdResult.Origin.PLAN && each.margin().isPresent())
        .sorted(Comparator.comparingDouble(each -> each.margin().orElseThrow()))
        .flatMap(each -> Course.of(report, each).stream())
        .findFirst()
        .or(() -> Course.related(report, Threshold.Kind.LATENCY));
  }

  private static Mark band(RunReport report, Period period) {
    Duration from = period.from().or(report.rates()::warmUpEnd).orElse(Duration.ZERO);
    long to =
        period
            .until()
            .map(Duration::toSeconds)
            .orElse((long) report.timeline().getLast().toSecond());
    String text = "failed " + period.text();
    return new Mark(from.toSeconds(), to, ChartColor.RED, text, text);
  }
}
