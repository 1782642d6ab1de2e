package io.orcastrike.core.internal.engine;

import io.orcastrike.core.internal.recorder.OpenStep;
import io.orcastrike.core.internal.recorder.StepReport;
import io.orcastrike.result.IterationEvent;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows an iteration outside of a load. It is called on the threads that use the iteration. Times
 * are in nanoseconds.
 */
public interface IterationListener {
  /** The listener of an iteration in a load. */
  IterationListener NONE = new IterationListener() {};

  /** A step begins on the calling thread. */
  default void stepBegan() {}

  /** The calling thread's current step has ended. */
  default void stepEnded(String name, long took, @Nullable Throwable failure, OpenStep step) {}

  /** A deferred request, whose run was reported as a step, has its final time and outcome. */
  default void stepExtended(OpenStep step, long took, @Nullable Throwable failure) {}

  /** A request that was timed elsewhere has ended. */
  default void requestRecorded(
      String name, long took, @Nullable Throwable failure, StepReport report) {}

  /** A phase of a request has ended. */
  default void phaseRecorded(
      String request, String phase, long took, @Nullable Throwable failure) {}

  /** A check was made. */
  default void checked(String name, boolean passed, Supplier<String> note) {}

  /** The iteration is about to pause. Returns for how long it should really wait. */
  default Duration pausing(Duration asked) {
    return asked;
  }

  /** The scenario asks whether the load goes on. Returns the answer. */
  default boolean isActive(boolean inLoad) {
    return inLoad;
  }

  /** Returns what stands for the end of the load. */
  default CompletionStage<?> loadEnd(CompletionStage<?> ofLoad) {
    return ofLoad;
  }

  /** Anything else has happened. */
  default void happened(IterationEvent event) {}
}
