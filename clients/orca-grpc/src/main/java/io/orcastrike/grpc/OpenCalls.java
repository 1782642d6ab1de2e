package io.orcastrike.grpc;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** The calls of an iteration that are running, and the last failure. Safe for many threads. */
final class OpenCalls {
  private final Queue<TimedCall<?, ?>> calls = new ConcurrentLinkedQueue<>();
  private volatile boolean ended;
  private volatile @Nullable CallFailure failure;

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
  void end(Duration statusWait) throws InterruptedException, CallFailure {
    ended = true;
    long until = System.nanoTime() + statusWait.toNanos();
    try {
      for (TimedCall<?, ?> call : calls) {
        call.end(until);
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
}
