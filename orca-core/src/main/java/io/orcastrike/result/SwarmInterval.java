package io.orcastrike.result;

import io.orcastrike.api.Experimental;

/**
 * The combined measurements of all drones for an interval.
 *
 * <p>Immutable.
 */
@Experimental
public non-sealed interface SwarmInterval extends RecordedInterval {
  /** Returns the measurements. */
  Interval interval();

  /** Returns how many drones the team has. */
  int team();

  /** Returns how many of them were lost by then. */
  int lost();

  @Override
  default int fromSecond() {
    return interval().fromSecond();
  }

  @Override
  default int toSecond() {
    return interval().toSecond();
  }
}
