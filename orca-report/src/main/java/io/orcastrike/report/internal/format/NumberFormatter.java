package io.orcastrike.report.internal.format;

import java.time.Duration;
import java.util.Locale;

/** Formats numbers for display, the same way as scripts/figures.js. */
public final class NumberFormatter {
  private NumberFormatter() {}

  /** Returns microseconds as milliseconds with three digits, without the unit. */
  public static String millis(double micros) {
    return threeDigits(micros / 1e3);
  }

  public static String millis(long micros) {
    return millis((double) micros);
  }

  public static String threeDigits(double value) {
    double size = Math.abs(value);
    if (Double.isNaN(value) || Double.isInfinite(value)) {
      return "–";
    }
    if (size == 0) {
      return "0";
    }
    if (size >= 99.95) {
      return count(Math.round(value));
    }
    return String.format(
        Locale.ROOT, size >= 9.995 ? "%.1f" : size >= 0.01 ? "%.2f" : "%.1g", value);
  }

  /** Returns a whole number with a comma between thousands. */
  public static String count(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }

  /** Returns a rate, without the unit. */
  public static String rate(double perSecond) {
    return perSecond == Math.rint(perSecond)
        ? count(Math.round(perSecond))
        : threeDigits(perSecond);
  }

  /** Returns a share, 0 to 1, in percent. */
  public static String percent(double share) {
    return percentNumber(share) + "%";
  }

  /** Returns a share, 0 to 1, in percent, without the unit. */
  public static String percentNumber(double share) {
    double percent = share * 100;
    if (percent == 0) {
      return "0";
    }
    return Math.abs(percent) >= 9.95
        ? count(Math.round(percent))
        : String.format(Locale.ROOT, "%.2f", percent);
  }

  /** Returns a time as minutes and seconds, with hours where there are any. */
  public static String clock(Duration time) {
    return clock(time.toSeconds());
  }

  public static String clock(long seconds) {
    return seconds < 3600
        ? String.format(Locale.ROOT, "%02d:%02d", seconds / 60, seconds % 60)
        : String.format(
            Locale.ROOT, "%s:%02d:%02d", seconds / 3600, seconds / 60 % 60, seconds % 60);
  }

  /** Returns a count with its noun, in singular or plural. */
  public static String plural(long count, String one) {
    return count(count) + " " + one + (count == 1 ? "" : "s");
  }
}
