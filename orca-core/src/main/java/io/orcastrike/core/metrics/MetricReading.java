package io.orcastrike.core.metrics;

import io.orcastrike.api.Threshold.Comparison;
import java.util.OptionalDouble;

/**
 * The value of a metric, with its uncertainty.
 *
 * @param value in the unit of the threshold's bound; infinite: slower than any bound; empty:
 *     nothing was measured
 * @param low the lower bound, allowing for distortion by the drones
 * @param high the upper bound
 * @param samples how many events the value is based on
 * @param beyond how many of them lie beyond the bound; where that has no meaning, any number
 */
record MetricReading(OptionalDouble value, double low, double high, long samples, long beyond) {
  static final MetricReading NOTHING = new MetricReading(OptionalDouble.empty(), 0, 0, 0, 0);

  /** Returns a value that is taken as it was measured. */
  static MetricReading of(double value, long samples, long beyond) {
    return of(value, value, value, samples, beyond);
  }

  static MetricReading of(double value, double low, double high, long samples, long beyond) {
    return samples == 0
        ? NOTHING
        : new MetricReading(OptionalDouble.of(value), low, high, samples, beyond);
  }

  /** Returns the value that is most likely to pass. */
  double best(Comparison comparison) {
    return switch (comparison) {
      case BELOW -> low;
      case ABOVE -> high;
    };
  }

  /** Returns the value that is least likely to pass. */
  double worst(Comparison comparison) {
    return switch (comparison) {
      case BELOW -> high;
      case ABOVE -> low;
    };
  }
}
