package io.orcastrike.report.internal.chart;

import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.Distribution;
import java.util.List;

/** A chart of latency by percentile. Each step to the right adds a nine: 90%, 99%, 99.9%. */
public final class PercentileCurve {
  /** A line of the chart. */
  public record Line(String name, ChartColor ink, boolean isDashed, Distribution times) {}

  private static final int POINTS_A_DECADE = 20;

  private PercentileCurve() {}

  public static HtmlWriter svg(List<Line> lines) {
    long max = lines.stream().mapToLong(line -> line.times().count()).max().orElse(0);
    double nines = Math.max(1, Math.min(6, Math.ceil(Math.log10((double) Math.max(10, max)))));
    double low = Double.MAX_VALUE;
    double high = 0;
    for (Line line : lines) {
      if (!line.times().isEmpty()) {
        low = Math.min(low, Math.max(1, line.times().min().orElseThrow()) / 1e3);
        high = Math.max(high, line.times().max().orElseThrow() / 1e3);
      }
    }
    SvgChart plot =
        new SvgChart(
            "Percentile curve in milliseconds, logarithmic, from 0 to nearly 100 percent",
            new Axis(0, nines, Axis.Scale.LINEAR, PercentileCurve::percent),
            Axis.latency(high == 0 ? 1 : low, high));
    lines.forEach(line -> draw(plot, line, nines));
    return plot.svg();
  }

  private static void draw(SvgChart plot, Line line, double nines) {
    // N values resolve no percentile beyond 1 in N.
    double end = Math.min(nines, Math.log10((double) Math.max(1, line.times().count())));
    int points = line.times().isEmpty() ? 0 : (int) (end * POINTS_A_DECADE) + 1;
    double[] xs = new double[points];
    double[] ys = new double[points];
    for (int i = 0; i < points; i++) {
      xs[i] = (double) i / POINTS_A_DECADE;
      double share = 1 - Math.pow(10, -xs[i]);
      ys[i] = Math.max(1, line.times().percentile(Math.max(1e-9, 100 * share)).orElse(0)) / 1e3;
    }
    plot.line(line.name(), line.ink(), line.isDashed(), xs, ys);
  }

  /** Labels a position on the axis: 0, 90, 99, 99.9 … percent. */
  static String percent(double nines) {
    int whole = (int) nines;
    if (whole != nines) {
      return "";
    }
    return switch (whole) {
      case 0 -> "0%";
      case 1 -> "90%";
      case 2 -> "99%";
      default -> "99." + "9".repeat(whole - 2) + "%";
    };
  }
}
