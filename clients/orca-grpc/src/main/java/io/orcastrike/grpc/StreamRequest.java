package io.orcastrike.grpc;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.grpc.Status;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.DeferredRequest;
import io.orcastrike.api.internal.Waits;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The one request that a {@link GrpcStream} counts as. The first outcome that is reported counts.
 *
 * <p>An upload lasts until its status. Any other stream has the time of its opening, since its
 * server may have nothing to say yet.
 *
 * <p>Safe for use by many threads.
 */
final class StreamRequest {
  private final ClientRequest request;
  private final DeferredRequest deferred;
  private final CallTracer tracer;
  private final boolean isUpload;
  private final long begin = System.nanoTime();

  /** Completes with what records the request, which may be known while it is still opening. */
  private final CompletableFuture<Runnable> outcome = new CompletableFuture<>();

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
    var unused = outcome.thenAccept(Runnable::run);
    if (!isUpload && !outcome.isDone()) {
      var unusedTimer =
          Waits.completeAfter(NANOSECONDS.convert(maxSilence), outcome, deferred::record);
    }
  }

  /** Counts the request as a success, with the time of its opening. */
  synchronized void accepted() {
    outcome.complete(deferred::record);
  }

  /** Counts the request with a status that it got at this instant. */
  synchronized void ended(Status status, long nanos, @Nullable Throwable failure) {
    long end = isUpload ? nanos : begin; // a deferred request lasts at least as long as its run
    outcome.complete(
        () -> {
          tracer.report(request, status, end);
          deferred.record(end, failure);
        });
  }
}
