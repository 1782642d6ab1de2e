package io.orcastrike.core.internal.engine;

import io.orcastrike.api.UsageException;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * What one of an iteration's parallel calls has of its own.
 *
 * <p>Used by the call's thread, and afterwards by the one that has waited for it.
 */
final class ParallelCall {
  private static final ScopedValue<ParallelCall> CURRENT = ScopedValue.newInstance();

  private final IterationSteps steps;
  private final SplittableRandom random;
  private long paused;
  private long end;

  ParallelCall(IterationSteps steps, SplittableRandom random) {
    this.steps = steps;
    this.random = random;
  }

  /** Returns the call that this thread runs, if any. */
  static @Nullable ParallelCall current() {
    return CURRENT.isBound() ? CURRENT.get() : null;
  }

  /** Tells whether this thread runs a call of that iteration. */
  static boolean isOf(IterationState iteration) {
    return CURRENT.isBound() && CURRENT.get().steps.state().equals(iteration);
  }

  /** Returns what runs the action on another thread, inside the open step of this one. */
  <T extends @Nullable Object> Callable<T> of(Callable<T> action) {
    Callable<T> inGroup = steps.stepRecorder().insideOpenStep(action);
    return () -> {
      try {
        return ScopedValue.where(CURRENT, this).call(inGroup::call);
      } catch (UsageException mistake) {
        steps.recordError(null, mistake, false); // another call may have failed first
        throw mistake;
      } finally {
        end = steps.now();
      }
    };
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
