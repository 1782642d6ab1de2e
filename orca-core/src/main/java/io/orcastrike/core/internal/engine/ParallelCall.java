package io.orcastrike.core.internal.engine;

import io.orcastrike.core.internal.recorder.OpenStep;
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

  private final Group group;
  private final SplittableRandom random;
  private long paused;
  private long end;

  /**
   * The step around some calls. It waits for no answer while each call pauses or has ended.
   *
   * <p>Safe for use by many threads.
   */
  static final class Group {
    private final OpenStep step;
    private int busy;

    Group(OpenStep step, int calls) {
      this.step = step;
      this.busy = calls;
    }

    private synchronized void idle() {
      if (--busy == 0) {
        step.idle();
      }
    }

    private synchronized void resume(long nanos) {
      if (busy++ == 0) {
        step.resume(nanos);
      }
    }
  }

  ParallelCall(Object iteration, Group group, SplittableRandom random) {
    this.iteration = iteration;
    this.group = group;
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
      group.idle();
    }
  }

  SplittableRandom random() {
    return random;
  }

  /** Notes that the call that this thread runs, if any, begins a pause. */
  static void idle() {
    if (CURRENT.isBound()) {
      CURRENT.get().group.idle();
    }
  }

  /** Notes that the call that this thread runs, if any, ends a pause at this time of the clock. */
  static void resume(long nanos) {
    if (CURRENT.isBound()) {
      CURRENT.get().group.resume(nanos);
    }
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
