package io.orcastrike.core.internal.protocol.sim;

import java.util.SplittableRandom;

/** Pauses a leader in the middle of its work, alone or with all drones, for less than a lease. */
final class Pauses {
  private static final long SECOND = 1_000_000_000L;
  private static final long MAX_PAUSE = 12 * SECOND;
  private static final long MIN_BETWEEN = 10 * SECOND;
  private static final int SELDOM = 1_000;

  private final World world;
  private final SplittableRandom random;
  private long nextAt;

  /** Whether drones were paused too, which then drop iterations. */
  boolean frozeDrones;

  /** Whether GO may have been sent after T0, when no drone begins any more. */
  boolean delayedGo;

  Pauses(World world, long seed) {
    this.world = world;
    this.random = new SplittableRandom(seed);
  }

  /** Sometimes lets the rest of the world go on before it returns. */
  void maybePause(SimLeader leader) {
    if (world.now() < nextAt || random.nextInt(SELDOM) != 0) {
      return;
    }
    long until = world.now() + random.nextLong(MAX_PAUSE);
    nextAt = until + MIN_BETWEEN;
    delayedGo |= leader.isStarting();
    boolean all = random.nextInt(4) == 0;
    frozeDrones |= all;
    for (SimDrone drone : world.living()) {
      drone.trouble(until);
      drone.pausedUntil = all ? until : drone.pausedUntil;
    }
    world.counts.paused++;
    world.runUntil(until);
  }
}
