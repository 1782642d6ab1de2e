package io.orcastrike.http.internal.wire;

import io.orcastrike.http.internal.socket.AddressSettings;
import io.orcastrike.http.internal.socket.TlsSettings;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a {@link WireClient}.
 *
 * <p>Immutable.
 *
 * @param timeouts for the phases of an exchange
 * @param tls for handshakes
 * @param addresses to connect to and from
 * @param keepAlive whether a connection is used for more than one request
 * @param proxy that connections go to, unless it is bypassed; null: none
 * @param maxHeadBytes how long the head of a response, or its trailers, may be
 * @param lifetime the longest that a connection takes new requests; null: no limit
 */
public record WireSettings(
    Timeouts timeouts,
    TlsSettings tls,
    AddressSettings addresses,
    boolean keepAlive,
    @Nullable HttpProxy proxy,
    int maxHeadBytes,
    @Nullable Duration lifetime) {
  private static final int HEAD_BYTES = 64 * 1024;

  /** Checks the limit. */
  public WireSettings {
    if (maxHeadBytes < 1_024 || maxHeadBytes > 1 << 24) {
      throw new IllegalArgumentException(
          "maxHeadBytes must be 1,024 to 16,777,216, was " + maxHeadBytes);
    }
  }

  /** Returns the proxy for an origin, or null if it is reached directly. */
  @Nullable HttpProxy proxyFor(Origin origin) {
    return proxy == null || proxy.bypass().includes(origin) ? null : proxy;
  }

  /** Returns the standard timeouts, TLS with hosts verified, and heads of 64 KB. */
  public static WireSettings standard() {
    return new WireSettings(
        Timeouts.standard(),
        TlsSettings.STANDARD,
        AddressSettings.STANDARD,
        true,
        null,
        HEAD_BYTES,
        null);
  }

  /** Returns a copy with other TLS settings. */
  public WireSettings withTls(TlsSettings other) {
    return new WireSettings(timeouts, other, addresses, keepAlive, proxy, maxHeadBytes, lifetime);
  }
}
