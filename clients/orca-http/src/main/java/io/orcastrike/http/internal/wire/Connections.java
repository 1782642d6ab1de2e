package io.orcastrike.http.internal.wire;

import java.io.IOException;
import java.io.InterruptedIOException;

/**
 * A limited pool of connections for each origin. If all are busy, callers wait in order.
 *
 * <p>Safe for use by many threads.
 */
public final class Connections implements AutoCloseable {
  /** How many origins a user keeps connections to, at least. */
  private static final int ORIGINS_OF_USER = 50;

  private static final int SHARED_ORIGINS = 1_000;

  private final WireClient wire;
  private final OriginPools pools;
  private final OriginPools upgradePools;

  Connections(WireClient wire, int limit, boolean isShared, String keyAlias) {
    int origins = isShared ? SHARED_ORIGINS : ORIGINS_OF_USER;
    this.wire = wire;
    this.pools = new OriginPools(origins, origin -> wire.pool(origin, limit, isShared, keyAlias));
    this.upgradePools = new OriginPools(origins, origin -> wire.upgradePool(origin, keyAlias));
  }

  /**
   * Sends a request and reads the head of its response.
   *
   * @param timings receives the phase timings until the response is fully read
   * @return the response; close it to release the connection
   * @throws IOException that says what failed, where, and after how long
   * @throws InterruptedException as soon as the thread is interrupted; the connection is closed
   */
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

  /** Closes each connection as soon as it is idle. Later exchanges open new ones. */
  public void retire() {
    pools.removeAll().forEach(Pool::retire);
  }

  /** Closes all connections, even busy ones. Waiting or reading threads get an exception. */
  @Override
  public void close() {
    pools.close();
    upgradePools.close();
    wire.forget(this);
  }

  /** The connections to one origin. Each protocol implements this. */
  public interface Pool {
    /** Sends a request and reads the head of its response, as {@link Connections#exchange} says. */
    WireResponse exchange(WireRequest request, PhaseTimings timings)
        throws IOException, InterruptedException;

    /** Closes each connection as soon as it is idle. Exchanges are not disturbed. */
    void retire();

    /** Closes all connections, even busy ones. Waiting or reading threads get an exception. */
    void close();
  }
}
