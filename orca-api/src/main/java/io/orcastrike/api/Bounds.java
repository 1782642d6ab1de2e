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
  /** Returns when the load ends at the latest; if empty, it ends with its profile. */
  Optional<Duration> maxDuration();

  /**
   * Returns how long iterations that still run at the end of the load may take to finish; if empty,
   * as {@link LoadProfile#grace} says.
   */
  Optional<Duration> grace();

  /** Returns the initial period, which is reported but not evaluated. */
  Duration warmUp();
}
