package io.orcastrike.http.internal.wire;

import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a {@link WireClient}.
 *
 * <p>Immutable.
 *
 * @param timeouts for the phases of an exchange
 * @param tls the trusted certificates and client keys; null for the JDK's own
 * @param verifyHosts whether a certificate must match the requested host
 * @param keepAlive whether a connection is used for more than one request
 * @param proxy that all connections go to; null: none
 * @param maxHeadBytes how long the head of a response, or its trailers, may be
 */
public record WireSettings(
    Timeouts timeouts,
    @Nullable SSLContext tls,
    boolean verifyHosts,
    boolean keepAlive,
    @Nullable HttpProxy proxy,
    int maxHeadBytes) {
  private static final int HEAD_BYTES = 64 * 1024;

  /** Checks the limit. */
  public WireSettings {
    if (maxHeadBytes < 1_024 || maxHeadBytes > 1 << 24) {
      throw new IllegalArgumentException(
          "maxHeadBytes must be 1,024 to 16,777,216, was " + maxHeadBytes);
    }
  }

  /** Returns the standard timeouts, the JDK's TLS with hosts verified, and heads of 64 KB. */
  public static WireSettings standard() {
    return new WireSettings(Timeouts.standard(), null, true, true, null, HEAD_BYTES);
  }
}
