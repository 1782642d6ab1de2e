package io.orcastrike.core.internal.engine;

import io.orcastrike.core.internal.recorder.OpenStep;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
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
   * The step around some calls. It has waited for an answer as long as the call that has run
   * longest without a pause, and waits for none while each call pauses or has ended.
   *
   * <p>Safe for use by many threads.
   */
  static final class Group {
    private final OpenStep step;

    /** Since when each call has run without a pause, the earliest first. */
    private final SequencedMap<ParallelCall, Long> busySince = new LinkedHashMap<>();

    Group(OpenStep step) {
      this.step = step;
    }

    /** Notes that a call begins, or ends a pause, at this time of the run's clock. */
    synchronized void resume(ParallelCall call, long nanos) {
      busySince.putIfAbsent(call, nanos);
      update();
    }

    private synchronized void idle(ParallelCall call) {
      busySince.remove(call);
      update();
    }

    private void update() {
      Map.Entry<ParallelCall, Long> earliest = busySince.firstEntry();
      if (earliest == null) {
        step.idle();
      } else {
        step.resume(Math.max(earliest.getValue(), step.waitingSince()));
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
      group.idle(this);
    }
  }

  SplittableRandom random() {
    return random;
  }

  /** Notes that the call that this thread runs, if any, begins a pause. */
  static void idle() {
    if (CURRENT.isBound()) {
      CURRENT.get().group.idle(CURRENT.get());
    }
  }

  /** Notes that the call that this thread runs, if any, ends a pause at this time of the clock. */
  static void resume(long nanos) {
    if (CURRENT.isBound()) {
      CURRENT.get().group.resume(CURRENT.get(), nanos);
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
