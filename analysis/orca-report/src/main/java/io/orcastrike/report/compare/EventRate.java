package io.orcastrike.report.compare;

/**
 * The rate of events in a period of time.
 *
 * @param value events per second
 */
record EventRate(double value, double seconds) {
  /**
   * Tells whether this rate exceeds the other by more than the given standard deviations of the
   * difference, assuming random events.
   */
  boolean isAbove(EventRate other, double deviations) {
    double variance = value / seconds + other.value / other.seconds;
    return value - other.value > deviations * Math.sqrt(variance);
  }
}
