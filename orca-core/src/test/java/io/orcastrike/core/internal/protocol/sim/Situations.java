package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.core.internal.protocol.ProtocolTiming;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Forces situations that random faults produce too rarely. The seed selects the worlds that get
 * one, so the other worlds draw the same random numbers as before.
 */
final class Situations {
  private static final long SECOND = 1_000_000_000L;
  private static final int WORLDS = 16;

  /** What happens in a world. */
  private enum Kind {
    NONE,
    STALLS_OVER_WARM_UP,
    OLD_STARTS,
    EQUAL_NAMES,
    SLOW_CLEANUP,
    SLOW_LEADER
  }

  private final World world;
  private final Kind kind;
  private final SplittableRandom random;

  Situations(World world, long seed) {
    this.world = world;
    this.kind =
        switch ((int) Math.floorMod(seed, (long) WORLDS)) {
          case 1, 9 -> Kind.STALLS_OVER_WARM_UP;
          case 5, 13 -> Kind.OLD_STARTS;
          case 4 -> Kind.SLOW_CLEANUP; // calm worlds, whose runs must succeed
          case 0, 3 -> seed == 0 ? Kind.NONE : Kind.SLOW_LEADER;
          case 6 -> Kind.EQUAL_NAMES;
          default -> Kind.NONE;
        };
    this.random = new SplittableRandom(seed);
    if (kind == Kind.OLD_STARTS) {
      world.bus.delayStarts(random.nextBoolean() ? 0.9 : 0.3);
    }
  }

  /** Returns the name of the drone on a machine: some are clones of another. */
  String name(int machine) {
    return "drone-" + (kind == Kind.EQUAL_NAMES ? machine / 2 : machine);
  }

  /** Returns how much longer than usual a drone takes to clean up, in nanoseconds. */
  long cleanupDelay() {
    boolean isSlow = kind == Kind.SLOW_CLEANUP && random.nextBoolean();
    return isSlow ? ProtocolTiming.MAX_CLEANUP.toNanos() : 0;
  }

  /** Returns how long a leader takes to set up, or to verify and tear down, in nanoseconds. */
  long leaderDelay() {
    return random.nextLong(kind == Kind.SLOW_LEADER ? 600 * SECOND : SECOND);
  }

  /**
   * Called when a team is formed. May mute a drone for a while, so that the team is formed again.
   */
  void formed() {
    if (kind == Kind.OLD_STARTS && random.nextBoolean()) {
      long max = random.nextLong(4 * SECOND);
      anyone().ifPresent(drone -> drone.muteUntil = world.now() + max);
    }
  }

  /** The team went. */
  void went(SimLeader leader) {
    if (kind == Kind.STALLS_OVER_WARM_UP) {
      long end = world.now() + (2 + leader.spec.warmUp()) * SECOND;
      at(end + random.nextLong(SECOND), () -> anyone().ifPresent(this::stall));
    }
  }

  private void stall(SimDrone drone) {
    drone.pausedUntil = world.now() + 2 * SECOND + random.nextLong(4 * SECOND);
    drone.trouble(drone.pausedUntil);
  }

  private void at(long time, Runnable action) {
    world.changed(time);
    world.at(time, action);
  }

  private Optional<SimDrone> anyone() {
    List<SimDrone> living = world.living();
    return living.isEmpty()
        ? Optional.empty()
        : Optional.of(living.get(random.nextInt(living.size())));
  }
}
