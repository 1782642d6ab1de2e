package io.orcastrike.http2.internal;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What an event loop has received for one stream, and the user has not yet taken. Flow control
 * bounds it. The times are {@link System#nanoTime} values.
 *
 * <p>Safe for use by many threads.
 */
final class Inbox {
  private static final byte[] EMPTY = {};

  private volatile @Nullable Http2Headers head;
  private volatile long headAt;
  private volatile long endedAt;
  private volatile boolean ended;
  private volatile @Nullable Failure failure;
  private byte[] bytes = EMPTY;
  private int from;
  private int to;

  /** Whether a request may be sent again after a failure. */
  enum Resend {
    NEVER,
    /** The server refused it unprocessed. */
    REFUSED,
    /** It came too late for a connection that served others, and was not processed. */
    MISSED,
    /** As {@link #MISSED}, but the server ended the connection with an error. */
    CUT_OFF,
    /** A reused connection ended, and it may have been processed. */
    IF_IDEMPOTENT
  }

  /** Why a stream ended before its response did. */
  record Failure(IOException cause, Resend resend) {}

  @Nullable Http2Headers head() {
    return head;
  }

  long headAt() {
    return headAt;
  }

  long endedAt() {
    return endedAt;
  }

  /** Tells whether the whole response has arrived. */
  boolean isEnded() {
    return ended;
  }

  @Nullable Failure failure() {
    return failure;
  }

  /** Tells whether nothing more will arrive. */
  boolean isOver() {
    return ended || failure != null;
  }

  void receiveHead(Http2Headers headers, long now) {
    headAt = now;
    head = headers;
  }

  synchronized void receive(ByteBuf data) {
    int count = data.readableBytes();
    if (count > bytes.length - to) {
      int needed = to - from + count;
      byte[] old = bytes;
      bytes = needed <= old.length ? old : new byte[Math.max(needed, 2 * old.length)];
      System.arraycopy(old, from, bytes, 0, to - from);
      to -= from;
      from = 0;
    }
    data.getBytes(data.readerIndex(), bytes, to, count);
    to += count;
  }

  void end(long now) {
    endedAt = now;
    ended = failure == null;
  }

  /** Keeps the first failure, unless the response is complete. */
  void fail(IOException cause, Resend resend) {
    if (!isOver()) {
      failure = new Failure(cause, head == null ? resend : Resend.NEVER);
    }
  }

  synchronized int buffered() {
    return to - from;
  }

  /** Takes bytes of the body, and returns how many. */
  synchronized int take(byte[] into, int at, int length) {
    int count = Math.min(length, to - from);
    System.arraycopy(bytes, from, into, at, count);
    from += count;
    return count;
  }
}
