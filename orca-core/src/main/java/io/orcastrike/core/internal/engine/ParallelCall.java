package io.orcastrike.core.internal.engine;

import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What one of an iteration's parallel calls has of its own.
 *
 * <p>Used by the call's thread, and afterwards by the one that has waited for it.
 */
final class ParallelCall {
  private static final ScopedValue<ParallelCall> CURRENT = ScopedValue.newInstance();

  /** The state of its iteration, which is only compared. */
  private final Object iteration;

  private final SplittableRandom random;
  private long paused;
  private long end;

  ParallelCall(Object iteration, SplittableRandom random) {
    this.iteration = iteration;
    this.random = random;
  }

  /** Returns the call that this thread runs, if any. */
  static @Nullable ParallelCall current() {
    return CURRENT.isBound() ? CURRENT.get() : null;
  }

  /** Tells whether this thread runs a call of that iteration. */
  static boolean isOf(Object iteration) {
    return CURRENT.isBound() && CURRENT.get().iteration.equals(iteration);
  }

  /** Runs an action as this call, on this thread. */
  <T extends @Nullable Object> T run(Callable<T> action, LongSupplier clock) throws Exception {
    try {
      return ScopedValue.where(CURRENT, this).call(action::call);
    } finally {
      end = clock.getAsLong();
    }
  }

  SplittableRandom random() {
    return random;
  }

  /** Adds a pause to the call that this thread runs, if any. */
  static void paused(long nanos) {
    if (CURRENT.isBound()) {
      CURRENT.get().paused += nanos;
    }
  }

  /** Returns when it ended, in nanoseconds of the run's clock. */
  long end() {
    return end;
  }

  /** Returns when it would have ended without its pauses. */
  long endWithoutPauses() {
    return end - paused;
  }
}
