package io.orcastrike.http.internal.wire;

import java.io.EOFException;
import java.io.IOException;
import java.util.Locale;

/** A request and its response on a connection, to the end of the response's head. */
final class WireExchange {
  private static final int MAX_INTERIMS = 16;

  private final HttpConnection connection;
  private final WireRequest request;
  private final PhaseTimings timings;
  private HeadParser parser = new HeadParser();
  private int interims;
  private boolean complete;

  /** Whether the body could not be produced, which is no fault of the connection. */
  private boolean hasOwnFault;

  private ExchangePhase part = ExchangePhase.SENDING;

  WireExchange(HttpConnection connection, WireRequest request, PhaseTimings timings) {
    this.connection = connection;
    this.request = request;
    this.timings = timings;
  }

  /**
   * Sends the request and reads the head.
   *
   * @throws UnansweredException if it should be sent again, on another connection
   */
  WireResponse run() throws IOException {
    connection.beginCall(timings);
    long begin = System.nanoTime();
    boolean kept = false;
    try {
      WireResponse reply =
          request.body() == null ? withoutBody(begin) : withBody(request.body(), begin);
      kept = true;
      return reply;
    } catch (IOException e) {
      if (!isUnanswered()) {
        throw connection.failed(part, e);
      }
      IdleClock clock = connection.idleClock();
      clock.closedAt(System.nanoTime());
      if (!request.isRepeatable()) {
        throw connection.failed(part, e, IdleClock.describe(clock.restUntil(begin)));
      }
      kept = true;
      throw new UnansweredException(e);
    } finally {
      if (!kept) {
        connection.done(false);
      }
    }
  }

  /**
   * Tells, without blocking, whether the target has rejected the request or closed the connection.
   * Many servers start a successful response early, so that does not count.
   */
  boolean isRefused() throws IOException {
    ReceiveBuffer input = connection.input();
    while (!isComplete() && !input.isAtEnd()) {
      if (!input.fillNow()) {
        return false;
      }
    }
    return input.isAtEnd() || parser.status() >= 300;
  }

  /** Writes the start of one array, and then a part of another. */
  void write(byte[] head, int headLength, byte[] bytes, int from, int count) throws IOException {
    connection.dueIn(ExchangePhase.SENDING, System.nanoTime());
    if (headLength == 0) {
      connection.socket().write(bytes, from, count);
    } else {
      connection.socket().write(head, headLength, bytes, from, count);
    }
  }

  private WireResponse withoutBody(long begin) throws IOException {
    part = ExchangePhase.FIRST_BYTE;
    connection.dueIn(part, begin);
    byte[] head = request.head();
    connection.socket().write(head, 0, head.length);
    return reply(begin, false);
  }

  private WireResponse withBody(RequestBody body, long begin) throws IOException {
    RequestOutputStream output =
        new RequestOutputStream(this, timings, request.head(), body.length().orElse(-1));
    IOException stopped = null;
    try {
      body.writeTo(output);
      output.finish();
    } catch (IOException e) {
      if (!output.isStopped() || connection.isAborted()) {
        hasOwnFault = !output.isStopped();
        throw e;
      }
      stopped = e;
    }
    long sent = System.nanoTime();
    timings.sending(sent - begin);
    part = ExchangePhase.FIRST_BYTE;
    connection.dueIn(part, sent);
    try {
      return reply(sent, output.isStopped());
    } catch (IOException e) {
      if (stopped != null) {
        part = ExchangePhase.SENDING;
        stopped.addSuppressed(e);
        throw stopped;
      }
      throw e;
    }
  }

  private WireResponse reply(long sent, boolean stopped) throws IOException {
    ReceiveBuffer input = connection.input();
    while (!isComplete()) {
      checkLength(input.buffered());
      if (input.isAtEnd() || !input.fill()) {
        throw new EOFException(
            input.buffered() == 0
                ? "connection closed"
                : "connection closed while reading headers");
      }
    }
    connection.notDue();
    checkLength(parser.length());
    timings.firstByte(Math.max(input.filledAt() - sent, 0));
    ResponseHead head = parser.head(input.bytes(), input.from());
    input.skip(parser.length());
    if (connection.isFresh()) {
      connection.idleClock().read(head);
    }
    if (parser.status() == 101) {
      return new WireResponse(101, head, false, new Switched(connection), connection.origin());
    }
    Framing framing = Framing.of(request.method(), parser.status(), parser.minor(), head);
    ResponseBody body = ResponseBody.of(framing, connection, timings);
    return new WireResponse(
        parser.status(), head, framing.isPersistent() && !stopped, body, connection.origin());
  }

  /** Tells whether the final head has arrived, skipping interim responses. */
  private boolean isComplete() throws IOException {
    ReceiveBuffer input = connection.input();
    while (!complete && parser.take(input.bytes(), input.from(), input.to())) {
      if (parser.status() >= 200 || (parser.status() == 101 && request.isUpgrade())) {
        complete = true;
        return true;
      }
      if (parser.status() == 101 || ++interims > MAX_INTERIMS) {
        throw new MalformedResponseException(
            parser.status() == 101
                ? "unexpected status 101: no upgrade was requested"
                : "more than %s interim responses".formatted(MAX_INTERIMS));
      }
      input.skip(parser.length());
      parser = new HeadParser();
    }
    return complete;
  }

  private void checkLength(int length) throws MalformedResponseException {
    int max = connection.settings().maxHeadBytes();
    if (length > max) {
      throw new MalformedResponseException(
          String.format(Locale.ROOT, "response headers exceed %,d bytes", max));
    }
  }

  /** Tells whether the target closed a reused connection before the first byte of a response. */
  private boolean isUnanswered() {
    return !connection.isFresh()
        && connection.input().buffered() == 0
        && interims == 0
        && !hasOwnFault
        && !connection.isAborted();
  }

  /** Thrown when a reused connection ends before the first byte of a response. */
  static final class UnansweredException extends IOException {
    private static final long serialVersionUID = 1;

    UnansweredException(IOException cause) {
      super(cause);
    }
  }
}
