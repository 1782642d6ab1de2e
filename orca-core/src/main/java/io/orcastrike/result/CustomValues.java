package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.OptionalDouble;

/**
 * What a test recorded under one name with {@link io.orcastrike.api.Iteration#record}: a
 * distribution in the author's own unit, or a share. Values have three significant digits.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
@Experimental
public interface CustomValues {
  /** Tells whether it is a share. Its values are then 0 and 1, and the share is their mean. */
  boolean isShare();

  /** Returns how many values there are. */
  long count();

  /** Returns the sum of the values; for a share, the number of hits. */
  double sum();

  /**
   * Returns the smallest value that a share of the values does not exceed; empty without any.
   *
   * @param percent above 0, at most 100
   */
  OptionalDouble percentile(double percent);

  /** Returns the smallest value; empty without any. */
  OptionalDouble min();

  /** Returns the largest value; empty without any. */
  default OptionalDouble max() {
    return percentile(100);
  }

  /** Returns the mean; empty without any values. */
  default OptionalDouble mean() {
    return count() == 0 ? OptionalDouble.empty() : OptionalDouble.of(sum() / count());
  }
}
