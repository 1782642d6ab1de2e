package io.orcastrike.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The records behind the load profiles. They are hidden so that they can gain components. */
final class Profiles {
  static final Bounds DEFAULT_BOUNDS =
      new BoundsData(Optional.empty(), Optional.empty(), Duration.ZERO);

  private Profiles() {}

  record ArrivalRateData(
      Rate start,
      List<Stage> stages,
      Spacing spacing,
      int maxInFlight,
      WhenFull whenFull,
      Bounds bounds)
      implements ArrivalRate {}

  record UsersData(
      int start,
      List<Stage> stages,
      Duration pacing,
      Optional<Users.Pause> pause,
      boolean hasSessionPerIteration,
      Bounds bounds)
      implements Users {}

  record IterationsData(
      long total,
      int users,
      Duration rampUp,
      Duration pacing,
      boolean hasSessionPerIteration,
      Bounds bounds)
      implements Iterations {}

  record BoundsData(Optional<Duration> maxDuration, Optional<Duration> grace, Duration warmUp)
      implements Bounds {}

  static Bounds withMaxDuration(Bounds bounds, Duration value) {
    return new BoundsData(Optional.of(value), bounds.grace(), bounds.warmUp());
  }

  static Bounds withGrace(Bounds bounds, Duration value) {
    return new BoundsData(bounds.maxDuration(), Optional.of(value), bounds.warmUp());
  }

  static Bounds withWarmUp(Bounds bounds, Duration value) {
    return new BoundsData(bounds.maxDuration(), bounds.grace(), value);
  }

  /** Rounds up, ignoring floating-point error, so that a small share still leaves one. */
  static double roundUp(double count) {
    return Math.ceil(count * (1 - 1e-15));
  }
}
