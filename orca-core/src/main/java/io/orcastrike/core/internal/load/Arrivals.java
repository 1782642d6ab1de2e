package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;
import java.util.function.LongUnaryOperator;

/**
 * The due times of an arrival rate's iterations. Each is a pure function of the iteration number,
 * so drones compute it without coordination.
 *
 * <p>Implementations are safe for use by many threads.
 */
public sealed interface Arrivals permits PlannedArrivals, SteeredArrivals {

  /** Returns the arrivals of a profile; the seed is the workload's. */
  static PlannedArrivals of(ArrivalRate profile, double scale, long seed) {
    RateCurve curve = RateCurve.of(profile, scale);
    return switch (profile.spacing()) {
      case EVEN -> new EvenSpacing(curve);
      case POISSON -> new PoissonSpacing(curve, seed);
    };
  }

  /** Returns how many there are; their numbers are 0 to total − 1. */
  long total();

  /** Returns when a number is due, in nanoseconds from the start of the run. Non-decreasing. */
  long dueNanos(long number);

  /** Returns how many numbers are due before an instant. */
  default long dueBefore(long instant) {
    return before(instant, total(), this::dueNanos);
  }

  /** Counts the numbers below a limit that are due before an instant, by binary search. */
  static long before(long instant, long limit, LongUnaryOperator due) {
    long low = 0;
    long high = limit;
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (due.applyAsLong(middle) < instant) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
