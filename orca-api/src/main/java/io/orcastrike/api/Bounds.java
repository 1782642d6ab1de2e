package io.orcastrike.api;

import java.time.Duration;
import java.util.Optional;

/**
 * The time limits of a workload.
 *
 * <p>Immutable.
 *
 * @param maxDuration when the load ends at the latest; if empty, it ends with its profile
 * @param grace how long iterations that still run at the end of the load may take to finish; if
 *     empty, as {@link LoadProfile#grace} says
 * @param warmUp the initial period, which is reported but not evaluated
 */
@Experimental
public record Bounds(Optional<Duration> maxDuration, Optional<Duration> grace, Duration warmUp) {

  /** No warm-up, the usual grace period, and the profile's own duration. */
  public static final Bounds DEFAULT =
      new Bounds(Optional.empty(), Optional.empty(), Duration.ZERO);

  Bounds withMaxDuration(Duration value) {
    return new Bounds(Optional.of(value), grace, warmUp);
  }

  Bounds withGrace(Duration value) {
    return new Bounds(maxDuration, Optional.of(value), warmUp);
  }

  Bounds withWarmUp(Duration value) {
    return new Bounds(maxDuration, grace, value);
  }
}
