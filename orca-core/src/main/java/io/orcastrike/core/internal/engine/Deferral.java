package io.orcastrike.core.internal.engine;

import io.orcastrike.api.client.DeferredRequest;
import io.orcastrike.core.internal.recorder.OpenStep;
import io.orcastrike.core.internal.recorder.ScenarioRecorder.Call;
import io.orcastrike.result.IterationOutcome;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds a request between the end of its run and its recording.
 *
 * <p>Used by one thread at a time. The iteration's own thread also calls {@link #requestedBeside},
 * and the thread that ends the iteration calls {@link #recordLeft}.
 */
final class Deferral implements DeferredRequest, DeferredRequests.Request {
  private final IterationSteps steps;
  private final DeferredRequests all;
  private final LongConsumer receivedBytes;

  /** Null before the request has begun. */
  private @Nullable OpenStep step;

  /** The iteration's pauses before the request began. */
  private long earlierPauses;

  /** Null before the request has run, and after it has been recorded. */
  private @Nullable Call held;

  /** When the user first began another request after a pause, while this one was deferred. */
  private volatile long movedOnAt = Long.MAX_VALUE;

  private boolean isIncomplete;

  Deferral(IterationSteps steps, LongConsumer receivedBytes) {
    this.steps = steps;
    this.all = steps.deferred();
    this.receivedBytes = receivedBytes;
  }

  boolean isHeld() {
    return held != null;
  }

  void begin(OpenStep begun) {
    step = begun;
    earlierPauses = all.pauses();
  }

  /** Lets the thread go on after the request has run, without recording it. */
  void hold(String name) {
    Call run = step().call(null, steps.now());
    steps.listener().stepEnded(name, run.took(), run.failure(), step());
    steps.stepRecorder().leave(step(), run.end());
    all.unattended().put(this, run);
    held = run;
  }

  private OpenStep step() {
    return Objects.requireNonNull(step);
  }

  /** Makes the caller the one to record the request, unless another thread already is. */
  private boolean take() {
    return all.unattended().remove(this) != null;
  }

  /** Ends the calling thread's wait for the request, and tells whether there was one. */
  private boolean leave(long now) {
    boolean isResumed = step().equals(steps.stepRecorder().open());
    if (isResumed) {
      steps.stepRecorder().leave(step(), now);
    }
    return isResumed;
  }

  @Override
  public void resume(Duration timeout) {
    if (isHeld() && take()) {
      step().timeout(TimeUnit.NANOSECONDS.convert(timeout));
      all.awaitedAnswer();
      steps.stepRecorder().reopen(step(), steps.now());
    }
  }

  @Override
  public void partArrived(long nanos) {
    Call run = held;
    if (run == null) {
      return;
    }
    long arrived = steps.between(nanos, nanos, null).end();
    if (!isIncomplete && movedOnAt < arrived) {
      record();
      return;
    }
    long now = steps.now();
    all.lastPart(new DeferredRequests.Part(step(), arrived, now));
    if (leave(now)) {
      all.unattended().put(this, interrupted(run));
    }
    incomplete();
  }

  @Override
  public void addReceivedBytes(long bytes) {
    if (isHeld()) {
      receivedBytes.accept(bytes);
    }
  }

  @Override
  public void incomplete() {
    if (held != null) {
      isIncomplete = true;
      all.unattended().replace(this, interrupted(held));
    }
  }

  private static Call interrupted(Call run) {
    return new Call(IterationOutcome.INTERRUPTED, null, run.begin(), run.end(), run.took());
  }

  @Override
  public void sending() {
    if (isHeld() && steps.state().isOwnThread()) {
      step().pausedAtLeast(all.pauses() - earlierPauses);
    }
  }

  @Override
  public void requestedBeside(long nanos) {
    if (steps.state().isOwnThread()
        && movedOnAt == Long.MAX_VALUE
        && all.pauses() > earlierPauses) {
      movedOnAt = nanos;
    }
  }

  @Override
  public void record() {
    if (held != null) {
      end(held);
    }
  }

  @Override
  public void record(long endNanos, @Nullable Throwable failure) {
    Call run = held;
    if (run != null) {
      long end = steps.between(endNanos, endNanos, null).end();
      long took = Math.max(run.took(), step().timeUntil(end));
      end(new Call(failure, run.begin(), Math.max(run.end(), end), took));
    }
  }

  private void end(Call call) {
    held = null;
    steps.listener().stepExtended(step(), call.took(), call.failure());
    DeferredRequests.Part part = all.lastPart();
    if (part != null && part.request().equals(step)) {
      all.lastPart(null);
    }
    boolean isResumed = leave(steps.now());
    if (!steps.state().hasEnded() && (isResumed || take())) {
      steps.recordOnce(step(), call);
    }
  }

  /** Records the request with the time of its run, unless another thread does. */
  void recordRun(@Nullable Throwable failure) {
    Call run = all.unattended().remove(this);
    if (run != null) {
      steps.listener().stepExtended(step(), run.took(), failure);
      steps.recordOnce(step(), new Call(failure, run.begin(), run.end(), run.took()));
    }
  }

  @Override
  public void recordLeft(Call run) {
    if (take() && run.outcome() != IterationOutcome.INTERRUPTED) {
      steps.recordOnce(step(), run);
    }
  }
}
