package io.orcastrike.grpc;

import io.orcastrike.api.internal.Waits;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** The calls of an iteration that are running, and the last failure. Safe for many threads. */
final class OpenCalls {
  /** A stream's status may still be on its way when the test has read the last message. */
  private static final Duration STATUS_WAIT = Duration.ofSeconds(1);

  private final Queue<TimedCall<?, ?>> calls = new ConcurrentLinkedQueue<>();
  private volatile boolean ended;
  private volatile @Nullable CallFailure failure;

  /** Gives streams that are expected to end the time to do so. */
  static void awaitStatus(Waits.Slice ended) throws InterruptedException {
    Waits.inSlices(STATUS_WAIT, ended);
  }

  void requireRunning() {
    if (ended) {
      throw new IllegalStateException(
          "this gRPC channel belongs to an iteration that has ended; create stubs in each"
              + " iteration, and do not keep them in fields or user state");
    }
  }

  void add(TimedCall<?, ?> call) {
    calls.add(call);
  }

  void remove(TimedCall<?, ?> call) {
    calls.remove(call);
  }

  /** Fails the iteration at its end, since the test may never read the call's status. */
  void failed(CallFailure cause) {
    failure = cause;
  }

  void cancelStreams() {
    calls.stream().filter(TimedCall::isStream).forEach(call -> call.cancel("cancelled", null));
  }

  /** Ends all calls, and throws if any has failed. */
  void end() throws InterruptedException, CallFailure {
    ended = true;
    try {
      awaitStatus(this::awaitStreams);
      for (TimedCall<?, ?> call : calls) {
        call.end();
      }
    } catch (InterruptedException e) {
      calls.forEach(call -> call.cancel("the iteration was interrupted", e));
      throw e;
    }
    CallFailure last = failure;
    if (last != null) {
      throw last;
    }
  }

  private boolean awaitStreams(long nanos) throws InterruptedException {
    long until = System.nanoTime() + nanos;
    for (TimedCall<?, ?> call : calls) {
      if (!call.awaitStreamEnd(until - System.nanoTime())) {
        return false;
      }
    }
    return true;
  }
}
