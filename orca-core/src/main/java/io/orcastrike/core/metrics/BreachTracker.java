package io.orcastrike.core.metrics;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Tracks, second by second, whether a threshold is breached and for how long in a row.
 *
 * <p>Used by one thread at a time.
 */
final class BreachTracker {
  private final long holdingFor;
  private OptionalLong since = OptionalLong.empty();
  private OptionalLong first = OptionalLong.empty();
  private boolean seen;

  /**
   * Creates a tracker.
   *
   * @param holdingFor how long a breach must last to count
   */
  BreachTracker(Duration holdingFor) {
    this.holdingFor = holdingFor.toSeconds();
  }

  void see(boolean broken, long end) {
    if (!broken) {
      since = OptionalLong.empty();
      return;
    }
    seen = true;
    if (since.isEmpty()) {
      since = OptionalLong.of(end);
    }
    if (first.isEmpty() && end - since.getAsLong() >= holdingFor) {
      first = since;
    }
  }

  /** Tells whether it was broken at all, for however short a time. */
  boolean seen() {
    return seen;
  }

  /** Tells whether it was broken for long enough. */
  boolean held() {
    return first.isPresent();
  }

  /** Returns the second at which the first breach that lasted began. */
  OptionalLong first() {
    return first;
  }
}
