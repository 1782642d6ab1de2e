package io.orcastrike.http.internal.socket;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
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

  /**
   * The server of a handshake.
   *
   * @param port as {@link TlsSessions} chose it
   * @param isNamed whether the host is a name, which is sent by SNI, rather than an address
   */
  public record Peer(String host, int port, boolean isNamed) {}

  /**
   * Returns a client engine whose handshake has not begun.
   *
   * @param protocols to offer by ALPN, the preferred one first
   */
  public SSLEngine engine(Peer peer, List<String> protocols) throws IOException {
    SSLEngine engine = contextOrDefault().createSSLEngine(peer.host(), peer.port());
    engine.setUseClientMode(true);
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setApplicationProtocols(protocols.toArray(String[]::new));
    if (peer.isNamed()) {
      parameters.setServerNames(List.of(new SNIHostName(peer.host().getBytes(US_ASCII))));
    }
    if (verifyHosts) {
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
    }
    engine.setSSLParameters(parameters);
    return engine;
  }

  private SSLContext contextOrDefault() throws IOException {
    try {
      return context == null ? SSLContext.getDefault() : context;
    } catch (NoSuchAlgorithmException e) {
      throw new IOException("cannot initialize the default SSLContext", e);
    }
  }
}
