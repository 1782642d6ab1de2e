package io.orcastrike.api;

import io.orcastrike.api.Profiles.BoundsData;
import java.time.Duration;
import java.util.Optional;

/**
 * The time limits of a workload.
 *
 * <p>Immutable.
 */
public sealed interface Bounds permits BoundsData {
  /** Returns the maximum duration of the load; if empty, the load ends with its profile. */
  Optional<Duration> maxDuration();

  /**
   * Returns how long iterations that still run at the end of the load may take to finish; if empty,
   * the default of {@link LoadProfile#grace} applies.
   */
  Optional<Duration> grace();

  /** Returns the initial period, which is reported but not evaluated. */
  Duration warmUp();
}
