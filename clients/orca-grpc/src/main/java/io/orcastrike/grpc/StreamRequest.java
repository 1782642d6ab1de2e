package io.orcastrike.grpc;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.grpc.Status;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.DeferredRequest;
import io.orcastrike.api.internal.Waits;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The one request that a {@link GrpcStream} counts as. The first outcome that is reported counts.
 *
 * <p>An upload lasts until its status. Any other stream has the time of its opening, since its
 * server may have nothing to say yet.
 *
 * <p>Safe for use by many threads. Its lock lets only one of them at a time use the request.
 */
final class StreamRequest {
  private final ClientRequest request;
  private final DeferredRequest deferred;
  private final CallTracer tracer;
  private final boolean isUpload;
  private final long begin = System.nanoTime();

  private final CompletableFuture<Boolean> silence = new CompletableFuture<>();

  /** What records the request; null until its outcome is known. */
  private @Nullable Runnable outcome;

  /** The thread that opens the stream or waits for its reply. It alone may record the request. */
  private @Nullable Thread waiter = Thread.currentThread();

  StreamRequest(
      ClientRequest request, DeferredRequest deferred, CallTracer tracer, boolean isUpload) {
    this.request = request;
    this.deferred = deferred;
    this.tracer = tracer;
    this.isUpload = isUpload;
  }

  /**
   * Reports that the request has run.
   *
   * @param maxSilence after which a feed counts as accepted, so that its request is not missing
   *     from the results for as long as it is held
   */
  synchronized void opened(Duration maxSilence) {
    release();
    if (isUpload) {
      deferred.incomplete();
    } else if (outcome == null) {
      var _ =
          Waits.completeAfter(NANOSECONDS.convert(maxSilence), silence, true)
              .thenRun(this::accepted);
    }
  }

  /**
   * Reports that the calling thread waits for the reply, so that the request can count as stuck.
   */
  synchronized void resume(Duration timeout) {
    if (outcome == null && waiter == null) {
      waiter = Thread.currentThread();
      deferred.resume(timeout);
    }
  }

  /** Reports that the test sends a message or the end of its messages. */
  synchronized void sending() {
    if (isUpload && outcome == null) {
      deferred.sending();
    }
  }

  /** Ends what {@link #resume} began, and records the wait as a phase. */
  synchronized void waited(String name, long from, long to, @Nullable Throwable failure) {
    ended(failure == null ? Status.OK : statusOf(failure), to, failure);
    release();
    request.phase(name, from, Math.max(0, to - from) + from, failure);
  }

  private static Status statusOf(Throwable failure) {
    return failure instanceof TimeoutException ? Status.DEADLINE_EXCEEDED : Status.CANCELLED;
  }

  private void release() {
    if (Thread.currentThread().equals(waiter)) {
      waiter = null;
      if (outcome != null) {
        outcome.run();
      }
    }
  }

  /** Counts the request as a success, with the time of its opening. */
  void accepted() {
    settle(deferred::record);
  }

  /** Counts the request with a status that it got at this instant. */
  void ended(Status status, long nanos, @Nullable Throwable failure) {
    long end = isUpload ? nanos : begin; // a deferred request lasts at least as long as its run
    settle(
        () -> {
          tracer.report(request, status, end);
          deferred.record(end, failure);
        });
  }

  private synchronized void settle(Runnable recording) {
    if (outcome == null) {
      outcome = recording;
      silence.complete(false);
      if (waiter == null) {
        recording.run();
      }
    }
  }
}
