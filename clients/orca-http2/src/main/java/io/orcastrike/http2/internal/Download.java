package io.orcastrike.http2.internal;

import io.orcastrike.http.internal.socket.Expirable;
import io.orcastrike.http.internal.wire.ExchangePhase;
import io.orcastrike.http.internal.wire.PhaseTimings;
import io.orcastrike.http.internal.wire.WireResponse;
import java.io.EOFException;
import java.io.IOException;
import java.util.Locale;

/** The body of a response while it is read. Reading it lets the server send more. */
final class Download extends WireResponse.Body {
  /** Small bodies never need to report what was read. */
  private static final int REPORT_AFTER = Http2Connection.STREAM_WINDOW / 8;

  private final Http2Exchange exchange;
  private final Inbox inbox;
  private final PhaseTimings timings;
  private final long length;
  private long taken;
  private int unreported;
  private boolean ended;

  /**
   * Creates the body.
   *
   * @param length -1 if it is unknown
   */
  Download(Http2Exchange exchange, PhaseTimings timings, long length) {
    this.exchange = exchange;
    this.inbox = exchange.inbox();
    this.timings = timings;
    this.length = length;
    this.unreported = -exchange.consumedEarly();
    endIfDrained();
  }

  @Override
  protected int receive(byte[] into, int at, int max) throws IOException {
    try {
      return take(into, at, max);
    } catch (IOException e) {
      throw exchange.failed(e);
    }
  }

  private int take(byte[] into, int at, int max) throws IOException {
    exchange.await(ExchangePhase.BODY, () -> inbox.isOver() || inbox.buffered() > 0);
    int count = inbox.take(into, at, max);
    taken += count;
    unreported += count;
    if (unreported >= REPORT_AFTER) {
      exchange.consumed(unreported);
      unreported = 0;
    }
    endIfDrained();
    if (count > 0 || ended) {
      return count > 0 ? count : -1;
    }
    exchange.requireNoFailure();
    throw new EOFException(
        String.format(Locale.ROOT, "stream ended after %,d of %,d bytes", taken, length));
  }

  private void endIfDrained() {
    if (inbox.isEnded() && inbox.buffered() == 0 && taken >= length) {
      ended = true;
      timings.body(inbox.endedAt() - inbox.headAt());
      timings.arrivedAt(inbox.endedAt());
    }
  }

  @Override
  protected long left() {
    return length < 0 ? -1 : Math.max(length - taken, 0);
  }

  @Override
  protected Expirable operation() {
    return exchange;
  }

  @Override
  protected boolean isEnded() {
    return ended;
  }

  @Override
  protected void release(boolean keepsConnection) {
    exchange.release(keepsConnection);
  }
}
