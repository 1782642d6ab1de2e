package io.orcastrike.report.internal.chart;

import io.orcastrike.api.internal.Formats;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;

/**
 * An axis of a chart.
 *
 * @param min the value at its beginning
 * @param max the value at its end
 * @param scale how values are placed, and which of them get a tick
 * @param label formats a value
 */
public record Axis(double min, double max, Scale scale, DoubleFunction<String> label) {
  private static final int MAX_TICKS = 7;

  enum Scale {
    LINEAR,
    /** Linear in seconds, with ticks at round times of the clock. */
    TIME,
    /** Equal distances are equal ratios. */
    LOGARITHMIC
  }

  /** Returns an axis for the elapsed time of a run. */
  static Axis time(double from, double to) {
    return new Axis(
        from, Math.max(from + 1, to), Scale.TIME, second -> Formats.clock((long) second));
  }

  /** Returns an axis from 0 to a little more than the largest value. */
  public static Axis upTo(double largest) {
    double step = step(Math.max(largest, 1e-9) / 4);
    return new Axis(0, Math.ceil(Math.max(largest, step) / step) * step, Scale.LINEAR, Axis::plain);
  }

  /** Returns a latency axis that covers the given range, in milliseconds. */
  public static Axis latency(double smallest, double largest) {
    double low = smallest > 0 ? smallest : 0.1;
    double high = Math.max(largest, low * 2);
    return new Axis(round(low, false), round(high, true), Scale.LOGARITHMIC, Axis::plain);
  }

  /** Returns the same axis with other labels. */
  public Axis labelled(DoubleFunction<String> other) {
    return new Axis(min, max, scale, other);
  }

  boolean isLogarithmic() {
    return scale == Scale.LOGARITHMIC;
  }

  /** Returns the position of a value, from 0 to 1. */
  double place(double value) {
    double place =
        isLogarithmic() ? Math.log(value / min) / Math.log(max / min) : (value - min) / (max - min);
    return Math.max(0, Math.min(1, place));
  }

  /** Returns the tick values. */
  List<Double> ticks() {
    return isLogarithmic() ? decades() : steps();
  }

  private List<Double> steps() {
    double step = scale == Scale.TIME ? timeStep((max - min) / MAX_TICKS) : step((max - min) / 5);
    List<Double> ticks = new ArrayList<>();
    for (long i = (long) Math.ceil(min / step); i * step <= max * (1 + 1e-9); i++) {
      ticks.add(i * step);
    }
    return ticks;
  }

  private List<Double> decades() {
    double[] mantissas = Math.log10(max / min) > 2.2 ? new double[] {1} : new double[] {1, 2, 5};
    List<Double> ticks = new ArrayList<>();
    for (int exponent = -3; exponent < 12; exponent++) {
      for (double mantissa : mantissas) {
        double tick = mantissa * Math.pow(10, exponent);
        if (tick >= min * 0.999 && tick <= max * 1.001) {
          ticks.add(tick);
        }
      }
    }
    return ticks;
  }

  private static double timeStep(double atLeast) {
    for (int step : new int[] {1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200}) {
      if (step >= atLeast) {
        return step;
      }
    }
    return Math.ceil(atLeast / 14_400) * 14_400;
  }

  /** Returns the smallest of 1, 2, 5, 10 … that is at least as large. */
  static double step(double atLeast) {
    return round(atLeast, true);
  }

  private static double round(double value, boolean up) {
    double decade = Math.pow(10, Math.floor(Math.log10(value) + 1e-9));
    double[] steps = up ? new double[] {1, 2, 5, 10} : new double[] {10, 5, 2, 1};
    for (double step : steps) {
      double rounded = step * decade;
      if (up ? rounded >= value * 0.999999 : rounded <= value * 1.000001) {
        return rounded;
      }
    }
    return value;
  }

  private static String plain(double value) {
    return Formats.number(value, 6);
  }
}
