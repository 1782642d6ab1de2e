package io.orcastrike.grpc;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A call that is a step. It listens on the transport's thread, and passes events on to the stub
 * through an {@link Inbox}.
 *
 * <p>Follows the threading rules of {@link ClientCall}, but any thread may cancel it.
 */
final class TimedCall<Q, R> extends ClientCall<Q, R> {
  /** How many messages of a stream are read ahead. Beyond that, flow control slows the server. */
  private static final int READ_AHEAD = 256;

  private static final Status ABANDONED =
      Status.CANCELLED.withDescription(
          "stream still open at the end of the iteration; read it to its end, or cancel it");
  private static final Status UNANSWERED =
      Status.CANCELLED.withDescription(
          "stream cancelled before the server answered; if that is normal, expect(CANCELLED)");

  private final GrpcClient.Connection connection;
  private final ClientCall<Q, R> call;
  private final MethodDescriptor.MethodType type;
  private final CallRecorder recorder;
  private final OpenCalls calls;
  private final Deadline deadline;
  private final Context context = Context.current();
  private final Executor executor;
  private final boolean blocking;
  private final CountDownLatch closed = new CountDownLatch(1);

  /** Where the test made the call; null for a blocking unary call, which fails on that thread. */
  private final @Nullable Throwable origin;

  private @Nullable Inbox<R> inbox;
  private volatile @Nullable Outcome outcome;
  private volatile @Nullable CallFailure failure;
  private volatile boolean answered;
  private volatile @Nullable Long cancelledAt;
  private volatile boolean abandoned;

  private record Outcome(Status status, Metadata trailers, long nanos) {}

  TimedCall(
      GrpcClient.Connection connection,
      MethodDescriptor<Q, R> method,
      CallOptions options,
      CallRecorder recorder,
      OpenCalls calls) {
    this.connection = connection;
    this.type = method.getType();
    this.recorder = recorder;
    this.calls = calls;
    Executor own = options.getExecutor();
    // gRPC has no public way to tell, so a test pins the name. A stub of a version that changes it
    // is timed like an asynchronous one.
    this.blocking = own != null && own.getClass().getName().endsWith("ThreadlessExecutor");
    this.executor = context.fixedContextExecutor(own == null ? Thread::startVirtualThread : own);
    this.origin = isBlockingUnary() ? null : new Throwable();
    Deadline given = options.getDeadline();
    long nanos = NANOSECONDS.convert(recorder.settings.deadline());
    this.deadline = given == null ? Deadline.after(nanos, NANOSECONDS) : given;
    this.call =
        connection.channel.newCall(
            method, options.withDeadline(deadline).withExecutor(Runnable::run));
  }

  boolean isStream() {
    return type != MethodDescriptor.MethodType.UNARY;
  }

  boolean isBlocking() {
    return blocking;
  }

  private boolean isBlockingUnary() {
    return blocking && !isStream();
  }

  private Inbox<R> inbox() {
    return requireNonNull(inbox, "call not started");
  }

  @Override
  public void start(Listener<R> listener, Metadata headers) {
    inbox = new Inbox<>(this, listener, executor, isBlockingUnary());
    recorder.started(headers, connection.inFlight.incrementAndGet());
    if (!isBlockingUnary()) {
      calls.add(this);
    }
    call.start(new Arrivals(), headers);
    call.request(type.serverSendsOneMessage() ? 2 : READ_AHEAD); // a second response is an error
  }

  @Override
  public void request(int count) {
    inbox().request(count);
  }

  @Override
  public void sendMessage(Q message) {
    Outcome ended = outcome;
    if (ended == null) {
      recorder.sent(message);
      call.sendMessage(message);
    } else if (isStream() && (!ended.status.isOk() || deadline.isExpired())) {
      inbox().discard(); // a test that only writes must learn of the end, too
    }
  }

  @Override
  public boolean isReady() {
    // A blocking writer would otherwise wait forever for a status that only reading releases.
    return call.isReady() || (blocking && outcome != null && inbox().holdsBackStatus());
  }

  @Override
  public void setMessageCompression(boolean enabled) {
    call.setMessageCompression(enabled);
  }

  @Override
  public Attributes getAttributes() {
    return call.getAttributes();
  }

  @Override
  public void halfClose() {
    if (isBlockingUnary()) {
      runAsStep();
    } else if (outcome == null) {
      call.halfClose();
    }
  }

  /** Waits here rather than in the stub, which then finds its response at once. */
  private void runAsStep() {
    try {
      recorder.step(this::awaitResponse);
    } catch (CallFailure e) {
      failure = e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Status.CANCELLED.withDescription("interrupted").withCause(e).asRuntimeException();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
    report(requireNonNull(outcome));
    inbox().drain();
  }

  private void awaitResponse() throws InterruptedException, CallFailure {
    call.halfClose();
    closed.await(); // bounded by the deadline
    Outcome ended = requireNonNull(outcome);
    recorder.stepEnded(ended.status, ended.nanos);
    if (!recorder.isSuccess(ended.status)) {
      throw recorder.failure(ended.status, new Throwable());
    }
  }

  private void report(Outcome ended) {
    CallFailure cause = failure;
    inbox().close(cause == null ? ended.status : ended.status.withCause(cause), ended.trailers);
  }

  @Override
  public void cancel(@Nullable String message, @Nullable Throwable cause) {
    if (cause == null && cancelledAt == null) {
      cancelledAt = System.nanoTime();
    }
    call.cancel(message == null ? "cancelled" : message, cause);
    if (inbox != null) {
      inbox.discard();
    }
  }

  void observerFailed(Throwable cause) {
    cancel("the response observer failed", cause);
    if (outcome != null) { // too late for the step, so the iteration fails
      failure = recorder.failure(Status.CANCELLED.withCause(cause), cause);
      calls.add(this);
    }
  }

  /** Makes room for another message. */
  void consumed() {
    if (!type.serverSendsOneMessage()) {
      call.request(1);
    }
  }

  /**
   * Ends the call with its iteration, and returns its failure, if any.
   *
   * @param until how long a stream that is expected to end may take, by {@link System#nanoTime()}
   */
  @Nullable CallFailure end(long until) throws InterruptedException {
    if (isStream()
        && !isCancelledOnPurpose()
        && !closed.await(until - System.nanoTime(), NANOSECONDS)) {
      abandoned = true;
      call.cancel("abandoned", null);
    }
    closed.await(); // bounded by the deadline
    return failure;
  }

  private boolean isCancelledOnPurpose() {
    return cancelledAt != null || (context.isCancelled() && context.cancellationCause() == null);
  }

  /** Returns the status by which the step is judged. */
  private Status judged(Status status) {
    if (status.getCode() != Status.Code.CANCELLED || !isStream()) {
      return status;
    }
    if (abandoned) {
      return ABANDONED;
    }
    if (isCancelledOnPurpose()) {
      return answered ? Status.OK : UNANSWERED;
    }
    return status;
  }

  private void record(Outcome ended, Throwable place) {
    Status status = judged(ended.status);
    if (abandoned ? !status.isOk() : !recorder.isSuccess(status)) {
      failure = recorder.failure(status, place);
    }
    Long cancelled = cancelledAt;
    recorder.ended(status, cancelled == null ? ended.nanos : cancelled, failure);
    if (failure == null || !isStream()) {
      calls.remove(this); // a failed stream stays, since the test may never read its status
    }
  }

  private final class Arrivals extends Listener<R> {
    @Override
    public void onHeaders(Metadata headers) {
      answered = true;
      inbox().headers(headers);
    }

    @Override
    public void onMessage(R message) {
      recorder.received(message);
      inbox().message(message);
    }

    @Override
    public void onReady() {
      inbox().ready();
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      Outcome ended = new Outcome(recorder.checked(status), trailers, System.nanoTime());
      outcome = ended;
      connection.inFlight.decrementAndGet();
      try {
        if (origin != null) {
          record(ended, origin);
          report(ended);
        }
      } finally {
        closed.countDown();
      }
    }
  }
}
