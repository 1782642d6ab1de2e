package io.orcastrike.report.compare;

import java.time.Duration;

/**
 * The minimum size of a change that matters, regardless of statistical significance.
 *
 * <p>Immutable.
 *
 * @param minChange the smallest change that matters, as a share of the figure before; 0 to 1
 * @param minDifference the smallest change of a latency that matters
 */
public record CompareSettings(double minChange, Duration minDifference) {
  /** 10% and 1 ms. */
  public static final CompareSettings DEFAULT = new CompareSettings(0.1, Duration.ofMillis(1));

  /** Checks the values. */
  public CompareSettings {
    if (!(minChange >= 0 && minChange <= 1)) {
      throw new IllegalArgumentException(
          "min-change must be 0% to 100%, was " + minChange * 100 + "%");
    }
    if (minDifference.isNegative()) {
      throw new IllegalArgumentException("min-difference must be >= 0, was " + minDifference);
    }
  }

  double minDifferenceMicros() {
    return minDifference.toNanos() / 1e3;
  }
}
