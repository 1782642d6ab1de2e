package io.orcastrike.http.internal.wire;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A pool for each origin. */
final class ConnectionPools implements Connections {
  private final Map<Origin, Pool> pools = new ConcurrentHashMap<>();
  private final Map<Origin, Pool> upgradePools = new ConcurrentHashMap<>();
  private final WireClient wire;
  private final int limit;
  private final boolean spreads;
  private volatile boolean closed;

  ConnectionPools(WireClient wire, int limit, boolean spreads) {
    this.wire = wire;
    this.limit = limit;
    this.spreads = spreads;
  }

  @Override
  public WireResponse exchange(Origin origin, WireRequest request, PhaseTimings timings)
      throws IOException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("interrupted before a request to " + origin);
    }
    try {
      Pool pool = request.isUpgrade() ? upgradePool(origin) : pool(origin);
      wire.timeouts().requireTimeLeft(timings, origin);
      return pool.exchange(request, timings);
    } catch (InterruptedIOException e) {
      if (Thread.interrupted()) {
        throw (InterruptedException) new InterruptedException(e.getMessage()).initCause(e);
      }
      throw e;
    }
  }

  @Override
  public void close() {
    closed = true;
    pools.values().forEach(Pool::close);
    upgradePools.values().forEach(Pool::close);
    wire.forget(this);
  }

  private Pool upgradePool(Origin origin) {
    Pool pool = upgradePools.computeIfAbsent(origin, wire::upgradePool);
    if (closed) {
      pool.close();
    }
    return pool;
  }

  private Pool pool(Origin origin) {
    @Nullable Pool pool = pools.get(origin);
    if (pool == null) {
      pool = pools.computeIfAbsent(origin, to -> wire.pool(to, limit, spreads));
      if (closed) { // close() may have missed this pool
        pool.close();
      }
    }
    return pool;
  }
}
