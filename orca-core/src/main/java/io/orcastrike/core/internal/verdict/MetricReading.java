package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;

/**
 * The value of a metric, with its uncertainty. All values are in the unit of the threshold's bound.
 *
 * @param value as measured; infinite if it is beyond any bound
 * @param low what it may really be at least, allowing for the drones' delays and missing data
 * @param high what it may really be at most
 * @param beyond how many events lie beyond the bound; infinite where that has no meaning
 */
record MetricReading(double value, double low, double high, double beyond) {
  /** Returns the value that is most likely to pass. */
  double best(Threshold threshold) {
    return threshold.comparison().isMinimum() ? high : low;
  }

  /** Returns the value that is least likely to pass. */
  double worst(Threshold threshold) {
    return threshold.comparison().isMinimum() ? low : high;
  }
}
