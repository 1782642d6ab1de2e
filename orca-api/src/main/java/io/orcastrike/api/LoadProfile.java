package io.orcastrike.api;

import io.orcastrike.api.internal.CheckReturnValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How much load a workload generates over time: iterations that arrive regardless of response times
 * (open model), users that run iterations one after another (closed model), or a fixed number of
 * iterations.
 *
 * <p>Immutable. Values are checked by {@link Plan.Builder#build()}, which reports all mistakes.
 */
public sealed interface LoadProfile permits ArrivalRate, Users, Iterations {

  /** Returns an open model that starts at the given rate. Add stages to give it a duration. */
  static ArrivalRate arrivalRate(Rate start) {
    return new Profiles.ArrivalRateData(
        start,
        List.of(),
        ArrivalRate.Spacing.EVEN,
        0,
        ArrivalRate.WhenFull.DROP,
        Profiles.DEFAULT_BOUNDS);
  }

  /** Returns a closed model that starts with this many users. Add stages to give it a duration. */
  static Users users(int start) {
    return new Profiles.UsersData(
        start, List.of(), Duration.ZERO, Optional.empty(), false, Profiles.DEFAULT_BOUNDS);
  }

  /** Returns a fixed number of iterations, run by one user; {@link Iterations#users} adds more. */
  static Iterations iterations(long total) {
    return new Profiles.IterationsData(
        total, 1, Duration.ZERO, Duration.ZERO, false, Profiles.DEFAULT_BOUNDS);
  }

  /** Returns the workload's time limits. */
  Bounds bounds();

  /** Returns the longest time that the load can last. */
  Duration duration();

  /** Returns a copy of this profile with a maximum duration. */
  @CheckReturnValue
  LoadProfile maxDuration(Duration maximum);

  /**
   * Returns a copy with a grace period for iterations still running when the load ends, or when a
   * ramp down removes their user. Without one, users get 30 s. Arrivals get 10 minutes, but end at
   * most 30 s after a {@linkplain #maxDuration maximum duration}.
   *
   * <p>When the grace period ends, the iteration is interrupted. Calls in its {@code finally}
   * blocks get 5 s more, and are not measured.
   *
   * <p>After the load, a request without an answer fails after 30 s, or after its own timeout or
   * this period if that is longer. An HTTP call that keeps receiving data has up to 10 minutes.
   * With a period below 30 s, a request fails if it is unanswered for the whole period, except in a
   * ramp down.
   */
  @CheckReturnValue
  LoadProfile grace(Duration grace);

  /**
   * Returns a copy with a warm-up period, which is reported but not evaluated. It covers the
   * iterations that ended during it, and the steps, checks and custom metrics that began during it.
   */
  @CheckReturnValue
  LoadProfile warmUp(Duration warmUp);

  /**
   * Returns a copy whose rates, users and iterations are multiplied by a factor. Users and
   * iterations are rounded up, to at most the largest value of their type. Times and {@link
   * ArrivalRate#maxInFlight()} stay the same.
   */
  @Experimental
  @CheckReturnValue
  LoadProfile times(double factor);
}
