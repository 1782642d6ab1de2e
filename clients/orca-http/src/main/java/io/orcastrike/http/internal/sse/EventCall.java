package io.orcastrike.http.internal.sse;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.api.client.DeferredRequest;
import io.orcastrike.api.client.ResponseDetails;
import io.orcastrike.api.internal.BuiltInCounters;
import io.orcastrike.api.internal.conversation.ConversationState;
import io.orcastrike.http.internal.call.Action;
import io.orcastrike.http.internal.call.Call;
import io.orcastrike.http.internal.call.HttpStep;
import io.orcastrike.http.internal.call.Receiver;
import io.orcastrike.http.internal.call.ReplyException;
import io.orcastrike.http.internal.encoding.KeptBody;
import io.orcastrike.http.internal.exchange.DecodedBody;
import io.orcastrike.http.internal.exchange.Reply;
import io.orcastrike.http.internal.session.Client;
import io.orcastrike.http.internal.wire.HttpTimeoutException;
import io.orcastrike.http.internal.wire.WireResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sends the call of an event stream, once for each connection, and starts reading the response.
 *
 * <p>Also decides when the time of the first request ends. The stream only reports what happens:
 * {@link #endNotAwaited}, {@link #lastResponseEnded} or {@link #streamEnded}. The first report that
 * ends the call counts.
 *
 * <p>Used by one thread at a time, and by the thread of a call in the background.
 */
final class EventCall implements Receiver {
  private static final Pattern TYPE = Pattern.compile("(?i)text/event-stream\\s*(;.*)?");
  private static final int NO_CONTENT = 204;

  private final Call call;
  private final Client client;
  private final ConversationState<?> state;
  private final EventReader.Listener listener;
  private final BooleanSupplier hasOwnTimeout;
  private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.CALLING);
  private String lastId;
  private boolean hasAttemptsLeft;
  private volatile @Nullable Reply response;
  private volatile @Nullable EventReader reader;
  private @Nullable Thread background;

  /** The first request, while it belongs to the thread that sends it. */
  private @Nullable DeferredRequest sending;

  /** That request afterwards, until it is known how long it lasts. Guarded by this. */
  private @Nullable DeferredRequest opening;

  /** Whether that is known, which it can be before late headers arrive. Guarded by this. */
  private boolean isDecided;

  /** When the last event that the test has read arrived. Guarded by this. */
  private @Nullable Long lastRead;

  /** The size of the responses before the latest. */
  private long earlierBytes;

  /** Why the call in the background failed, until the test has been told. */
  private volatile @Nullable Exception failure;

  /** How far the latest call has come. Each call leaves {@code CALLING} once. */
  private enum Phase {
    CALLING,
    STREAM,
    NO_STREAM,
    CANCELLED
  }

  EventCall(
      Call call,
      Client client,
      ConversationState<?> state,
      EventReader.Listener listener,
      BooleanSupplier hasOwnTimeout) {
    this.call = call;
    this.client = client;
    this.state = state;
    this.listener = listener;
    this.hasOwnTimeout = hasOwnTimeout;
    this.lastId = Objects.requireNonNullElse(call.request().header("Last-Event-ID"), "");
  }

  /** Sends the call as a step. Unless that opens a stream, the conversation ends. */
  void send() throws IOException, InterruptedException {
    send(call);
  }

  private void send(Call next) throws IOException, InterruptedException {
    try {
      // A kept stream may have moved on to another iteration.
      response = new HttpStep(next, client.user(state.iteration()), this).run().reply();
      EventReader opened = reader;
      if (opened != null && phase.compareAndSet(Phase.CALLING, Phase.STREAM)) {
        handOver();
        state.opened();
        opened.start(client.streams().opened());
      }
    } finally {
      phase.compareAndSet(Phase.CALLING, Phase.NO_STREAM);
      if (!hasStream()) {
        handOver();
        stopReading();
        state.closed();
      }
    }
  }

  /** Leaves the first request to the thread that reads, if it can outlast its headers. */
  private synchronized void handOver() {
    if (sending != null) {
      opening = sending;
      sending = null;
      if (isDecided || !hasStream()) {
        endNotAwaited();
      }
    }
  }

  /** Sends the call on another thread, and waits for its response for at most the given time. */
  void sendInBackground(Duration wait) throws IOException, InterruptedException {
    background =
        Thread.ofVirtual()
            .unstarted(
                () -> {
                  try {
                    send();
                  } catch (IOException | InterruptedException | RuntimeException e) {
                    failure = isCancelled() ? null : e;
                  }
                });
    background.start();
    background.join(wait);
    reportFailure();
  }

  /** Throws, once, if the call in the background has failed. */
  void reportFailure() throws IOException {
    Exception cause = failure;
    if (cause != null) {
      failure = null;
      switch (cause) {
        case IOException e -> throw e;
        case RuntimeException e -> throw e;
        default -> throw new IOException(cause);
      }
    }
  }

  /**
   * Sends the call again, for the events after the given id. The request has a name of its own,
   * since its time ends with the headers.
   *
   * @param isLast whether a failure ends the stream, even if it is no {@linkplain #isRejection
   *     rejection}
   */
  void resume(String id, boolean isLast) throws IOException, InterruptedException {
    hasAttemptsLeft = !isLast;
    lastId = id;
    earlierBytes = receivedBytes();
    reader = null;
    phase.set(Phase.CALLING);
    String header = id.isEmpty() ? null : new String(id.getBytes(UTF_8), ISO_8859_1);
    send(
        call.named(call.name() + " reconnect")
            .withRequest(call.request().withHeader("Last-Event-ID", header)));
  }

  /** A test that stops waiting for late headers does not fail the step. */
  @Override
  public void record(ClientRequest request, Action exchange) throws Exception {
    if (hasAttemptsLeft) {
      attempt(request, exchange);
      return;
    }
    if (response == null) {
      sending = request.defer();
    }
    request.run(
        () -> {
          try {
            exchange.run();
          } catch (IOException | InterruptedException e) {
            if (isRejection(e) || !isCancelled()) {
              throw withAdvice(e);
            }
          }
          return true;
        });
  }

  /** A timeout on the stream comes too late to extend the wait for the headers. */
  private Exception withAdvice(Exception failure) {
    return failure instanceof HttpTimeoutException timeout
            && timeout.isFirstByte()
            && call.request().timeouts().call() == null
        ? new HttpTimeoutException(
            timeout.getMessage()
                + "; to wait longer, put timeout(...) before events(...); it limits the whole"
                + " stream")
        : failure;
  }

  /**
   * Reports that the test waits for an event. Afterwards, the event must be reported as read, or an
   * end must be reported.
   */
  synchronized void awaitEvent(Duration timeout) {
    if (opening != null) {
      opening.resume(timeout);
    }
  }

  /** Reports that the test has read an event that arrived at an instant. */
  synchronized void eventRead(long nanos) {
    lastRead = nanos;
    if (opening != null) {
      opening.partArrived(nanos);
    }
  }

  /**
   * Reports that the test does not read up to the end of the stream. The call ends with the last
   * event that the test has read, or else with its headers.
   */
  synchronized void endNotAwaited() {
    if (lastRead != null) {
      streamEnded(lastRead, null);
      return;
    }
    isDecided = true;
    if (opening != null) {
      opening.record();
      opening = null;
    }
  }

  /** Reports that no response follows this one. It ends the call if the test has read an event. */
  synchronized void lastResponseEnded(EventReader.End end) {
    if (lastRead != null) {
      streamEnded(end.nanos(), end.failure());
    }
  }

  /** Reports that the stream ended for the test at an instant, which ends the call. */
  synchronized void streamEnded(long nanos, @Nullable Exception cause) {
    isDecided = true;
    if (opening != null) {
      opening.addReceivedBytes(receivedBytes());
      opening.record(nanos, cause);
      opening = null;
    }
  }

  private long receivedBytes() {
    EventReader current = reader;
    return earlierBytes + (current == null ? 0 : current.bytesRead());
  }

  /** Reconnects. An attempt that the stream will repeat is no failed request. */
  private void attempt(ClientRequest request, Action exchange)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    try {
      exchange.run();
    } catch (IOException e) {
      if (isRejection(e)) {
        request.record(begin, System.nanoTime(), e);
      } else {
        state.iteration().count(BuiltInCounters.HTTP_RETRIES, 1);
      }
      throw e;
    }
    request.record(begin, System.nanoTime(), null);
  }

  /** Tells whether the server has answered with a failure, after which a browser gives up, too. */
  static boolean isRejection(Exception failure) {
    return failure instanceof ResponseDetails;
  }

  /** Takes over an accepted response if it is an event stream, or else returns its body. */
  @Override
  public @Nullable KeptBody read(WireResponse reply) throws IOException {
    long maxBytes = client.settings().maxBody();
    String type = Objects.requireNonNullElse(reply.head().first("Content-Type"), "");
    if (reply.status() < 300 && reply.status() != NO_CONTENT && TYPE.matcher(type).matches()) {
      if (!call.request().timeouts().isBodyExplicit()) {
        reply.allowSilenceWhile(hasOwnTimeout);
      }
      reader = new EventReader(reply.detach(), maxBytes, lastId, listener);
      return null;
    }
    DecodedBody body = new DecodedBody(reply, call.request().call());
    return call.checks().expects(reply.status()) ? body.keep(maxBytes) : body.firstPiece();
  }

  /** Fails the call's step unless the response is an event stream or has an accepted status. */
  @Override
  public void require(Reply received) throws IOException {
    boolean endsReconnecting = received.status() == NO_CONTENT && response != null;
    if (reader == null && !endsReconnecting && !call.checks().expects(received.status())) {
      throw new NoEventStreamException(received);
    }
  }

  /** Tells whether the test has accepted a response that is no event stream. */
  boolean hasOtherContent() {
    Reply latest = response;
    return reader == null && latest != null && call.checks().expects(latest.status());
  }

  /** Tells whether the latest call has opened a stream. */
  boolean hasStream() {
    return phase.get() == Phase.STREAM;
  }

  /** Tells whether the test has ended the stream while the call was waiting for its response. */
  private boolean isCancelled() {
    return phase.get() == Phase.CANCELLED;
  }

  Reply response() {
    Reply latest = response;
    if (latest == null) {
      throw new IllegalStateException(state.name() + " has no response yet; wait for an event");
    }
    return latest;
  }

  /** Ends the call, and frees its connection. */
  void stop() {
    phase.compareAndSet(Phase.CALLING, Phase.CANCELLED);
    if (background != null) {
      EventReader.stop(background);
    }
    stopReading();
  }

  private void stopReading() {
    EventReader current = reader;
    if (current != null) {
      current.stop();
    }
  }

  private static final class NoEventStreamException extends ReplyException {
    private static final long serialVersionUID = 1;

    NoEventStreamException(Reply response) {
      super(
          "expected text/event-stream, got %s with %s; check the path, and that the request asks for a stream, or accept it with acceptStatus(%s)"
              .formatted(
                  response,
                  response.header("Content-Type").orElse("no Content-Type"),
                  response.status()),
          response);
    }
  }
}
