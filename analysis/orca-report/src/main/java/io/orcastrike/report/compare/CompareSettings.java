package io.orcastrike.report.compare;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.CheckReturnValue;
import java.time.Duration;

/**
 * The minimum size of a change that matters, regardless of statistical significance.
 *
 * <p>Immutable. Start with {@link #DEFAULT}.
 */
@Experimental
public final class CompareSettings {
  /** 20% and 5 ms. */
  public static final CompareSettings DEFAULT = new CompareSettings(0.2, Duration.ofMillis(5));

  private final double minChange;
  private final Duration minDifference;

  private CompareSettings(double minChange, Duration minDifference) {
    this.minChange = minChange;
    this.minDifference = minDifference;
  }

  /**
   * Returns a copy with another smallest allowance of times, CPU time and throughput, as a share of
   * the figure before.
   *
   * @throws IllegalArgumentException if the share is not 0 to 1
   */
  @CheckReturnValue
  public CompareSettings minChange(double share) {
    if (!(share >= 0 && share <= 1)) {
      throw new IllegalArgumentException("min-change must be 0% to 100%, was " + share * 100 + "%");
    }
    return new CompareSettings(share, minDifference);
  }

  /**
   * Returns the smallest allowance of times, CPU time and throughput, as a share of the figure
   * before.
   */
  public double minChange() {
    return minChange;
  }

  /**
   * Returns a copy with another smallest change of a latency that matters.
   *
   * @throws IllegalArgumentException if it is negative
   */
  @CheckReturnValue
  public CompareSettings minDifference(Duration difference) {
    if (difference.isNegative()) {
      throw new IllegalArgumentException("min-difference must be >= 0, was " + difference);
    }
    return new CompareSettings(minChange, difference);
  }

  /** Returns the smallest change of a latency that matters. */
  public Duration minDifference() {
    return minDifference;
  }

  double minDifferenceMicros() {
    return minDifference.toNanos() / 1e3;
  }
}
