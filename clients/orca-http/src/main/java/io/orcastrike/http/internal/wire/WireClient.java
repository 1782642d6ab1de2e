package io.orcastrike.http.internal.wire;

import io.orcastrike.http.internal.socket.AddressChooser;
import io.orcastrike.http.internal.socket.HostResolver;
import io.orcastrike.http.internal.socket.Poller;
import io.orcastrike.http.internal.socket.PollerPool;
import io.orcastrike.http.internal.socket.TimeoutWatcher;
import io.orcastrike.http.internal.tls.TlsOptions;
import io.orcastrike.http.internal.wire.Connections.Pool;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A blocking HTTP client for one drone. It owns all open connections, the timeout watcher, the
 * pollers and the HTTP/2 engine.
 *
 * <p>Safe for use by many threads.
 */
public final class WireClient implements AutoCloseable {
  /** How many origins the client remembers something about. */
  private static final int MAX_ORIGINS = 10_000;

  private final WireSettings settings;
  private final Consumer<Origin> permission;
  private final TimeoutWatcher watcher;
  private final AddressChooser addresses;
  private final HostResolver resolver;
  private final Consumer<String> warnings;
  private final PollerPool pollers = new PollerPool();
  private final Set<Connections> owners = ConcurrentHashMap.newKeySet();
  private final @Nullable Http2 http2;

  /** The origins that turned out not to speak HTTP/2. */
  private final Set<Origin> http1Only = ConcurrentHashMap.newKeySet();

  private final Map<Origin, IdleTimeout> idleTimeouts = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /**
   * How a client uses HTTP/2.
   *
   * @param target the origin that must speak it; others may fall back to HTTP/1.1
   * @param onFallback called when an origin first does
   */
  public record Http2(Http2Engine engine, Origin target, Runnable onFallback) {}

  /** Creates a client that may connect to any origin. */
  public WireClient(WireSettings settings) {
    this(settings, _ -> {}, null, _ -> {});
  }

  /**
   * Creates a client. Its threads end when it is closed.
   *
   * @param permission throws for a forbidden origin; called before the DNS lookup
   * @param http2 null for HTTP/1.1 only
   * @param warnings receives network trouble that the client has worked around
   */
  public WireClient(
      WireSettings settings,
      Consumer<Origin> permission,
      @Nullable Http2 http2,
      Consumer<String> warnings) {
    this.warnings = warnings;
    this.resolver = new HostResolver(InetAddress::getAllByName, warnings);
    this.http2 = http2;
    this.settings = settings;
    this.permission = permission;
    this.addresses = new AddressChooser(settings.addresses(), System::nanoTime);
    this.watcher = new TimeoutWatcher(settings.timeouts().shortest());
  }

  /**
   * Returns a new pool for shared use. The caller closes it.
   *
   * @param limit the maximum connections per origin, at least 1
   */
  public Connections connections(int limit) {
    return connections(limit, true, TlsOptions.CLIENT_ALIAS);
  }

  /** Returns such a pool for one user, whose HTTP/2 requests share a connection while they fit. */
  public Connections userConnections(int limit, String keyAlias) {
    return connections(limit, false, keyAlias);
  }

  private Connections connections(int limit, boolean spreads, String keyAlias) {
    if (limit < 1) {
      throw new IllegalArgumentException("connection limit must be >= 1, was " + limit);
    }
    Connections connections = new Connections(this, limit, spreads, keyAlias);
    owners.add(connections);
    if (closed) {
      connections.close();
    }
    return connections;
  }

  /** Returns the event loops that serve HTTP/2, if it is used. */
  public List<Executor> eventLoops() {
    return http2 == null ? List.of() : http2.engine().eventLoops();
  }

  /** Returns how many HTTP/1.1 connections are open, or are being opened. */
  public int openConnections() {
    return (int) http1Connections().count();
  }

  private Stream<HttpConnection> http1Connections() {
    return watcher.all().filter(HttpConnection.class::isInstance).map(HttpConnection.class::cast);
  }

  /** Closes all connections and ends the threads. Waiting or reading threads get an exception. */
  @Override
  public void close() {
    closed = true;
    owners.forEach(Connections::close);
    http1Connections().forEach(HttpConnection::end); // those on trial have no pool
    resolver.close();
    watcher.close();
    pollers.close();
    if (http2 != null) {
      http2.engine().close();
    }
  }

  /** Makes sure that a timeout is noticed in time, even if it is shorter than the client's. */
  public void watchFor(Duration timeout) {
    watcher.watchFor(timeout);
  }

  AddressChooser addresses() {
    return addresses;
  }

  HostResolver resolver() {
    return resolver;
  }

  void warn(String text) {
    warnings.accept(text);
  }

  WireSettings settings() {
    return settings;
  }

  TimeoutWatcher watcher() {
    return watcher;
  }

  IdleTimeout idleTimeout(Origin origin) {
    if (idleTimeouts.size() >= MAX_ORIGINS) {
      idleTimeouts.clear(); // they are learned again
    }
    return idleTimeouts.computeIfAbsent(origin, _ -> new IdleTimeout());
  }

  @Nullable Poller nextPoller() throws IOException {
    return pollers.next();
  }

  Pool pool(Origin origin, int limit, boolean spreads, String keyAlias) {
    permission.accept(origin);
    ConnectionPool plain = new ConnectionPool(origin, limit, keyAlias, this);
    if (http2 == null) {
      return plain;
    }
    if (http2.target().secure() && !origin.secure()) { // nothing suggests that it speaks h2c
      fallBack(origin);
      return plain;
    }
    Pool multiplexed = http2.engine().pool(new Http2Connector(plain, spreads));
    return origin.equals(http2.target())
        ? multiplexed
        : new FallbackPool(
            this, origin, multiplexed, new ConnectionPool(origin, limit, keyAlias, this));
  }

  Pool upgradePool(Origin origin, String keyAlias) {
    permission.accept(origin);
    return new UpgradePool(new ConnectionPool(origin, 1, keyAlias, this));
  }

  private void fallBack(Origin origin) {
    if (http1Only.size() >= MAX_ORIGINS) {
      http1Only.clear(); // they are found out again
    }
    if (http2 != null && http1Only.add(origin)) {
      http2.onFallback().run();
    }
  }

  void forget(Connections connections) {
    owners.remove(connections);
  }

  /** Uses HTTP/2 unless the origin turns out not to speak it. */
  private record FallbackPool(WireClient client, Origin origin, Pool multiplexed, Pool plain)
      implements Pool {
    @Override
    public WireResponse exchange(WireRequest request, PhaseTimings timings)
        throws IOException, InterruptedException {
      try {
        Pool pool = client.http1Only.contains(origin) ? plain : multiplexed;
        return pool.exchange(request, timings);
      } catch (Http2Connector.NotOfferedException e) {
        client.fallBack(origin);
        RequestBody body = request.body();
        if (!origin.secure() && body != null && !body.isRepeatable()) {
          throw e; // it was written before the server answered
        }
        timings.http2(false);
        return plain.exchange(request, timings);
      }
    }

    @Override
    public void retire() {
      multiplexed.retire();
      plain.retire();
    }

    @Override
    public void close() {
      multiplexed.close();
      plain.close();
    }
  }
}
