package io.orcastrike.report.internal.capacity;

import io.orcastrike.report.capacity.Capacity.Outcome;

/** How the trials at one load went. */
record LoadOutcomes(int passed, int failed, int invalid) {
  /** One invalid run may be due to a noisy neighbour; two point to the drones. */
  private static final int INVALID_IF_OUT_OF_REACH = 2;

  static final LoadOutcomes NONE = new LoadOutcomes(0, 0, 0);

  LoadOutcomes plus(Outcome outcome) {
    return switch (outcome) {
      case PASSED -> new LoadOutcomes(passed + 1, failed, invalid);
      case FAILED -> new LoadOutcomes(passed, failed + 1, invalid);
      case INVALID -> new LoadOutcomes(passed, failed, invalid + 1);
    };
  }

  /** Tells whether the drones do not reach this load. */
  boolean isOutOfReach() {
    return invalid >= INVALID_IF_OUT_OF_REACH && invalid > passed + failed;
  }

  /** Tells whether another trial is needed to break a tie. */
  boolean isOpen() {
    return passed == failed && !isOutOfReach();
  }

  boolean mostlyPassed() {
    return passed > failed && !isOutOfReach();
  }

  boolean mostlyFailed() {
    return failed > passed && !isOutOfReach();
  }
}
