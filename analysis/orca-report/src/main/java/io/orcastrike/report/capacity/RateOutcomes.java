package io.orcastrike.report.capacity;

import io.orcastrike.report.capacity.Capacity.Outcome;

/** How the trials at one rate went. */
record RateOutcomes(int kept, int broken, int untrusted) {
  /** One invalid run may be due to a noisy neighbour; two point to the drones. */
  private static final int UNTRUSTED_FOR_GOOD = 2;

  static final RateOutcomes NONE = new RateOutcomes(0, 0, 0);

  RateOutcomes plus(Outcome outcome) {
    return switch (outcome) {
      case PASSED -> new RateOutcomes(kept + 1, broken, untrusted);
      case FAILED -> new RateOutcomes(kept, broken + 1, untrusted);
      case INVALID -> new RateOutcomes(kept, broken, untrusted + 1);
    };
  }

  /** Tells whether the drones do not reach this rate. */
  boolean isOutOfReach() {
    return untrusted >= UNTRUSTED_FOR_GOOD && untrusted > kept + broken;
  }

  /** Tells whether another trial is needed to break a tie. */
  boolean isOpen() {
    return kept == broken && !isOutOfReach();
  }

  boolean leansKept() {
    return kept > broken && !isOutOfReach();
  }

  boolean leansBroken() {
    return broken > kept && !isOutOfReach();
  }
}
