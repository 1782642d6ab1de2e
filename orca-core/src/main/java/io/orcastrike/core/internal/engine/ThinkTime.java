package io.orcastrike.core.internal.engine;

import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;

/**
 * Learns how long a scenario pauses on this drone. A failed iteration skips its remaining pauses,
 * so its user waits for one of them instead. Without pauses, the user waits for the rest of a
 * normal iteration, up to 1 s, since fast failures would multiply the load.
 *
 * <p>Safe for use by many threads.
 */
final class ThinkTime {
  private static final long UNKNOWN = 1_000_000_000L;
  private static final long MAX_REST = 1_000_000_000L;

  private final LongAdder pauses = new LongAdder();
  private final DoubleAdder nanos = new DoubleAdder();
  private final LongAdder successes = new LongAdder();
  private final DoubleAdder successNanos = new DoubleAdder();

  void paused(long length) {
    nanos.add((double) length);
    pauses.increment();
  }

  void succeeded(long length) {
    successNanos.add((double) length);
    successes.increment();
  }

  /** Returns the mean pause in nanoseconds: 0 if the scenario has none, and 1 s while unknown. */
  long mean() {
    long count = pauses.sum();
    if (count > 0) {
      return (long) (nanos.sum() / count);
    }
    return successes.sum() > 0 ? 0 : UNKNOWN;
  }

  /** Returns how many nanoseconds longer a normal iteration lasts than one that has just failed. */
  long rest(long elapsed) {
    return Math.clamp((long) (successNanos.sum() / successes.sum()) - elapsed, 0, MAX_REST);
  }
}
