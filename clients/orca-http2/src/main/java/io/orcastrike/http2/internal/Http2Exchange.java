package io.orcastrike.http2.internal;

import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import io.orcastrike.http.internal.wire.ExchangePhase;
import io.orcastrike.http.internal.wire.Http2Connector;
import io.orcastrike.http.internal.wire.IdleClock;
import io.orcastrike.http.internal.wire.PhaseTimings;
import io.orcastrike.http.internal.wire.RequestBody;
import io.orcastrike.http.internal.wire.ResponseHead;
import io.orcastrike.http.internal.wire.Timeouts;
import io.orcastrike.http.internal.wire.WireRequest;
import io.orcastrike.http.internal.wire.WireResponse;
import io.orcastrike.http2.internal.Inbox.Failure;
import io.orcastrike.http2.internal.Inbox.Resend;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A request and its response on one stream, as the user's thread sees them. It owns a reserved
 * stream of its connection until it is released.
 */
final class Http2Exchange extends Blocked {
  /** The most bytes of a request that wait for the server's window or for the socket. */
  private static final int MAX_UNSENT = 256 * 1024;

  /** The most bytes of a response that are accepted beyond the window during an upload. */
  private static final int MAX_READ_AHEAD = 16 * 1024 * 1024;

  private final Http2Pool pool;
  private final Http2Connector connector;
  private final Http2Connection connection;
  private final WireRequest request;
  private final PhaseTimings timings;
  private final Timeouts timeouts;
  private final Inbox inbox = new Inbox();
  private final AtomicInteger unsent = new AtomicInteger();
  private final StreamState stream = new StreamState(this);

  private ExchangePhase part = ExchangePhase.SENDING;
  private @Nullable Upload upload;
  private boolean begun;
  private int readAhead;

  Http2Exchange(
      Http2Pool pool, Http2Connection connection, WireRequest request, PhaseTimings timings) {
    this.pool = pool;
    this.connector = pool.connector();
    this.connection = connection;
    this.request = request;
    this.timings = timings;
    this.timeouts = timings.timeouts(connector.settings());
  }

  Inbox inbox() {
    return inbox;
  }

  /** Sends the request with this body, and waits for the head of the response. */
  WireResponse run(@Nullable RequestBody body) throws IOException {
    connector.watcher().add(this);
    timeouts.limit(this, timings);
    boolean kept = false;
    try {
      WireResponse response = response(body == null ? sendHead() : send(body));
      kept = true;
      return response;
    } catch (IOException e) {
      throw failed(e);
    } finally {
      if (!kept) {
        release(true);
      }
    }
  }

  private long sendHead() {
    long begin = System.nanoTime();
    begun = true;
    connection.send(stream, headers(), null, true);
    return begin;
  }

  private long send(RequestBody body) throws IOException {
    long begin = System.nanoTime();
    upload = new Upload(this, body);
    try {
      upload.run();
      awaitUnsentBelow(1);
    } catch (IOException e) {
      if (!isUploadStopped() || isAborted()) {
        throw e;
      }
    }
    if (inbox.head() == null) {
      requireNoFailure();
    }
    long sent = inbox.head() == null ? System.nanoTime() : Math.max(begin, inbox.headAt());
    timings.sending(sent - begin);
    return sent;
  }

  private Http2Headers headers() {
    Http2Headers headers = new DefaultHttp2Headers(false, 2); // validated; never looked up
    request.forEachHttp2Field(connector.origin(), headers::add);
    return headers;
  }

  /** Sends a piece of the body, and the head before the first. Waits while too much is unsent. */
  void send(byte[] piece, boolean isLast) throws IOException {
    awaitUnsentBelow(MAX_UNSENT);
    if (isUploadStopped()) {
      throw new IOException("the target rejected the request before it was fully sent");
    }
    unsent.addAndGet(piece.length);
    connection.send(stream, begun ? null : headers(), piece, isLast);
    timings.sent(piece.length);
    begun = true;
  }

  private void awaitUnsentBelow(int limit) throws IOException {
    await(
        part,
        () -> {
          readAhead();
          return unsent.get() < limit || isUploadStopped();
        });
  }

  /** Keeps the response's window open, since a server that echoes stops reading otherwise. */
  private void readAhead() {
    int more = Math.min(inbox.buffered(), MAX_READ_AHEAD) - readAhead;
    if (more > 0) {
      readAhead += more;
      consumed(more);
    }
  }

  /** Returns how many bytes of the response were reported as consumed during the upload. */
  int consumedEarly() {
    return readAhead;
  }

  /** Called by the event loop when a piece has left, or never will. */
  void sent(int count) {
    unsent.addAndGet(-count);
    wake();
  }

  /** Many servers start a successful response early, so that does not stop the upload. */
  private boolean isUploadStopped() {
    Http2Headers head = inbox.head();
    return stream.isClosed() || (head != null && head.status().charAt(0) != '2');
  }

  private WireResponse response(long sent) throws IOException {
    await(ExchangePhase.FIRST_BYTE, () -> inbox.head() != null || inbox.isOver());
    if (inbox.head() == null) {
      requireNoFailure();
    }
    Http2Headers headers = Objects.requireNonNull(inbox.head());
    timings.firstByte(Math.max(inbox.headAt() - sent, 0));
    int status = Integer.parseInt(headers.status().toString());
    ResponseHead head = ResponseHead.ofHttp2(status, headers);
    boolean isEmpty = request.method().equals("HEAD") || status == 204 || status == 304;
    Download body = new Download(this, timings, isEmpty ? 0 : head.contentLength());
    part = ExchangePhase.BODY;
    return new WireResponse(status, head, true, body, connector.origin());
  }

  /** Waits for a condition, within the timeout of a phase. */
  void await(ExchangePhase phase, BooleanSupplier condition) throws IOException {
    part = phase;
    dueAt(System.nanoTime() + phase.limit(timeouts).toNanos());
    await(condition);
    notDue();
  }

  void requireNoFailure() throws IOException {
    Failure failure = inbox.failure();
    if (failure != null) {
      throw failure.cause();
    }
  }

  /** Lets the server send this many more bytes. */
  void consumed(int count) {
    connection.consumed(stream, count);
  }

  /** Returns an exception that names the phase, the origin and the cause. */
  IOException failed(IOException cause) {
    String detail = resend() == Resend.IF_IDEMPOTENT ? IdleClock.describe(stream.idle) : "";
    return cause instanceof Http2Connector.NotOfferedException
        ? connector.notOffered()
        : part.failure(this, connector.origin(), timeouts, pool.isClosed(), cause, detail);
  }

  private boolean isAborted() {
    return isOverdue() || pool.isClosed() || Thread.currentThread().isInterrupted();
  }

  /** Tells whether the request may be sent again, now that it has failed. */
  Resend resend() {
    Failure failure = inbox.failure();
    return failure == null || isAborted() ? Resend.NEVER : failure.resend();
  }

  /** Returns the body for another attempt, or throws if it is lost. */
  RequestBody bodyToResend(IOException failure) throws IOException {
    RequestBody body = Objects.requireNonNull(upload).again();
    if (body == null) {
      throw new IOException(
          failure.getMessage() + "; the streamed request body cannot be resent", failure);
    }
    return body;
  }

  /** Ends the exchange, and resets its stream if that is still open. */
  void release(boolean keepsConnection) {
    connector.watcher().remove(this);
    if (!keepsConnection) {
      connection.retire();
    }
    if (!stream.isClosed()) {
      connection.cancel(stream, isOverdue());
    }
  }
}
