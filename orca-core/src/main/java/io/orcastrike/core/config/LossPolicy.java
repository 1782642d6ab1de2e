package io.orcastrike.core.config;

import io.orcastrike.api.Experimental;

/**
 * Decides what happens when a run loses drones.
 *
 * <p>Immutable.
 *
 * @param tolerated the largest fraction of the team that may be lost without ending the run, 0 to
 *     below 1
 */
@Experimental
public record LossPolicy(double tolerated) {
  /** The run ends with the first loss. */
  public static final LossPolicy STOP = new LossPolicy(0);

  /** Checks the share. */
  public LossPolicy {
    if (!(tolerated >= 0 && tolerated < 1)) {
      throw new IllegalArgumentException(
          "tolerated fraction of lost drones must be >= 0 and < 1, was " + tolerated);
    }
  }

  /**
   * Returns the policy that the other drones carry on with their own load.
   *
   * @param tolerated the largest fraction of the team that may be lost, 0 to below 1
   */
  public static LossPolicy carryOn(double tolerated) {
    return new LossPolicy(tolerated);
  }

  /** Tells whether a run may go on after losing so many drones of its team. */
  public boolean canContinue(int lost, int team) {
    return lost <= tolerated * team;
  }
}
