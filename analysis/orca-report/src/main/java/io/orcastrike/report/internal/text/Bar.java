package io.orcastrike.report.internal.text;

import java.util.List;

/** Small pictures made of characters. */
public final class Bar {
  private static final String EIGHTHS = " ▏▎▍▌▋▊▉";
  private static final String LEVELS = "▁▂▃▄▅▆▇█";
  private static final String ASCII_LEVELS = "_.-=+*%#";

  private Bar() {}

  /** Returns a bar that is filled to a share, 0 to 1. */
  public static String progress(double share, int width, TerminalCapabilities capabilities) {
    double filled = Math.min(1, Math.max(0, share)) * width;
    int whole = (int) filled;
    if (!capabilities.unicode()) {
      return "#".repeat(whole) + "-".repeat(width - whole);
    }
    int eighths = (int) ((filled - whole) * 8);
    boolean partial = eighths > 0;
    return "█".repeat(whole)
        + (partial ? EIGHTHS.substring(eighths, eighths + 1) : "")
        + "╌".repeat(width - whole - (partial ? 1 : 0));
  }

  /** Returns values as columns of at most eight levels, from zero to the largest. */
  public static String sparkline(List<Double> values, TerminalCapabilities capabilities) {
    double max = values.stream().mapToDouble(Double::doubleValue).max().orElse(0);
    String levels = capabilities.text(LEVELS, ASCII_LEVELS);
    StringBuilder line = new StringBuilder();
    for (double value : values) {
      int level = max <= 0 ? 0 : (int) Math.round(value / max * (levels.length() - 1));
      line.append(levels.charAt(Math.max(0, level)));
    }
    return line.toString();
  }
}
