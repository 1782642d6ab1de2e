package io.orcastrike.grpc;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.orcastrike.api.Conversation;
import io.orcastrike.api.Experimental;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Wait;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.DeferredRequest;
import io.orcastrike.api.client.RequestDetails;
import io.orcastrike.api.internal.CheckReturnValue;
import io.orcastrike.api.internal.ClientLimitTimeoutException;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.api.internal.conversation.ConversationState;
import io.orcastrike.api.internal.conversation.MessageBuffer;
import io.orcastrike.api.internal.conversation.MessageBuffer.Message;
import io.orcastrike.api.internal.conversation.MessageWait;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC stream without a deadline, on which the test waits for messages. {@link
 * GrpcChannel#stream} opens it.
 *
 * <pre>{@code
 * var chat = grpc.channel(it).stream(ChatGrpc.getTalkMethod());
 * chat.step("answer").after(() -> chat.send(question)).await(Line::hasAnswer);
 * }</pre>
 *
 * <p>OK and the {@linkplain GrpcChannel#expect expected} codes end it normally; any other status is
 * a loss. Closing cancels it, but first waits for the status: after {@link #halfClose} as described
 * there, and otherwise up to a second if nothing has arrived since the last message was sent. Of
 * the messages that no wait has taken, the newest are kept in a {@linkplain GrpcBuilder#buffer
 * buffer}.
 *
 * <p>Safe for use by many threads, if one at a time sends.
 *
 * @param <Q> the type of the requests
 * @param <R> the type of the responses
 */
@Experimental
public final class GrpcStream<Q, R> implements Conversation<R> {
  final ConversationState<R> state;
  final StreamRequest request;
  private final CallTracer tracer;
  private final GrpcClient.Connection connection;
  private final MethodDescriptor<Q, R> method;
  private final CallSettings settings;
  private final SizingMarshaller<Q, R> sizes;
  private final Throwable origin = new Throwable();
  private final Arrivals arrivals = new Arrivals();
  private final long due;

  /** Its own lock, since closing may coincide with sending. */
  private final ClientCall<Q, R> call;

  /** Wakes the sender when the call becomes ready, or ends. */
  private final Semaphore changed = new Semaphore(0);

  /** Null until the stream has a place on a connection. */
  private volatile @Nullable StreamRecorder recorder;

  /** Why the stream could not be opened. */
  private volatile @Nullable Status refusal;

  private volatile Metadata trailers = new Metadata();

  /** When the last message arrived. */
  private volatile @Nullable Long repliedAt;

  /** When the test called {@link #halfClose}; null unless it counts on a status. */
  private volatile @Nullable Long statusAskedAt;

  private volatile boolean halfClosed;
  private volatile boolean inFirstIteration = true;

  /** Whether nothing has arrived since the test last sent a message. */
  private volatile boolean unanswered;

  GrpcStream(
      Iteration iteration,
      GrpcClient.Connection connection,
      MethodDescriptor<Q, R> method,
      CallSettings settings,
      ClientRequest opening,
      DeferredRequest deferred) {
    this.connection = connection;
    this.method = method;
    this.settings = settings;
    this.due = System.nanoTime() - opening.delay().toNanos();
    this.tracer = new CallTracer(connection, iteration, () -> {});
    this.request = new StreamRequest(opening, deferred, tracer, isUpload());
    this.sizes = new SizingMarshaller<>(method);
    // All types are the same on the wire, but gRPC reports readiness only if the client streams.
    this.call =
        connection.channel.newCall(
            sizes.method().setType(MethodType.BIDI_STREAMING).build(),
            CallOptions.DEFAULT.withExecutor(Runnable::run).withStreamTracerFactory(tracer));
    this.state =
        new ConversationState<>(
            iteration,
            StreamRecorder.PROTOCOL,
            "gRPC stream %s at %s".formatted(method.getFullMethodName(), settings.target()),
            new MessageBuffer<>(
                settings.buffer().messages(),
                settings.buffer().bytes(),
                "raise buffer(...) of the gRPC client, or read the messages sooner"));
  }

  /** Starts the call, and waits until it has a place on a connection. */
  GrpcStream<Q, R> open(ClientRequest opening, @Nullable Q onlyRequest)
      throws IOException, InterruptedException, TimeoutException {
    opening.describe(() -> new RequestDetails(method.getFullMethodName()));
    Metadata headers = new Metadata();
    settings.addTo(headers, state.iteration());
    state.onClose(this::cancel);
    ClientIteration.of(state.iteration()).onEnd(this::leaveFirstIteration);
    connection.started(state.iteration());
    call.start(arrivals, headers);
    call.request(1);
    boolean inTime = await(() -> recorder != null || refusal != null);
    tracer.reportWait(opening);
    if (!inTime) {
      state.close();
      throw tracer.isHeldBack()
          ? new ClientLimitTimeoutException(timedOut("opening", CallTracer.NEVER_SENT))
          : timeout("opening", "the connection was not ready; check that the server is up");
    }
    Status refused = refusal;
    if (refused != null) {
      tracer.report(opening, refused, System.nanoTime());
      throw settings.failure(refused, trailers, method, origin);
    }
    if (!isUpload() && !settings.isSuccess(TimedCall.UNANSWERED)) {
      connection.feeds().opened(method);
    }
    if (onlyRequest != null && write(onlyRequest)) {
      endSending();
    }
    return this;
  }

  /**
   * Sends a message. While the server is not reading, this waits for at most the client's
   * {@linkplain GrpcBuilder#deadline deadline}.
   *
   * @throws IOException if the stream has ended
   * @throws TimeoutException if flow control holds the message back for too long
   * @throws IllegalStateException on a server stream, or after {@link #halfClose}
   */
  public void send(Q message) throws IOException, InterruptedException, TimeoutException {
    if (halfClosed && !state.isClosing()) {
      throw new IllegalStateException(
          "cannot send on %s: it is half-closed".formatted(state.name()));
    }
    leaveOutPauses();
    if (!await(() -> !state.isOpen() || call.isReady())) {
      TimeoutException failure = timeout("send on", "the server is not reading");
      request.ended(Status.DEADLINE_EXCEEDED, System.nanoTime(), failure);
      throw failure;
    }
    if (!write(message)) {
      throw state.failure();
    }
  }

  /** Returns false if the stream has ended. */
  private boolean write(Q message) {
    settings.guard().check(null, () -> String.valueOf(message), "message");
    Iteration iteration = state.iteration();
    synchronized (call) {
      if (!isWritable()) {
        return false;
      }
      unanswered = true;
      call.sendMessage(message);
    }
    requireNonNull(recorder).sent();
    ClientIteration.of(iteration).exchange(() -> "sent to " + state.name() + "\n" + message);
    return true;
  }

  /**
   * Tells the server that no more messages will be sent. The server's messages still arrive.
   *
   * <p>Closing then waits for the status. If the server sends neither that nor a message for the
   * client's {@linkplain GrpcBuilder#deadline deadline}, the stream fails with DEADLINE_EXCEEDED.
   * If messages still arrive when the deadline has passed, the stream is a feed, and is cancelled
   * with a warning. Closing waits only a second if the test {@linkplain GrpcChannel#expect expects}
   * CANCELLED, has {@linkplain #hold held} the stream, or has had a wait fail.
   */
  public void halfClose() {
    if (!halfClosed && !settings.isSuccess(TimedCall.UNANSWERED)) {
      statusAskedAt = System.nanoTime();
    }
    endSending();
  }

  private void endSending() {
    leaveOutPauses();
    synchronized (call) {
      if (isWritable() && !halfClosed) {
        call.halfClose();
      }
      halfClosed = true;
    }
  }

  /** A server that waits for the rest of an upload is not slow. */
  private void leaveOutPauses() {
    if (!halfClosed && repliedAt == null) {
      request.sending();
    }
  }

  private boolean isUpload() {
    return method.getType().serverSendsOneMessage();
  }

  private boolean isWritable() {
    return state.isOpen() && !state.isClosing();
  }

  private boolean await(BooleanSupplier condition) throws InterruptedException {
    return await(condition, NANOSECONDS.convert(settings.deadline()));
  }

  private boolean await(BooleanSupplier condition, long nanos) throws InterruptedException {
    long end = System.nanoTime() + nanos;
    changed.drainPermits();
    while (!condition.getAsBoolean()) {
      if (!changed.tryAcquire(end - System.nanoTime(), NANOSECONDS)) {
        return false;
      }
    }
    return true;
  }

  private TimeoutException timeout(String action, String advice) {
    return new TimeoutException(timedOut(action, advice));
  }

  private String timedOut(String action, String advice) {
    return "%s %s timed out after %s: %s"
        .formatted(action, state.name(), Formats.duration(settings.deadline()), advice);
  }

  @Override
  @CheckReturnValue
  public Wait<R> step(String name) {
    return new StreamWait(name);
  }

  @Override
  public void hold() throws IOException, InterruptedException {
    statusAskedAt = null;
    state.hold();
  }

  @Override
  public boolean isOpen() {
    return state.isOpen();
  }

  @Override
  public void close() throws IOException {
    awaitStatus();
    state.close();
  }

  private void leaveFirstIteration() {
    inFirstIteration = false;
    if (state.isKept()) {
      endRequest(); // it cannot outlast its iteration
    } else {
      awaitStatus();
    }
  }

  /** Cancelling at once would discard what the test has sent, or hide how the server answers it. */
  private void awaitStatus() {
    if ((halfClosed || unanswered) && !method.getType().clientSendsOneMessage()) {
      // A server that answers only once would take half of an upload for all of it.
      if (!isUpload() && !Thread.currentThread().isInterrupted()) {
        endSending();
      }
      awaitEnd();
    }
  }

  private void awaitEnd() {
    long begin = System.nanoTime();
    try {
      do {
        OpenCalls.awaitStatus(nanos -> await(() -> !state.isOpen(), nanos));
      } while (isOpen() && keepsWaiting(begin));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Decides on a stream that has no status yet, and fails it if that is overdue. Only a message
   * after both the deadline and the start of the wait shows a feed, since a server may acknowledge
   * or report progress before it fails. So the wait lasts for about two deadlines at most.
   */
  private boolean keepsWaiting(long begin) {
    Long asked = statusAskedAt;
    if (asked == null) {
      return false;
    }
    long limit = NANOSECONDS.convert(settings.deadline());
    long last = asked + Math.max(0, requireNonNullElse(repliedAt, asked) - asked);
    if (!isUpload() && last - asked >= limit && last - begin >= 0) {
      connection.feeds().neverEnded(method);
      return false;
    }
    if (System.nanoTime() - last >= limit) {
      arrivals.end(
          Status.DEADLINE_EXCEEDED.withDescription(
              "no status or message for %s after halfClose(); if that is normal, expect(CANCELLED)"
                  .formatted(Formats.duration(settings.deadline()))));
      return false;
    }
    ClientIteration.of(state.iteration())
        .request(settings.stepOf(method))
        .mayWait(Duration.ofNanos(last - begin).plus(settings.deadline()));
    return true;
  }

  /** Counts the request, if the server's status has not done so. */
  private void endRequest() {
    Long replied = repliedAt;
    if (isUpload() && replied != null) {
      request.ended(Status.OK, replied, null);
    } else if (isUpload() && isOpen() && state.isClosing()) {
      Status status = TimedCall.UNANSWERED;
      request.ended(
          status,
          System.nanoTime(),
          settings.isSuccess(status) ? null : settings.failure(status, trailers, method, origin));
    } else {
      request.accepted();
    }
  }

  private void cancel() {
    try {
      endRequest();
    } finally {
      StreamRecorder opened = recorder;
      if (opened != null) {
        opened.cancelled();
      }
      synchronized (call) {
        call.cancel("closed", null);
      }
    }
  }

  /** A wait is a request, unless it is the last part of an upload's request. */
  private final class StreamWait extends MessageWait<R> {
    private final String name;

    StreamWait(String name) {
      super(state, name, String::valueOf);
      this.name = name;
    }

    @Override
    protected R measure(ClientRequest own, Duration limit, Callable<R> wait) throws Exception {
      try {
        return isUpload() && inFirstIteration
            ? finishUpload(limit, wait)
            : own.run(() -> withStatus(own, wait));
      } catch (Exception e) {
        statusAskedAt = null; // one hang is one failure, and one wait
        throw e;
      }
    }

    private R withStatus(ClientRequest own, Callable<R> wait) throws Exception {
      try {
        return wait.call();
      } catch (CallFailure e) {
        own.responded(Status.fromCodeValue(e.status()).getCode().name(), 0, 0);
        throw e;
      }
    }

    private R finishUpload(Duration limit, Callable<R> wait) throws Exception {
      long begin = System.nanoTime();
      request.resume(limit);
      R reply;
      try {
        reply = wait.call();
      } catch (Throwable e) {
        request.waited(name, begin, System.nanoTime(), e);
        throw e;
      }
      awaitEnd(); // an error status can still follow the reply
      request.waited(name, begin, requireNonNull(repliedAt), null);
      return reply;
    }
  }

  /** Runs on the transport's thread, so it never waits. */
  private final class Arrivals extends ClientCall.Listener<R> {
    /** Completes when the last message is in the buffer. */
    private CompletableFuture<?> delivery = CompletableFuture.completedFuture(true);

    private StreamRecorder opened() {
      StreamRecorder opened = recorder;
      if (opened == null) {
        state.opened();
        opened = new StreamRecorder(state::recorder, method, settings, due);
        opened.opened();
        recorder = opened;
        changed.release();
      }
      return opened;
    }

    @Override
    public void onReady() {
      opened();
      changed.release();
    }

    @Override
    public void onHeaders(Metadata headers) {
      connection.feeds().answered(method);
    }

    @Override
    public void onMessage(R content) {
      Message<R> message = sizes.arrived(content);
      unanswered = false;
      repliedAt = message.arrived();
      if (!isUpload()) {
        request.accepted();
      }
      opened().received(message.arrived());
      if (state.buffer().offer(message)) {
        call.request(1);
      } else {
        delivery = CompletableFuture.runAsync(() -> put(message), Thread::startVirtualThread);
      }
    }

    private void put(Message<R> message) {
      try {
        if (state.buffer().put(message, state.recorder()::dropped)) {
          opened().resumed();
        }
        call.request(1);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      GrpcStream.this.trailers = trailers;
      connection.ended();
      delivery = delivery.thenRun(() -> end(status));
    }

    private void end(Status status) {
      Supplier<CallFailure> error = () -> settings.failure(status, trailers, method, origin);
      if (recorder == null) {
        refusal = status;
        state.closed();
      } else if (connection.isClosed() || state.isClosing()) {
        opened().cancelled();
        state.closed();
      } else {
        connection.feeds().answered(method);
        opened().ended(status);
        ClientIteration.of(state.iteration())
            .exchange(
                () ->
                    "%s ended with %s\n%s"
                        .formatted(state.name(), CallFailure.text(status), Trailers.text(trailers))
                        .stripTrailing());
        // One exception for the request and the iteration, so that the error counts once.
        CallFailure failure = settings.isSuccess(status) ? null : error.get();
        request.ended(status, System.nanoTime(), failure);
        if (failure == null) {
          state.ended(status.getCode().name(), error);
        } else {
          state.failed(status.getCode().name(), () -> failure);
        }
      }
      changed.release();
    }
  }
}
