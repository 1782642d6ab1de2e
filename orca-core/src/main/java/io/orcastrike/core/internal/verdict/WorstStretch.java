package io.orcastrike.core.internal.verdict;

import java.util.Optional;

/**
 * Finds the consecutive seconds whose values have the largest sum, in constant memory (Kadane's
 * algorithm; Bentley, 1984). Of stretches with equal sums, it keeps the shortest that ends first.
 *
 * <p>Used by one thread at a time.
 */
final class WorstStretch {
  private Optional<Stretch> worst = Optional.empty();
  private double worstSum;

  /** The beginning of the stretch that ends now and has the largest sum. */
  private int from;

  private double sum;
  private boolean endsExactly = true;

  /**
   * Adds the value of a second. Call it for seconds in ascending order.
   *
   * @param isExact false if it is not known what belongs to this second and what to the next, so
   *     that no stretch may begin or end between them
   */
  void add(int second, double value, boolean isExact) {
    if (sum <= 0 && endsExactly) {
      from = second;
      sum = 0;
    }
    sum += value;
    endsExactly = isExact;
    if (sum > worstSum && isExact) {
      worstSum = sum;
      worst = Optional.of(new Stretch(from, second + 1));
    }
  }

  /** Returns the stretch; empty unless its sum is above 0. */
  Optional<Stretch> stretch() {
    return worst;
  }
}
