package io.orcastrike.http.internal.wire;

import io.orcastrike.http.internal.socket.TimeoutWatcher;
import io.orcastrike.http.internal.socket.TlsSessions;
import io.orcastrike.http.internal.socket.TlsSettings.Peer;
import io.orcastrike.http.internal.tls.TlsContext;
import io.orcastrike.http.internal.wire.WireExchange.UnansweredException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The connection pool for one origin. The most recently used connection is reused first. If all are
 * busy, callers wait in order and are served before new callers.
 */
final class ConnectionPool implements Connections.Pool {
  /** The initial capacity for idle connections. The first resize would deoptimize compiled code. */
  private static final int ROOM = 256;

  private final Origin origin;
  private final int limit;
  private final WireSettings settings;
  private final @Nullable HttpProxy proxy;
  private final TimeoutWatcher watcher;
  private final WireClient client;
  private final IdleTimeout idleTimeout;
  private final TlsSessions sessions;
  private final String keyAlias;
  private final Object lock = new Object();
  private final ArrayDeque<HttpConnection> idleConnections;
  private final ArrayDeque<Waiter> waiting = new ArrayDeque<>();
  private final Set<HttpConnection> open = new HashSet<>();

  /** The number of connections that are open or being opened. */
  private int used;

  private boolean retired;
  private volatile boolean closed;

  ConnectionPool(Origin origin, int limit, String keyAlias, WireClient client) {
    this.origin = origin;
    this.limit = limit;
    this.settings = client.settings();
    this.proxy = settings.proxyFor(origin);
    this.watcher = client.watcher();
    this.client = client;
    this.idleTimeout = client.idleTimeout(origin);
    this.sessions = new TlsSessions(settings.tls().sessions());
    this.keyAlias = keyAlias;
    this.idleConnections = new ArrayDeque<>(Math.min(limit, ROOM));
  }

  Origin origin() {
    return origin;
  }

  WireSettings settings() {
    return settings;
  }

  /** Returns null if the origin is reached directly. */
  @Nullable HttpProxy proxy() {
    return proxy;
  }

  WireClient client() {
    return client;
  }

  IdleTimeout idleTimeout() {
    return idleTimeout;
  }

  /** Returns the TLS engine for a new connection, which offers these protocols by ALPN. */
  TlsContext.Engine tlsEngine(List<String> protocols) throws IOException {
    int port = sessions.peerPort(origin.port());
    return settings
        .tls()
        .engine(new Peer(origin.host(), port, origin.isNamed(), keyAlias), protocols);
  }

  int limit() {
    return limit;
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public WireResponse exchange(WireRequest asked, PhaseTimings timings)
      throws IOException, InterruptedException {
    WireRequest request = routed(asked);
    HttpConnection connection = take(request, timings);
    if (!connection.isFresh()) {
      try {
        return new WireExchange(connection, request, timings).run();
      } catch (UnansweredException _) {
        try {
          request = routed(asked.again());
        } catch (IOException | InterruptedException | RuntimeException | Error failure) {
          discard(connection);
          throw failure;
        }
        timings.retry(false);
        connection = reopen(connection, timings);
      }
    }
    return new WireExchange(connection, request, timings).run();
  }

  private WireRequest routed(WireRequest request) {
    return proxy == null || origin.secure() ? request : proxy.forwarded(request, origin);
  }

  /** Returns an idle or new connection, waiting if necessary. */
  private HttpConnection take(WireRequest request, PhaseTimings timings)
      throws IOException, InterruptedException {
    @Nullable HttpConnection taken;
    Waiter waiter = null;
    synchronized (lock) {
      checkOpen();
      taken = idleConnections.pollFirst();
      if (taken == null && used < limit) {
        used++;
      } else if (taken == null) {
        waiter = new Waiter(this);
        waiting.addLast(waiter);
      }
    }
    if (waiter != null) {
      taken = await(waiter, timings);
    }
    if (taken == null) {
      return open(timings);
    }
    if (taken.lifetime().isOver()) {
      taken.close();
      return reopen(taken, timings);
    }
    if (!taken.isAlive(!request.isRepeatable())) {
      return reopen(taken, timings);
    }
    if (!request.isRepeatable() && taken.idleClock().nearsTimeout()) {
      taken.setAside();
      return open(timings);
    }
    return taken;
  }

  /** Replaces an unusable connection with a new one. */
  private HttpConnection reopen(HttpConnection ended, PhaseTimings timings) throws IOException {
    forget(ended);
    return open(timings);
  }

  /** Takes back a connection that can be used again. */
  void release(HttpConnection connection) {
    synchronized (lock) {
      Waiter next = waiting.pollFirst();
      if (next != null) {
        next.release(connection);
        return;
      }
      if (!closed && !retired) {
        idleConnections.addFirst(connection);
        return;
      }
      used--;
    }
    forget(connection);
  }

  /** Closes a connection and frees its slot. */
  void discard(HttpConnection connection) {
    forget(connection);
    freeSlot();
  }

  /** Removes a waiter. Returns false if it has been served or is about to be. */
  boolean withdraw(Waiter waiter) {
    synchronized (lock) {
      return waiting.remove(waiter);
    }
  }

  @Override
  public void retire() {
    List<HttpConnection> idle;
    synchronized (lock) {
      retired = true;
      idle = List.copyOf(idleConnections);
      idleConnections.clear();
    }
    idle.forEach(this::discard);
  }

  @Override
  public void close() {
    List<HttpConnection> idle;
    List<HttpConnection> busy;
    List<Waiter> refused;
    synchronized (lock) {
      closed = true;
      idle = List.copyOf(idleConnections);
      open.removeAll(idle);
      busy = List.copyOf(open);
      refused = List.copyOf(waiting);
      idleConnections.clear();
      open.clear();
      waiting.clear();
    }
    for (HttpConnection connection : idle) {
      watcher.remove(connection);
      connection.close();
    }
    for (HttpConnection connection : busy) {
      watcher.remove(connection);
      connection.end();
    }
    refused.forEach(Waiter::refuse);
  }

  private @Nullable HttpConnection await(Waiter waiter, PhaseTimings timings)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    watcher.add(waiter);
    Timeouts timeouts = timings.timeouts(settings);
    timeouts.limit(waiter, timings);
    waiter.dueAt(begin + timeouts.waiting().toNanos());
    try {
      return waiter.await(timeouts);
    } finally {
      watcher.remove(waiter);
      timings.waited(System.nanoTime() - begin);
    }
  }

  private HttpConnection open(PhaseTimings timings) throws IOException {
    boolean opened = false;
    try {
      HttpConnection connection = new ConnectionOpener(this, timings, false).run();
      opened = true;
      return connection;
    } finally {
      if (!opened) {
        freeSlot();
      }
    }
  }

  /** Starts tracking a connection. */
  void add(HttpConnection connection) throws IOException {
    synchronized (lock) {
      checkOpen();
      open.add(connection);
    }
    watcher.add(connection);
  }

  /** Closes a connection and stops tracking it. */
  void forget(HttpConnection connection) {
    connection.end();
    detach(connection);
  }

  /** Stops tracking a connection, and leaves it open. */
  void detach(HttpConnection connection) {
    watcher.remove(connection);
    synchronized (lock) {
      open.remove(connection);
    }
  }

  /** Frees a slot, passing it to the first waiter if there is one. */
  void freeSlot() {
    synchronized (lock) {
      Waiter next = waiting.pollFirst();
      if (next == null) {
        used--;
      } else {
        next.grantSlot();
      }
    }
  }

  private void checkOpen() throws IOException {
    if (closed) {
      throw closedException();
    }
  }

  IOException closedException() {
    return new IOException("connection pool for %s is closed".formatted(origin));
  }
}
