package io.orcastrike.report.compare;

import java.util.List;

/**
 * How far a figure may exceed its level: by a multiple of its average change from one stored run to
 * the next.
 *
 * <p>A change is the logarithm of a ratio. The average includes one assumed change, so the first
 * run already gives an allowance. After one, two, three and four equal runs, a time may rise by
 * 82%, 35%, 22% and 20%. {@code RealSeriesTest}, {@code BaselineYearTest} and {@code
 * CostComparisonTest} judge the constants.
 *
 * @param multiple how many average changes are allowed
 * @param assumed the assumed change
 * @param min the smallest allowance, as a share of the level
 * @param max the largest allowance, likewise
 * @param maxChange the most that one change counts for, so that a real gain does not pass for noise
 */
record Allowance(double multiple, double assumed, double min, double max, double maxChange) {

  /** The assumed change gives the smallest allowance after the first run. */
  static final Allowance BYTES = new Allowance(4, 0.0074, 0.03, 0.25, 0.06);

  static final Allowance COUNTER = new Allowance(4, 0.01, 0.05, 0.1, 0.05);

  /** Returns the allowance of whatever varies with the speed of the machine. */
  static Allowance ofTimes(double min) {
    return new Allowance(4, 0.15, min, 1, Double.POSITIVE_INFINITY);
  }

  /** Returns an allowance that is at least the given share after the first run. */
  Allowance startingAt(double share) {
    return new Allowance(
        multiple,
        Math.max(assumed, Math.log1p(share) / multiple),
        min,
        Math.max(max, share),
        Math.max(maxChange, share));
  }

  /**
   * Returns the allowed value divided by the level, given the sizes of the changes between stored
   * runs.
   */
  double factor(List<Double> changes) {
    double sum = changes.stream().mapToDouble(each -> Math.min(each, maxChange)).sum();
    double average = (assumed + sum) / (1 + changes.size());
    return Math.clamp(Math.exp(multiple * average), 1 + min, 1 + max);
  }
}
