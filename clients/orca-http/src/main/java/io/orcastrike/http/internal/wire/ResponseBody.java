package io.orcastrike.http.internal.wire;

import io.orcastrike.http.internal.socket.Expirable;
import java.io.IOException;

/** The body of a response while it is read. */
abstract sealed class ResponseBody extends WireResponse.Body
    permits FixedLengthBody, ChunkedBody, ResponseBody.OpenBody {
  private final HttpConnection connection;
  private final PhaseTimings timings;
  private final long begin;
  private boolean ended;
  private boolean broken;

  ResponseBody(HttpConnection connection, PhaseTimings timings) {
    this.connection = connection;
    this.timings = timings;
    this.begin = connection.input().filledAt();
  }

  static ResponseBody of(Framing framing, HttpConnection connection, PhaseTimings timings) {
    if (framing.isChunked()) {
      return new ChunkedBody(connection, timings);
    }
    return framing.length() < 0
        ? new OpenBody(connection, timings)
        : new FixedLengthBody(connection, timings, framing.length());
  }

  /** Reads some bytes, at least one; -1 at the end. */
  abstract int readSome(ReceiveBuffer input, byte[] into, int at, int length) throws IOException;

  @Override
  protected final Expirable operation() {
    return connection;
  }

  @Override
  protected final boolean isEnded() {
    return ended;
  }

  @Override
  protected final void release(boolean keepsConnection) {
    connection.done(keepsConnection && isFullyRead());
  }

  /** Drains the buffered bytes without blocking, and tells whether the body ended. */
  private boolean isFullyRead() {
    if (ended || broken) {
      return ended;
    }
    connection.input().useBufferedOnly();
    try {
      discard();
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** Called when the last byte was read. */
  final void ended() {
    ended = true;
    long end = connection.input().filledAt();
    timings.body(end - begin);
    timings.arrivedAt(end);
  }

  @Override
  protected final int receive(byte[] into, int at, int length) throws IOException {
    try {
      int count = readSome(connection.input(), into, at, length);
      if (count < 0 && !ended) {
        ended();
      }
      return count;
    } catch (IOException e) {
      broken = true;
      throw connection.failed(ExchangePhase.BODY, e);
    }
  }

  /** A body that ends where its connection does. */
  static final class OpenBody extends ResponseBody {
    OpenBody(HttpConnection connection, PhaseTimings timings) {
      super(connection, timings);
    }

    @Override
    int readSome(ReceiveBuffer input, byte[] into, int at, int length) throws IOException {
      return input.read(into, at, length);
    }
  }
}
