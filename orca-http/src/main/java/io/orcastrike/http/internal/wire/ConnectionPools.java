package io.orcastrike.http.internal.wire;

import io.orcastrike.http.internal.wire.WireExchange.UnansweredException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A pool for each origin. */
final class ConnectionPools implements Connections {
  private final Map<Origin, ConnectionPool> pools = new ConcurrentHashMap<>();
  private final WireClient wire;
  private final int limit;
  private volatile boolean closed;

  ConnectionPools(WireClient wire, int limit) {
    this.wire = wire;
    this.limit = limit;
  }

  @Override
  public WireResponse exchange(Origin origin, WireRequest request, PhaseTimings timings)
      throws IOException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("interrupted before a request to " + origin);
    }
    try {
      return exchange(pool(origin), request, timings);
    } catch (InterruptedIOException e) {
      if (Thread.interrupted()) {
        throw (InterruptedException) new InterruptedException(e.getMessage()).initCause(e);
      }
      throw e;
    }
  }

  private static WireResponse exchange(ConnectionPool pool, WireRequest asked, PhaseTimings timings)
      throws IOException, InterruptedException {
    pool.settings().timeouts().requireTimeLeft(timings, pool.origin());
    HttpProxy proxy = pool.settings().proxy();
    WireRequest request =
        proxy == null || pool.origin().secure() ? asked : proxy.forwarded(asked, pool.origin());
    HttpConnection connection = pool.take(request, timings);
    if (!connection.isFresh()) {
      try {
        return new WireExchange(connection, request, timings).run();
      } catch (UnansweredException e) {
        timings.retry();
        connection = pool.reopen(connection, timings);
      }
    }
    return new WireExchange(connection, request, timings).run();
  }

  @Override
  public void close() {
    closed = true;
    pools.values().forEach(ConnectionPool::close);
    wire.forget(this);
  }

  private ConnectionPool pool(Origin origin) throws IOException {
    @Nullable ConnectionPool pool = pools.get(origin);
    if (pool == null) {
      pool = pools.computeIfAbsent(origin, to -> wire.pool(to, limit));
      if (closed) { // close() may have missed this pool
        pool.close();
      }
    }
    return pool;
  }
}
