package io.orcastrike.http.internal.wire;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;

/** Opens a connection, trying the host's addresses in order. */
final class ConnectionOpener {
  private final ConnectionPool pool;
  private final PhaseTimings timings;
  private final @Nullable HttpProxy proxy;
  private final long begin = System.nanoTime();
  private ExchangePhase part = ExchangePhase.CONNECT;

  ConnectionOpener(ConnectionPool pool, PhaseTimings timings) {
    this.pool = pool;
    this.timings = timings;
    this.proxy = pool.settings().proxy();
  }

  HttpConnection run() throws IOException {
    InetAddress[] addresses = lookUp(next().host());
    for (int i = 0; ; i++) {
      HttpConnection connection = new HttpConnection(pool);
      boolean opened = false;
      try {
        pool.add(connection);
        open(connection, addresses[i]);
        opened = true;
        return connection;
      } catch (IOException e) {
        boolean mayTryNext =
            part == ExchangePhase.CONNECT && i + 1 < addresses.length && !connection.isAborted();
        if (!mayTryNext) {
          throw connection.failed(part, e);
        }
      } finally {
        if (!opened) {
          pool.forget(connection);
        }
      }
    }
  }

  /** Returns the first hop: the proxy or the origin. */
  private Origin next() {
    return proxy == null ? pool.origin() : proxy.address();
  }

  private static InetAddress[] lookUp(String host) throws UnknownHostException {
    try {
      return InetAddress.getAllByName(host);
    } catch (UnknownHostException e) {
      UnknownHostException failure = new UnknownHostException("unknown host: %s".formatted(host));
      failure.initCause(e);
      throw failure;
    }
  }

  private void open(HttpConnection connection, InetAddress address) throws IOException {
    connection.dueIn(part, begin);
    connection.connect(address, next().port());
    if (proxy != null && pool.origin().secure()) {
      connection.tunnel(proxy);
    }
    long connected = System.nanoTime();
    timings.connect(connected - begin);
    if (pool.origin().secure()) {
      part = ExchangePhase.TLS;
      connection.dueIn(part, connected);
      connection.handshake();
      timings.tls(System.nanoTime() - connected);
    }
    connection.notDue();
    if (connection.isOverdue()) {
      throw new IOException("timed out");
    }
  }
}
