package io.orcastrike.core.internal.load;

/**
 * Unsteered arrivals, modelled as points of a unit-rate process. Number n is due when the integral
 * of the rate reaches its point. The sequence is infinite; the plan uses the points below the
 * integral's total.
 *
 * <p>Implementations are safe for use by many threads.
 */
sealed interface PlannedArrivals extends Arrivals permits EvenSpacing, PoissonSpacing {

  RateCurve curve();

  /** Returns the point of a number. Non-decreasing. */
  double point(long number);

  /** Returns how many points are below a count. */
  long below(double count);

  @Override
  default long total() {
    return below(curve().total());
  }

  @Override
  default long dueNanos(long number) {
    return Math.round(curve().timeOf(point(number)) * 1e9);
  }
}
