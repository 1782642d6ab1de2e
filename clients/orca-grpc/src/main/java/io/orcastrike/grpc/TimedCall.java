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
import io.orcastrike.api.internal.conversation.MessageBuffer.Message;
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
  private static final Status ABANDONED =
      Status.CANCELLED.withDescription(
          "stream still open at the end of the iteration; read it to its end, or cancel it");
  static final Status UNANSWERED =
      Status.CANCELLED.withDescription(
          "stream cancelled before the server answered; if that is normal, expect(CANCELLED)");

  private final GrpcClient.Connection connection;
  private final ClientCall<Q, R> call;
  private final MethodDescriptor.MethodType type;
  private final CallRecorder recorder;
  private final SizingMarshaller<Q, R> sizes;
  private final CallTracer tracer;
  private final OpenCalls calls;
  private final Deadline deadline;
  private final Context context = Context.current();
  private final Executor executor;
  private final boolean blocking;
  private final CountDownLatch closed = new CountDownLatch(1);

  /** Where the test made the call; null for a blocking unary call, which fails on that thread. */
  private final @Nullable Throwable origin;

  /** Null for a unary call. */
  private volatile @Nullable StreamRecorder stream;

  /** Null unless the server streams. */
  private @Nullable ReadAhead readAhead;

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
    this.deadline = recorder.settings.deadlineOf(options);
    this.sizes = new SizingMarshaller<>(method);
    this.tracer = new CallTracer(connection, recorder.iteration, this::placed);
    CallOptions timed = options.withDeadline(deadline).withExecutor(Runnable::run);
    this.call =
        connection.channel.newCall(
            type.serverSendsOneMessage() ? method : sizes.method().build(),
            timed.withStreamTracerFactory(tracer));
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
    recorder.started(headers, connection, tracer);
    if (isStream()) {
      stream = recorder.stream();
      readAhead =
          type.serverSendsOneMessage() ? null : new ReadAhead(recorder.settings.buffer(), stream);
    }
    if (!isBlockingUnary()) {
      calls.add(this);
      recorder.reportDeadline(deadline);
    }
    call.start(new Arrivals(), headers);
    call.request(type.serverSendsOneMessage() ? 2 : 1); // a second response is an error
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
      if (stream != null) {
        stream.sent();
      }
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
      recorder.step(deadline, this::awaitResponse);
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
    if (!recorder.settings.isSuccess(ended.status)) {
      throw recorder.failure(ended.status, new Throwable());
    }
  }

  private void report(Outcome ended) {
    CallFailure cause = failure;
    inbox().close(cause == null ? ended.status : ended.status.withCause(cause), ended.trailers);
  }

  @Override
  public void cancel(@Nullable String message, @Nullable Throwable cause) {
    if (cause == null && cancelledAt == null && outcome == null) {
      cancelledAt = System.nanoTime();
    }
    if (stream != null && outcome == null) {
      stream.cancelled();
    }
    call.cancel(message == null ? "cancelled" : message, cause);
    if (inbox != null) {
      inbox.discard();
    }
  }

  void observerFailed(Throwable cause) {
    cancel("the response observer failed", cause);
    if (outcome != null) { // too late for the step, so the iteration fails
      calls.failed(recorder.failure(Status.CANCELLED.withCause(cause), cause));
    }
  }

  /** Makes room for another message. */
  void consumed(long size) {
    if (readAhead != null && readAhead.remove(size)) {
      call.request(1);
    }
  }

  /** Returns false if this is a stream that is expected to end, and does not in the given time. */
  boolean awaitStreamEnd(long nanos) throws InterruptedException {
    return !isStream() || isCancelledOnPurpose() || closed.await(nanos, NANOSECONDS);
  }

  /** Ends the call with its iteration. */
  void end() throws InterruptedException {
    if (!awaitStreamEnd(0)) {
      abandoned = true;
      call.cancel("abandoned", null);
    }
    closed.await(); // bounded by the deadline
  }

  private boolean isCancelledOnPurpose() {
    return cancelledAt != null || (context.isCancelled() && context.cancellationCause() == null);
  }

  /** Returns the status by which the step is judged. */
  private Status judged(Status status) {
    if (status.isOk() || !isStream()) {
      return status;
    }
    if (abandoned) {
      return ABANDONED;
    }
    if (isCancelledOnPurpose()) { // whichever status crossed the cancellation
      return answered ? Status.OK : UNANSWERED;
    }
    return status;
  }

  /** Tells whether something on this side other than {@link #cancel} has ended the call. */
  private boolean isEndedByClient(Status status) {
    return abandoned
        || connection.isClosed()
        || (context.isCancelled() && status.getCode() != Status.Code.DEADLINE_EXCEEDED);
  }

  private void record(Outcome ended, Throwable place) {
    if (stream != null && isEndedByClient(ended.status)) {
      stream.cancelled();
    } else if (stream != null) {
      stream.ended(ended.status);
    }
    Status status = judged(ended.status);
    if (abandoned ? !status.isOk() : !recorder.settings.isSuccess(status)) {
      CallFailure cause = recorder.failure(status, place);
      failure = cause;
      calls.failed(cause);
    }
    Long cancelled = cancelledAt;
    recorder.ended(status, cancelled == null ? ended.nanos : cancelled, failure);
    calls.remove(this);
  }

  private void placed() {
    if (stream != null) {
      stream.opened();
    }
  }

  private final class Arrivals extends Listener<R> {
    @Override
    public void onHeaders(Metadata headers) {
      answered = true;
      inbox().headers(headers);
    }

    @Override
    public void onMessage(R content) {
      Message<R> message = sizes.arrived(content);
      recorder.received(message);
      if (stream != null) {
        stream.received(message.arrived());
      }
      boolean hasRoom = readAhead != null && readAhead.add(message.size());
      inbox().message(message);
      if (hasRoom) {
        call.request(1);
      }
    }

    @Override
    public void onReady() {
      inbox().ready();
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      recorder.receivedTrailers(trailers);
      Outcome ended = new Outcome(recorder.checked(status), trailers, System.nanoTime());
      outcome = ended;
      connection.ended();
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
