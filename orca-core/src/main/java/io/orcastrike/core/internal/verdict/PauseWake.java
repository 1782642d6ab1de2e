package io.orcastrike.core.internal.verdict;

import io.orcastrike.core.internal.metrics.Second;

/**
 * The seconds after a pause whose counts cannot be told apart. Iterations that outlast a pause end
 * among those that began after it, earlier in the time of the load than they would have. So until
 * the longest of them is over, some seconds have too many and others too few. Their sum is right.
 *
 * <p>Used by one thread at a time.
 */
final class PauseWake {
  /** When the latest pause began, in the time of the load. */
  private int start;

  private long pauseMicros;
  private boolean isOutlasted;
  private double end;

  /**
   * Adds a second. Call once for each, in order.
   *
   * @param longestMicros the longest successful iteration so far
   */
  void add(LoadClock clock, Second second, long longestMicros) {
    if (clock.isPaused(second.number())) {
      start = clock.at(second.number());
      pauseMicros = (clock.place(second.number()) + 1L - start) * 1_000_000;
      isOutlasted = second.counts().oldestMicros() >= pauseMicros;
    } else if (isOutlasted && longestMicros > pauseMicros) {
      double last = start + longestMicros / 1e6;
      end = clock.at(second.end()) < last ? Math.max(end, last) : end;
    }
  }

  /** Tells whether the latest second, which ends at this time of the load, ends in a wake. */
  boolean covers(int time) {
    return time < end;
  }

  /** Tells whether any second has. */
  boolean occurred() {
    return end > 0;
  }
}
