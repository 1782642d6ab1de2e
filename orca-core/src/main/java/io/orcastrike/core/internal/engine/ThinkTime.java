package io.orcastrike.core.internal.engine;

import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;

/**
 * Learns how long a scenario pauses on this drone. A failed iteration skips its remaining pauses,
 * so its user waits for one of them instead. Without pauses, the user waits for the rest of a
 * normal iteration, since fast failures would multiply the load.
 *
 * <p>Safe for use by many threads.
 */
final class ThinkTime {
  private static final long MAX_WITHOUT_PAUSES = 1_000_000_000L;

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

  /**
   * Returns for how many nanoseconds a user waits after an iteration that failed after some time.
   */
  long afterFailure(long elapsed) {
    long count = pauses.sum();
    if (count > 0) {
      return (long) (nanos.sum() / count);
    }
    long succeeded = successes.sum();
    return succeeded == 0
        ? MAX_WITHOUT_PAUSES
        : Math.clamp((long) (successNanos.sum() / succeeded) - elapsed, 0, MAX_WITHOUT_PAUSES);
  }
}
