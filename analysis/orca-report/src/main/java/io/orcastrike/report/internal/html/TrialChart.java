package io.orcastrike.report.internal.html;

import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.internal.answer.TrialFigures;
import io.orcastrike.report.internal.capacity.CapacitySearchResult;
import io.orcastrike.report.internal.capacity.DecidingRuns;
import io.orcastrike.report.internal.chart.Axis;
import io.orcastrike.report.internal.chart.ChartColor;
import io.orcastrike.report.internal.chart.SvgChart;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.format.LoadScale;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.wording.ThresholdLabels;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The judged figure of a search by load, with its limit and the plan's load.
 *
 * @param points sorted by load
 */
record TrialChart(LoadScale scale, ThresholdResult limit, List<Point> points) {
  record Point(double load, double value, String figure, boolean passed) {}

  /** Returns the chart, unless the deciding threshold has no figure. */
  static Optional<TrialChart> of(CapacitySearchResult search, DecidingRuns runs) {
    LoadScale scale = new LoadScale(search.planned());
    TrialFigures figures = new TrialFigures(search.capacity(), runs);
    List<Point> points = new ArrayList<>();
    for (Trial trial : search.capacity().trials()) {
      figures
          .decidingIn(trial)
          .map(ThresholdResults::worst)
          .filter(it -> it.observed().isPresent())
          .map(
              it ->
                  new Point(
                      scale.inUnit(trial.load()),
                      it.observed().getAsDouble(),
                      new ThresholdLabels(it).figure(),
                      trial.outcome() == Outcome.PASSED))
          .ifPresent(points::add);
    }
    if (points.isEmpty()) {
      return Optional.empty();
    }
    points.sort(Comparator.comparingDouble(Point::load).thenComparingDouble(Point::value));
    return figures.deciding().map(limit -> new TrialChart(scale, limit, points));
  }

  /** A threshold on each request can have another worst request at each load. */
  String title() {
    List<String> figures = points.stream().map(Point::figure).distinct().toList();
    return "%s%s, by %s"
        .formatted(
            figures.size() == 1
                ? figures.getFirst()
                : "the worst " + new ThresholdLabels(limit).figure(),
            isTime() ? " in ms" : "",
            scale.unit());
  }

  private boolean isTime() {
    return limit.boundTime().isPresent();
  }

  HtmlWriter svg() {
    double planned = scale.inUnit(scale.amount());
    double[] loads = points.stream().mapToDouble(Point::load).toArray();
    double[] values = points.stream().mapToDouble(Point::value).toArray();
    double bound = limit.bound();
    double min = Arrays.stream(values).reduce(bound, Math::min);
    double max = Arrays.stream(values).reduce(bound, Math::max);
    Axis x = Axis.upTo(1.05 * Math.max(planned, points.getLast().load));
    ThresholdLabels words = new ThresholdLabels(limit);
    Axis y = isTime() ? Axis.latency(min, max) : Axis.upTo(max).labelled(words::value);
    SvgChart chart =
        new SvgChart(title(), x, y, SvgChart.NARROW, 280)
            .line(
                words.limit(),
                ChartColor.RED,
                true,
                new double[] {0, x.max()},
                new double[] {bound, bound})
            .line(
                "plan: " + scale.sample(),
                ChartColor.GREY,
                true,
                new double[] {planned, planned},
                new double[] {y.min(), y.max()})
            .line("", ChartColor.BLUE, false, loads, values);
    points.forEach(
        point ->
            chart.dot(point.passed ? ChartColor.GREEN : ChartColor.RED, point.load, point.value));
    return chart.svg();
  }
}
