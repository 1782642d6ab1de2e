package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;

/**
 * The value of a metric, in the unit of the threshold's bound.
 *
 * @param low the lowest value that the load with an unknown outcome could have led to
 * @param high the highest such value
 */
record MetricReading(double value, double low, double high) {
  /** Returns the value that is most likely to pass. */
  double best(Threshold threshold) {
    return threshold.comparison().isMinimum() ? high : low;
  }

  /** Returns the value that is least likely to pass. */
  double worst(Threshold threshold) {
    return threshold.comparison().isMinimum() ? low : high;
  }
}
