package io.orcastrike.http.internal.socket;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The TLS sessions that the connections of one pool may resume.
 *
 * <p>An {@code SSLContext} is expensive, and one that a test supplies cannot be copied. But it
 * looks up sessions by the peer's host and port, which are only hints (see {@link
 * javax.net.ssl.SSLContext#createSSLEngine(String, int)}). So a made-up port separates sessions,
 * while the host stays correct for the certificate check.
 *
 * <p>Immutable.
 */
public final class TlsSessions {
  /** Above all real ports. */
  private static final int FIRST_KEY = 1 << 30;

  /** Starts at random, since the default context outlives the class loader of a run. */
  private static final AtomicInteger KEYS =
      new AtomicInteger(ThreadLocalRandom.current().nextInt());

  private final Scope scope;
  private final int key = nextKey();

  /** Which connections may resume a session. */
  public enum Scope {
    /** All that use the same context. */
    CONTEXT,
    /** Those of the same pool. */
    POOL,
    /** None. */
    NONE
  }

  public TlsSessions(Scope scope) {
    this.scope = scope;
  }

  /** Returns the peer port to give to the TLS provider for a new connection to the real port. */
  public int peerPort(int port) {
    return switch (scope) {
      case CONTEXT -> port;
      case POOL -> key;
      case NONE -> nextKey();
    };
  }

  private static int nextKey() {
    return FIRST_KEY + Math.floorMod(KEYS.getAndIncrement(), FIRST_KEY);
  }
}
