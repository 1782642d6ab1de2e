package io.orcastrike.core.internal.engine;

import io.orcastrike.api.client.DeferredRequest;
import io.orcastrike.core.internal.recorder.ScenarioRecorder.Call;
import io.orcastrike.core.internal.recorder.StepRecorder.OpenStep;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds a request between the end of its run and its recording.
 *
 * <p>Used by one thread at a time.
 */
final class Deferral implements DeferredRequest {
  private final IterationSteps steps;
  private final LongConsumer receivedBytes;

  /** Null before the request has run, and after it has been recorded. */
  private @Nullable Held held;

  private boolean isIncomplete;

  private record Held(OpenStep step, Call run) {}

  Deferral(IterationSteps steps, LongConsumer receivedBytes) {
    this.steps = steps;
    this.receivedBytes = receivedBytes;
  }

  boolean isHeld() {
    return held != null;
  }

  void hold(OpenStep step, Call run) {
    held = new Held(step, run);
  }

  @Override
  public void resume(Duration timeout) {
    Held request = held;
    if (request != null && steps.takeDeferred(request.step())) {
      request.step().timeout(TimeUnit.NANOSECONDS.convert(timeout));
      steps.resumeDeferred(request.step());
    }
  }

  @Override
  public void partArrived(long nanos) {
    Held request = held;
    if (request == null) {
      return;
    }
    long arrived = steps.between(nanos, nanos, null).end();
    if (!isIncomplete && request.step().hasMovedOnBefore(arrived)) {
      record();
    } else {
      isIncomplete = true;
      steps.partRead(request.step(), request.run(), arrived);
    }
  }

  @Override
  public void addReceivedBytes(long bytes) {
    if (isHeld()) {
      receivedBytes.accept(bytes);
    }
  }

  @Override
  public void incomplete() {
    Held request = held;
    if (request != null) {
      isIncomplete = true;
      steps.interruptIfLeft(request.step(), request.run());
    }
  }

  @Override
  public void sending() {
    Held request = held;
    if (request != null) {
      steps.trail().leaveOutPauses(request.step());
    }
  }

  @Override
  public void record() {
    Held request = held;
    if (request != null) {
      held = null;
      steps.endDeferred(request.step(), request.run());
    }
  }

  @Override
  public void record(long endNanos, @Nullable Throwable failure) {
    Held request = held;
    if (request != null) {
      held = null;
      Call run = request.run();
      long end = steps.between(endNanos, endNanos, null).end();
      long took = Math.max(run.took(), request.step().timeUntil(end));
      steps.endDeferred(
          request.step(), new Call(failure, run.begin(), Math.max(run.end(), end), took));
    }
  }
}
