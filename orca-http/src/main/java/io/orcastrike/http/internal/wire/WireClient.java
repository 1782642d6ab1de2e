package io.orcastrike.http.internal.wire;

import io.orcastrike.http.internal.socket.AddressChooser;
import io.orcastrike.http.internal.socket.PollerPool;
import io.orcastrike.http.internal.socket.TimeoutWatcher;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * A blocking HTTP/1.1 client for one drone. It owns all open connections, the timeout watcher and
 * the pollers.
 *
 * <p>Safe for use by many threads.
 */
public final class WireClient implements AutoCloseable {
  private final WireSettings settings;
  private final Consumer<Origin> permission;
  private final TimeoutWatcher watcher;
  private final AddressChooser addresses;
  private final PollerPool pollers = new PollerPool();
  private final Set<Connections> owners = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** Creates a client that may connect to any origin. */
  public WireClient(WireSettings settings) {
    this(settings, origin -> {});
  }

  /**
   * Creates a client. Its threads end when it is closed.
   *
   * @param permission throws for a forbidden origin; called before the DNS lookup
   */
  public WireClient(WireSettings settings, Consumer<Origin> permission) {
    this.settings = settings;
    this.permission = permission;
    this.addresses = new AddressChooser(settings.addresses(), System::nanoTime);
    this.watcher = new TimeoutWatcher(settings.timeouts().shortest());
  }

  /**
   * Returns a new pool, for shared use or for one user. The caller closes it.
   *
   * @param limit the maximum connections per origin, at least 1
   */
  public Connections connections(int limit) {
    if (limit < 1) {
      throw new IllegalArgumentException("connection limit must be >= 1, was " + limit);
    }
    Connections connections = new ConnectionPools(this, limit);
    owners.add(connections);
    if (closed) {
      connections.close();
    }
    return connections;
  }

  /** Returns how many connections are open, or are being opened. */
  public int openConnections() {
    return (int) watcher.all().filter(HttpConnection.class::isInstance).count();
  }

  /** Closes all connections and ends the threads. Waiting or reading threads get an exception. */
  @Override
  public void close() {
    closed = true;
    owners.forEach(Connections::close);
    watcher.close();
    pollers.close();
  }

  ConnectionPool pool(Origin origin, int limit) {
    permission.accept(origin);
    return new ConnectionPool(origin, limit, settings, watcher, pollers, addresses);
  }

  void forget(Connections connections) {
    owners.remove(connections);
  }
}
