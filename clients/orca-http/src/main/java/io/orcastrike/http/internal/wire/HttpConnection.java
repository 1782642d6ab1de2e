package io.orcastrike.http.internal.wire;

import io.orcastrike.http.internal.socket.ClientSocket;
import io.orcastrike.http.internal.socket.Expirable;
import io.orcastrike.http.internal.socket.PlainSocket;
import io.orcastrike.http.internal.socket.PolledSocket;
import io.orcastrike.http.internal.socket.Poller;
import io.orcastrike.http.internal.socket.TlsSocket;
import java.io.EOFException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/** A connection to an origin. It is either owned by one thread or idle in its pool. */
final class HttpConnection extends Expirable {
  /** After this idle time, the cost of a liveness check is negligible. */
  private static final long REST = Duration.ofMillis(100).toNanos();

  private final ConnectionPool pool;
  private final SocketChannel channel = SocketChannel.open();
  private final Lifetime lifetime;
  private final IdleClock idleClock;
  private volatile ClientSocket socket;
  private @Nullable PolledSocket polled;
  private ReceiveBuffer input;
  private Timeouts timeouts;
  private boolean fresh = true;

  HttpConnection(ConnectionPool pool) throws IOException {
    this.pool = pool;
    this.timeouts = pool.settings().timeouts();
    this.lifetime = new Lifetime(pool.settings().lifetime());
    this.idleClock = new IdleClock(pool.idleTimeout());
    this.socket = new PlainSocket(channel);
    this.input = input(socket);
  }

  Origin origin() {
    return pool.origin();
  }

  WireSettings settings() {
    return pool.settings();
  }

  ClientSocket socket() {
    return socket;
  }

  ReceiveBuffer input() {
    return input;
  }

  Lifetime lifetime() {
    return lifetime;
  }

  IdleClock idleClock() {
    return idleClock;
  }

  /** Tells whether nothing was sent on it before. */
  boolean isFresh() {
    return fresh;
  }

  /** Connects to one of the addresses of a host, the origin's or a proxy's. */
  void connect(@Nullable InetSocketAddress local, InetSocketAddress remote) throws IOException {
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    // A probe after each silent minute, like curl's, keeps firewalls from dropping the connection.
    channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    if (channel.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
      channel.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 60);
      channel.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 60);
    }
    if (local != null) {
      bind(local);
    }
    try {
      channel.connect(remote);
    } catch (UnsupportedAddressTypeException e) {
      throw new IOException("IPv6 is not available", e);
    }
  }

  private void bind(InetSocketAddress local) throws IOException {
    try {
      channel.bind(local);
    } catch (BindException e) {
      // Unlike the system's "Address already in use", a drone recognizes this as its own shortage.
      throw (BindException)
          new BindException(local.getHostString() + " has no free local port").initCause(e);
    }
  }

  /** Opens a tunnel to the origin through a proxy. */
  void tunnel(HttpProxy proxy) throws IOException {
    byte[] request = proxy.tunnel(origin());
    socket.write(request, 0, request.length);
    HeadParser answer = new HeadParser();
    while (!answer.take(input.bytes(), input.from(), input.to())) {
      if (input.buffered() > settings().maxHeadBytes() || !input.fill()) {
        throw new EOFException("no response from proxy %s".formatted(proxy));
      }
    }
    if (answer.status() / 100 != 2) {
      throw new IOException(
          "proxy %s returned status %s%s"
              .formatted(
                  proxy,
                  answer.status(),
                  answer.status() == 407 ? ": proxy authentication required" : ""));
    }
    input.skip(answer.length());
  }

  void handshake(List<String> protocols) throws IOException {
    TlsSocket tls = new TlsSocket(socket, pool.tlsEngine(protocols));
    socket = tls;
    tls.handshake();
    input = input(socket);
  }

  /** Hands the new connection over to another engine. */
  Http2Connector.Transport transport() {
    byte[] unread = Arrays.copyOfRange(input.bytes(), input.from(), input.to());
    return new Http2Connector.Transport(
        channel, socket instanceof TlsSocket tls ? tls : null, unread, idleClock);
  }

  /** Hands the connection over after an upgrade. Its pool and timeouts no longer apply. */
  Http2Connector.Transport detach() {
    pool.detach(this);
    return transport();
  }

  /** Applies the call's timeout until the exchange is done. */
  void beginCall(PhaseTimings timings) {
    timeouts = timings.timeouts(settings());
    timeouts.limit(this, timings);
  }

  /** Sets the deadline for a phase that starts at the given time. */
  void dueIn(ExchangePhase part, long begin) {
    dueAt(begin + part.limit(timeouts).toNanos());
  }

  /** Tells whether the client aborted the connection. */
  boolean isAborted() {
    return isOverdue() || isCallAborted();
  }

  /** Tells whether the call must end, so that another connection would not help. */
  boolean isCallAborted() {
    return isPastLimit() || Thread.currentThread().isInterrupted() || pool.isClosed();
  }

  /**
   * Tells whether the connection still appears usable. If not, the origin's idle timeout is learned
   * from it.
   *
   * @param forceProbe whether to check even if it was just used
   */
  boolean isAlive(boolean forceProbe) {
    boolean isQuiet;
    try {
      isQuiet = socket.isQuiet(forceProbe || System.nanoTime() - input.filledAt() >= REST);
    } catch (IOException _) {
      isQuiet = false;
    }
    if (!isQuiet) {
      // An earlier event may belong to the last response. The close then came by now at the latest.
      long seen = polled == null ? input.filledAt() : polled.unawaitedAt();
      idleClock.closedAt(idleClock.restedAt(seen) ? seen : System.nanoTime());
    }
    return isQuiet;
  }

  /** Takes an idle connection out of its pool, and closes it now or after a trial. */
  void setAside() {
    OptionalLong trialEnd = idleClock.beginTrial();
    if (trialEnd.isEmpty()) {
      close();
      pool.forget(this);
      return;
    }
    pool.detach(this); // the trial may outlast the pool's user
    pool.client().watcher().add(this);
    dueAt(trialEnd.getAsLong());
    Thread.ofVirtual().name("orca-http idle connection").start(this::awaitClose);
  }

  private void awaitClose() {
    try {
      input.fill();
    } catch (IOException _) {
      // a reset is a close too
    }
    if (isOverdue()) {
      idleClock.endTrial();
    } else {
      idleClock.closedAt(System.nanoTime());
    }
    pool.forget(this);
  }

  /** Gives it back after an exchange, and closes it unless it can be used again. */
  void done(boolean reusable) {
    clearLimit();
    boolean isUsable = input.buffered() == 0 && !input.isAtEnd() && !isOverdue();
    if (reusable && isUsable && settings().keepAlive()) {
      try {
        keep();
        pool.release(this);
        return;
      } catch (IOException _) {
        // its poller has stopped, so close it
      }
    }
    pool.discard(this);
  }

  /** Returns an exception that names the phase, the origin and the cause. */
  IOException failed(ExchangePhase part, IOException cause) {
    return failed(part, cause, "");
  }

  /** Returns such an exception with a detail appended to its message. */
  IOException failed(ExchangePhase part, IOException cause, String detail) {
    return part.failure(this, origin(), timeouts, pool.isClosed(), cause, detail);
  }

  /** Closes an idle connection gracefully. */
  void close() {
    try {
      socket.close();
    } catch (IOException _) {
      end();
    }
  }

  @Override
  protected void end() {
    try {
      socket.abort();
    } catch (IOException _) {
      // it is of no use either way
    }
  }

  /** Prepares for reuse. Hands the connection to a poller, if one is available. */
  private void keep() throws IOException {
    input.rest();
    idleClock.answeredAt(input.filledAt());
    if (!fresh) {
      return;
    }
    fresh = false;
    Poller poller = pool.client().nextPoller();
    if (poller != null) {
      polled = new PolledSocket(channel, poller);
      socket = socket.over(polled);
      input.readFrom(socket);
    }
  }

  private ReceiveBuffer input(ClientSocket from) {
    return new ReceiveBuffer(from, this, () -> timeouts.body().toNanos());
  }
}
