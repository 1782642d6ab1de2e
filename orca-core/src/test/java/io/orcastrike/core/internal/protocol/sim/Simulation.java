package io.orcastrike.core.internal.protocol.sim;

/** Runs many seeds, one after another. */
final class Simulation {
  private Simulation() {}

  /**
   * Runs the given number of seeds.
   *
   * @return the counts of their events
   * @throws AssertionError at the first that breaks an invariant; it names the seed
   */
  static Tally run(long from, int seeds) {
    return run(from, seeds, Mistake.NONE);
  }

  static Tally run(long from, int seeds, Mistake mistake) {
    return run(from, seeds, mistake, false);
  }

  /** Runs so many seeds of a {@link Pool}. */
  static Tally runPool(long from, int seeds) {
    return run(from, seeds, Mistake.NONE, true);
  }

  private static Tally run(long from, int seeds, Mistake mistake, boolean isPool) {
    Tally counts = new Tally();
    for (long seed = from; seed < from + seeds; seed++) {
      try {
        new World(seed, mistake, isPool, counts).run();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
    return counts;
  }
}
