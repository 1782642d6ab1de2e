package io.orcastrike.report.compare;

/**
 * The share of events that are of one kind.
 *
 * @param of the number of that kind
 * @param all the total number
 */
record EventShare(double of, double all) {

  double value() {
    return of / all;
  }

  /** Tells whether this is larger by more than the given standard deviations of the difference. */
  boolean isAbove(EventShare other, double deviations) {
    double both = (of + other.of) / (all + other.all);
    double variance = both * (1 - both) * (1 / all + 1 / other.all);
    return value() - other.value() > deviations * Math.sqrt(variance);
  }
}
