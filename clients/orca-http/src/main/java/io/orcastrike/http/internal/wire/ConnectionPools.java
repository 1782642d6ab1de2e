package io.orcastrike.http.internal.wire;

import java.io.IOException;
import java.io.InterruptedIOException;

/** A pool for each origin. */
final class ConnectionPools implements Connections {
  /** How many origins a user keeps connections to, at least. */
  private static final int ORIGINS_OF_USER = 50;

  private static final int SHARED_ORIGINS = 1_000;

  private final WireClient wire;
  private final OriginPools pools;
  private final OriginPools upgradePools;

  ConnectionPools(WireClient wire, int limit, boolean isShared, String keyAlias) {
    int origins = isShared ? SHARED_ORIGINS : ORIGINS_OF_USER;
    this.wire = wire;
    this.pools = new OriginPools(origins, origin -> wire.pool(origin, limit, isShared, keyAlias));
    this.upgradePools = new OriginPools(origins, origin -> wire.upgradePool(origin, keyAlias));
  }

  @Override
  public WireResponse exchange(Origin origin, WireRequest request, PhaseTimings timings)
      throws IOException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("interrupted before a request to " + origin);
    }
    try {
      Pool pool = (request.isUpgrade() ? upgradePools : pools).of(origin);
      timings.timeouts(wire.settings()).requireTimeLeft(timings, origin);
      return pool.exchange(request, timings);
    } catch (InterruptedIOException e) {
      if (Thread.interrupted()) {
        throw (InterruptedException) new InterruptedException(e.getMessage()).initCause(e);
      }
      throw e;
    }
  }

  @Override
  public void retire() {
    pools.removeAll().forEach(Pool::retire);
  }

  @Override
  public void close() {
    pools.close();
    upgradePools.close();
    wire.forget(this);
  }
}
