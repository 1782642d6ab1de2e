package io.orcastrike.report.compare;

/** A number of events in a period of time. */
record EventRate(double events, double seconds) {

  double value() {
    return events / seconds;
  }

  /**
   * Tells whether this rate exceeds the other by more than the given standard deviations of the
   * difference, assuming random events.
   */
  boolean isAbove(EventRate other, double deviations) {
    double variance = events / (seconds * seconds) + other.events / (other.seconds * other.seconds);
    return value() - other.value() > deviations * Math.sqrt(variance);
  }
}
