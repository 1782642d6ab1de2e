package io.orcastrike.report.compare;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.internal.CheckReturnValue;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The minimum size of a change that matters, regardless of statistical significance.
 *
 * <p>Immutable. Start with {@link #DEFAULT}.
 */
@Experimental
public final class CompareSettings {
  /** 20% and 5 ms; for the typical times of a pair, 0% and 0.2 ms. */
  public static final CompareSettings DEFAULT =
      new CompareSettings(OptionalDouble.empty(), Optional.empty());

  private final OptionalDouble minChange;
  private final Optional<Duration> minDifference;

  private CompareSettings(OptionalDouble minChange, Optional<Duration> minDifference) {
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
    return new CompareSettings(OptionalDouble.of(share), minDifference);
  }

  /**
   * Returns the smallest allowance of times, CPU time and throughput, as a share of the figure
   * before.
   */
  public double minChange() {
    return minChange.orElse(0.2);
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
    return new CompareSettings(minChange, Optional.of(difference));
  }

  /** Returns the smallest change of a latency that matters. */
  public Duration minDifference() {
    return minDifference.orElse(Duration.ofMillis(5));
  }

  double minDifferenceMicros() {
    return minDifference().toNanos() / 1e3;
  }

  /** Returns the settings for the typical times of a pair, which show far smaller changes. */
  CompareSettings ofTypicalTimes() {
    return minChange(minChange.orElse(0))
        .minDifference(minDifference.orElse(Duration.ofNanos(200_000)));
  }
}
