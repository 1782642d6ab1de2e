package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Selector;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.verdict.MetricReader.Quantity;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What a threshold demands, and of which seconds.
 *
 * @param of the threshold's selector or, for a threshold on each request, one request
 */
record Criterion(Threshold threshold, Selector of, MetricReader reader) {
  /** A best case has fractions of bad cases, whose sum may fall short by this much. */
  private static final double ROUNDING_ERROR = 1e-6;

  boolean passes(double value) {
    return threshold.comparison().passes(value, threshold.bound());
  }

  boolean isWorse(double value, double other) {
    return threshold.comparison().isMinimum() ? value < other : value > other;
  }

  /** Tells whether a sample has enough bad cases to fail. A rate or a count needs none. */
  boolean hasCases(Sample sample, long minCases) {
    return isTotal() || minCases == 0 || sample.badCases > minCases - ROUNDING_ERROR;
  }

  /** Judges a sample that has only counts, from which no percentile can be read. */
  boolean failsOnCounts(Sample counts, long minCases) {
    if (!hasCases(counts, minCases)) {
      return false;
    }
    OptionalDouble excess = reader.excess(counts, threshold);
    return excess.isPresent()
        ? excess.getAsDouble() > 0
        : reader.read(counts, 0).filter(it -> !passes(it.value())).isPresent();
  }

  /** Tells whether it is a minimum rate or count, which only a whole window or run can fail. */
  boolean isMinimumTotal() {
    return isTotal() && threshold.comparison().isMinimum();
  }

  /** Tells whether it is a minimum on the highest value, which any later value can still meet. */
  boolean isMinimumPeak() {
    Statistic statistic = threshold.metric().statistic().orElse(null);
    return threshold.comparison().isMinimum()
        && (statistic instanceof Statistic.Max
            || (statistic instanceof Statistic.Percentile(double percent) && percent == 100));
  }

  /** Tells whether it is a count whose bound applies to each window instead of the whole run. */
  boolean isCountPerWindow() {
    return reader.quantity() == Quantity.COUNT && threshold.over().isPresent();
  }

  /** Tells whether more time without any requests could turn a pass into a failure. */
  boolean failsWhenIdle() {
    return isMinimumTotal() && (reader.quantity() == Quantity.RATE || isCountPerWindow());
  }

  private boolean isTotal() {
    return reader.quantity() != Quantity.PER_CASE;
  }

  boolean covers(int second) {
    return Selection.includes(threshold, second);
  }

  boolean endsAfter(int second) {
    return threshold.until().map(until -> second < until.toSeconds()).orElse(true);
  }

  /** Returns the length of the windows. One that is longer than the period is the whole period. */
  Optional<Integer> windowSeconds() {
    long period =
        threshold
            .until()
            .map(until -> until.minus(threshold.from()).toSeconds())
            .orElse(Long.MAX_VALUE);
    return threshold
        .over()
        .map(over -> Math.clamp(Math.min(over.toSeconds(), period), 1, Integer.MAX_VALUE));
  }
}
