package io.orcastrike.core.internal.protocol;

import java.util.List;

/**
 * A drone that a team has lost.
 *
 * <p>Immutable.
 *
 * @param drone its index in the team
 * @param instant when others take over its load, in nanoseconds from T0
 * @param steeringKnown how many load changes it is known to have received in time; no number that
 *     it may have started under those or later changes is run again
 * @param survivors the indexes of the drones that take over, in order; may be empty
 */
public record Loss(int drone, long instant, int steeringKnown, List<Integer> survivors) {
  /** Copies the survivors. */
  public Loss {
    survivors = List.copyOf(survivors);
  }
}
