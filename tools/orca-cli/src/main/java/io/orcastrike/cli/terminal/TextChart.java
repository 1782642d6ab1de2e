package io.orcastrike.cli.terminal;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.Preview.WorkloadPreview;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import java.util.ArrayList;
import java.util.List;

/** A curve of load over time, made of characters. */
public final class TextChart {
  /** How many points a curve needs: one for each column. */
  public static final int WIDTH = 60;

  private static final int HEIGHT = 8;
  private static final String EIGHTHS = " ▁▂▃▄▅▆▇█";

  private TextChart() {}

  public static List<String> lines(WorkloadPreview workload, TerminalCapabilities capabilities) {
    List<Double> curve = workload.curve();
    double max = curve.stream().mapToDouble(Double::doubleValue).max().orElse(0);
    List<String> lines = new ArrayList<>();
    String top = Formats.number(max);
    int margin = Math.max(top.length(), 5);
    for (int row = HEIGHT - 1; row >= 0; row--) {
      String label = row == HEIGHT - 1 ? top : "";
      lines.add(
          " ".repeat(margin - label.length())
              + label
              + capabilities.text(" │", " |")
              + row(curve, max, row, capabilities));
    }
    lines.add(
        " ".repeat(margin - 1)
            + "0"
            + capabilities.text(" └", " +")
            + capabilities.text("─", "-").repeat(curve.size()));
    String end = Formats.clock(workload.duration().toSeconds());
    lines.add(" ".repeat(margin + 2) + "00:00" + " ".repeat(curve.size() - 5 - end.length()) + end);
    return lines;
  }

  private static String row(
      List<Double> curve, double max, int row, TerminalCapabilities capabilities) {
    StringBuilder text = new StringBuilder();
    for (double value : curve) {
      double filled = max <= 0 ? 0 : value / max * HEIGHT - row;
      int eighths = (int) Math.round(Math.min(1, Math.max(0, filled)) * 8);
      text.append(capabilities.unicode() ? EIGHTHS.charAt(eighths) : eighths >= 4 ? '#' : ' ');
    }
    return text.toString().stripTrailing();
  }
}
