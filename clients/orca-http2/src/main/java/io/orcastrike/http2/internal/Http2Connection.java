package io.orcastrike.http2.internal;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.Http2Headers;
import io.orcastrike.http.internal.wire.Http2Connector;
import io.orcastrike.http.internal.wire.IdleClock;
import io.orcastrike.http2.internal.Inbox.Resend;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A connection as other threads see it: each method hands a task to its event loop.
 *
 * <p>Safe for use by many threads.
 */
@SuppressWarnings("FutureReturnValueIgnored") // failures reach the handler
final class Http2Connection {
  /** The most bytes of a response that the server may send ahead of the reader. */
  static final int STREAM_WINDOW = 1024 * 1024;

  private final Http2Pool.Lease lease;
  private final Http2Connector connector;
  private final Http2Connector.Transport transport;
  private final EventLoop loop;

  /** Null until the loop has set it up, or if that failed. */
  private @Nullable ClientHandler handler;

  Http2Connection(
      Http2Pool.Lease lease,
      Http2Connector connector,
      Http2Connector.Transport transport,
      EventLoop loop) {
    this.lease = lease;
    this.connector = connector;
    this.transport = transport;
    this.loop = loop;
  }

  IdleClock idleClock() {
    return transport.idleClock();
  }

  void start() {
    if (!submit(this::register)) {
      abort();
    }
  }

  private void register() {
    try {
      Channel channel = new ReadToEndChannel(transport.channel());
      ClientHandler made = ClientHandler.create(lease, connector, idleClock());
      if (transport.tls() != null) {
        channel.pipeline().addLast(new TlsHandler(transport.tls()));
      }
      channel.pipeline().addLast(made);
      channel.closeFuture().addListener(_ -> idleClock().closedAt(System.nanoTime()));
      channel.closeFuture().addListener(_ -> abort());
      loop.register(channel).syncUninterruptibly(); // immediate, on the loop itself
      handler = made;
      // What arrived together with the handshake will not cause a read.
      channel.pipeline().fireChannelRead(Unpooled.wrappedBuffer(transport.unread()));
      channel.pipeline().fireChannelReadComplete();
    } catch (Exception _) { // Netty throws checked exceptions undeclared
      abort();
    }
  }

  private void abort() {
    lease.retire();
    transport.release();
  }

  /**
   * Sends a part of a request.
   *
   * @param head null after the first part
   * @param piece null if there is no body
   */
  void send(
      StreamState state, @Nullable Http2Headers head, byte @Nullable [] piece, boolean isLast) {
    Runnable task =
        () -> {
          if (handler == null) {
            lose(state);
          } else {
            handler.send(state, head, piece, isLast);
          }
        };
    if (!submit(task)) {
      lose(state);
    }
  }

  /** Reports that the user has read bytes of a response. */
  void consumed(StreamState state, int count) {
    submit(
        () -> {
          if (handler != null) {
            handler.consumed(state, count);
          }
        });
  }

  /** Resets a stream whose user has given up. */
  void cancel(StreamState state, boolean timedOut) {
    submit(
        () -> {
          if (handler == null) {
            lose(state);
          } else {
            handler.cancel(state, timedOut);
          }
        });
  }

  /** Takes the connection out of use. */
  void retire() {
    lease.retire();
  }

  void close() {
    submit(
        () -> {
          if (handler != null) {
            handler.disconnect();
          }
        });
  }

  /** Closes an idle connection, now or after a trial. */
  void setAside() {
    OptionalLong trialEnd = idleClock().beginTrial();
    if (trialEnd.isEmpty()) {
      close();
      return;
    }
    Runnable end =
        () -> {
          idleClock().endTrial();
          close();
        };
    submit(
        () -> loop.schedule(end, trialEnd.getAsLong() - System.nanoTime(), TimeUnit.NANOSECONDS));
  }

  private void lose(StreamState state) {
    state.inbox().fail(new IOException("connection closed"), Resend.REFUSED);
    if (state.close()) {
      lease.release();
    }
    state.exchange.wake();
  }

  /** Returns false if the loop has ended, which closes its connections. */
  private boolean submit(Runnable task) {
    try {
      loop.execute(task);
      return true;
    } catch (RejectedExecutionException _) {
      return false;
    }
  }
}
