package io.orcastrike.core.internal.load;

import io.orcastrike.api.ArrivalRate;

/**
 * The due times of an arrival rate's iterations. Each is a pure function of the iteration number,
 * so drones compute it without coordination.
 *
 * <p>Implementations are safe for use by many threads.
 */
public sealed interface Arrivals permits EvenSpacing, PoissonSpacing, DelayedArrivals {

  /** Returns the arrivals of a profile; the seed is the workload's. */
  static Arrivals of(ArrivalRate profile, double scale, long seed) {
    RateCurve curve = RateCurve.of(profile, scale);
    return switch (profile.spacing()) {
      case EVEN -> new EvenSpacing(curve);
      case POISSON -> new PoissonSpacing(curve, seed);
    };
  }

  /** Returns how many there are; their numbers are 0 to total − 1. */
  long total();

  /**
   * Returns when a number below the total is due, in nanoseconds from the start of the run.
   * Non-decreasing.
   */
  long dueNanos(long number);
}
