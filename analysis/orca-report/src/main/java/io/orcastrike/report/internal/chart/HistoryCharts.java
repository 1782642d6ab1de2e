package io.orcastrike.report.internal.chart;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.history.Measure;
import io.orcastrike.report.internal.history.Measure.Kind;
import io.orcastrike.report.internal.history.RunRecord;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Draws measures over runs, which are numbered from 1 and evenly spaced.
 *
 * @param runs the oldest first
 * @param marks texts by the number of a run, in ascending order
 */
public record HistoryCharts(List<RunRecord> runs, Map<Integer, String> marks) {
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("MMM d", Locale.ENGLISH).withZone(ZoneOffset.UTC);

  /**
   * Returns the chart of p50 and p95. It cuts off earlier outliers, which would flatten all other
   * runs.
   */
  public HtmlWriter latency(String title, String subject) {
    double[] values = each(Kind.P95, subject, Measure::value);
    double peak = StaticCharts.max(values);
    double latest = StaticCharts.max(new double[] {values[values.length - 1]});
    double allowed = StaticCharts.max(each(Kind.P95, subject, HistoryCharts::allowed));
    Axis y =
        Axis.upTo(
            allowed > 0
                ? Math.clamp(peak, allowed, Math.max(2 * allowed, latest))
                : Math.max(peak, 1));
    SvgChart chart = begin(title, y);
    draw(chart, "p95", ChartColor.PURPLE, Kind.P95, subject);
    draw(chart, "median", ChartColor.BLUE, Kind.P50, subject);
    if (peak > y.max()) {
      chart.legend("cut off; highest: " + Formats.threeDigits(peak), ChartColor.PURPLE);
    }
    return chart.svg();
  }

  /** Returns the chart of one measure. */
  public HtmlWriter single(String title, Kind kind, String subject, DoubleFunction<String> label) {
    double largest =
        StaticCharts.max(
            each(kind, subject, Measure::value), each(kind, subject, HistoryCharts::allowed));
    Axis y = Axis.upTo(largest > 0 ? largest : kind == Kind.ERRORS ? 0.01 : 1);
    SvgChart chart = begin(title, y.labelled(label));
    draw(chart, "", ChartColor.BLUE, kind, subject);
    return chart.svg();
  }

  private SvgChart begin(String title, Axis y) {
    double end = runs.size() * 1.04 + 0.5; // leaves room for the last tick's label
    Axis x = new Axis(0.5, end, Axis.Scale.LINEAR, this::tick);
    SvgChart chart = new SvgChart(title, x, y);
    for (int number = 1; number <= runs.size(); number++) {
      RunRecord run = runs.get(number - 1);
      double at = number;
      String text =
          "#%s %s: %s".formatted(Formats.count(number), run.result().words(), run.reason());
      shade(run).ifPresent(ink -> chart.band(ink, at - 0.5, at + 0.5, text));
    }
    double free = 0;
    for (Map.Entry<Integer, String> mark : marks.entrySet()) {
      int number = mark.getKey();
      chart.mark(ChartColor.GREY, number - 0.5, mark.getValue());
      if (number >= free) {
        chart.above(number - 0.5, "#" + Formats.count(number));
        free = number + end / 14;
      }
    }
    return chart;
  }

  private static Optional<ChartColor> shade(RunRecord run) {
    return switch (run.result()) {
      case PASSED, BETTER -> Optional.empty();
      case ACCEPTED -> Optional.of(ChartColor.GREEN);
      case WORSE, FAILED -> Optional.of(ChartColor.RED);
      case NOT_JUDGED -> Optional.of(ChartColor.GREY);
    };
  }

  private String tick(double at) {
    int number = (int) Math.round(at);
    return Math.abs(at - number) < 1e-6 && number <= runs.size()
        ? "#%s, %s".formatted(Formats.count(number), DAY.format(runs.get(number - 1).startedAt()))
        : "";
  }

  private void draw(SvgChart chart, String name, ChartColor ink, Kind kind, String subject) {
    double[] numbers = IntStream.rangeClosed(1, runs.size()).asDoubleStream().toArray();
    double[] values = each(kind, subject, Measure::value);
    chart.line(name, ink, false, numbers, values);
    // Each allowance spans the width of its run, so that even a single one is a line.
    double[] edges =
        Arrays.stream(numbers).flatMap(at -> DoubleStream.of(at - 0.5, at + 0.5)).toArray();
    double[] allowances =
        Arrays.stream(each(kind, subject, HistoryCharts::allowed))
            .flatMap(allowed -> DoubleStream.of(allowed, allowed))
            .toArray();
    chart.line("", ink, true, edges, allowances);
    if (Double.isFinite(values[values.length - 1])) {
      chart.dot(ink, runs.size(), values[values.length - 1]);
    }
  }

  /** Returns a number for each run; NaN if it lacks the measure. */
  private double[] each(Kind kind, String subject, ToDoubleFunction<Measure> number) {
    return runs.stream()
        .mapToDouble(
            run -> run.measure(kind, subject).map(number::applyAsDouble).orElse(Double.NaN))
        .toArray();
  }

  private static double allowed(Measure measure) {
    return measure.allowed().orElse(Double.NaN);
  }
}
