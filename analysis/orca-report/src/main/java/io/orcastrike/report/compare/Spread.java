package io.orcastrike.report.compare;

import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How far the means of a figure in two sets of runs may differ by chance.
 *
 * <p>With one run on a side, this is the one-sided prediction interval for a single future
 * observation (Meeker, Hahn and Escobar, Statistical Intervals, 2nd edition, 4.7). With three or
 * more on each side it is Welch's test (Biometrika 34, 1947), with the degrees of freedom rounded
 * down. Two runs tell too little about their own variance, so theirs is pooled with the other
 * side's.
 *
 * @param difference the later mean minus the earlier one
 * @param standardError of that difference
 * @param degrees of freedom
 */
record Spread(double difference, double standardError, int degrees) {
  /** The probability that any figure of a family is called worse by chance. */
  private static final double FALSE_ALARMS = 0.01;

  /** With one degree of freedom, the interval would be 32 standard deviations wide or more. */
  private static final int MIN_DEGREES = 2;

  private static final int LONG_HISTORY = 10;

  /** On both sides together. Each side takes one degree of freedom for its mean. */
  static final int MIN_RUNS = MIN_DEGREES + 2;

  /**
   * Returns the spread, unless there are too few runs to know it.
   *
   * @param earlier sets of runs at other levels, which tell the variance but not the mean
   */
  static Optional<Spread> of(List<double[]> earlier, double[] before, double[] after) {
    int n = before.length;
    int m = after.length;
    if (n == 0 || m == 0) {
      return Optional.empty();
    }
    double difference = mean(after) - mean(before);
    if (n > MIN_DEGREES && m > MIN_DEGREES) {
      double a = squares(before) / (n - 1) / n;
      double b = squares(after) / (m - 1) / m;
      double degrees = (a + b) * (a + b) / (a * a / (n - 1) + b * b / (m - 1));
      return Optional.of(
          new Spread(difference, Math.sqrt(a + b), Math.max(MIN_DEGREES, (int) degrees)));
    }
    List<double[]> sets = Stream.concat(earlier.stream(), Stream.of(before, after)).toList();
    int degrees = sets.stream().mapToInt(Spread::degrees).sum();
    double variance =
        sets.stream().mapToDouble(set -> degrees(set) * variance(set)).sum() / degrees;
    return degrees < MIN_DEGREES
        ? Optional.empty()
        : Optional.of(new Spread(difference, Math.sqrt(variance * (1.0 / n + 1.0 / m)), degrees));
  }

  /** Returns the largest difference that chance explains, with Bonferroni's correction. */
  double margin(int figuresInFamily) {
    return standardError * StudentT.upperQuantile(FALSE_ALARMS / figuresInFamily, degrees);
  }

  /** Returns the scale on which times are compared: a busy machine multiplies them. */
  static double ofTime(double millis) {
    return Math.log(Math.max(millis, 1e-3));
  }

  static double mean(double[] values) {
    return DoubleStream.of(values).average().orElseThrow();
  }

  /**
   * A slow drift would widen the sample variance as fast as it moves the mean, and never show. So a
   * long history uses the mean square successive difference, which has fewer degrees of freedom
   * (von Neumann, Kent, Bellinson and Hart, Annals of Mathematical Statistics 12, 1941).
   */
  private static double variance(double[] values) {
    int n = values.length;
    return n < LONG_HISTORY
        ? squares(values) / Math.max(1, n - 1)
        : IntStream.range(1, n).mapToDouble(at -> Math.pow(values[at] - values[at - 1], 2)).sum()
            / (2 * (n - 1));
  }

  private static int degrees(double[] values) {
    int n = values.length;
    return n < LONG_HISTORY ? n - 1 : 2 * (n - 1) * (n - 1) / (3 * n - 4);
  }

  private static double squares(double[] values) {
    double mean = mean(values);
    return DoubleStream.of(values).map(value -> (value - mean) * (value - mean)).sum();
  }
}
