package io.orcastrike.http.internal.socket;

import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The settings for TLS handshakes.
 *
 * <p>Immutable.
 *
 * @param context the trusted certificates and client keys; null for the JDK's own
 * @param verifyHosts whether a certificate must match the requested host
 * @param sessions which connections may resume a session
 */
public record TlsSettings(
    @Nullable SSLContext context, boolean verifyHosts, TlsSessions.Scope sessions) {
  /** The JDK's trusted certificates, with hosts verified and separate sessions for each pool. */
  public static final TlsSettings STANDARD = new TlsSettings(null, true, TlsSessions.Scope.POOL);
}
