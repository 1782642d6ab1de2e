package io.orcastrike.http2.internal;

import io.netty.handler.codec.http2.Http2Stream;
import org.jspecify.annotations.Nullable;

/** The event loop's record of an exchange. Other threads may only ask whether it is closed. */
final class StreamState {
  final Http2Exchange exchange;

  /** Null until the request's head is sent. */
  @Nullable Http2Stream stream;

  /** How often the connection had been read when the head was sent. */
  long readsBefore;

  /** Whether the connection had carried a response when the head was sent. */
  boolean reused;

  /** The nanoseconds for which it had been without a stream then. Published by a failure. */
  long idle;

  private volatile boolean closed;

  StreamState(Http2Exchange exchange) {
    this.exchange = exchange;
  }

  Inbox inbox() {
    return exchange.inbox();
  }

  boolean isClosed() {
    return closed;
  }

  /** Returns false if it was closed already. */
  synchronized boolean close() {
    boolean wasOpen = !closed;
    closed = true;
    return wasOpen;
  }
}
