package io.orcastrike.http.internal.socket;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.orcastrike.http.internal.tls.TlsContext;
import io.orcastrike.http.internal.tls.TlsEngines;
import io.orcastrike.http.internal.tls.TlsOptions;
import java.io.IOException;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLParameters;

/**
 * The settings for TLS handshakes.
 *
 * <p>Immutable.
 *
 * @param engines with the provider, the trusted certificates and the client's keys
 * @param verifyHosts whether a certificate must match the requested host
 * @param sessions which connections may resume a session
 */
public record TlsSettings(TlsEngines engines, boolean verifyHosts, TlsSessions.Scope sessions) {
  /** The JDK's trusted certificates, with hosts verified and separate sessions for each pool. */
  public static final TlsSettings STANDARD = of(TlsOptions.STANDARD);

  /** Returns settings with separate sessions for each pool, whose provider is not reported. */
  public static TlsSettings of(TlsOptions options) {
    return new TlsSettings(
        new TlsEngines(options, _ -> {}), !options.trustsAll(), TlsSessions.Scope.POOL);
  }

  /**
   * The server of a handshake.
   *
   * @param port as {@link TlsSessions} chose it
   * @param isNamed whether the host is a name, which is sent by SNI, rather than an address
   * @param alias of the key to present to the server
   */
  public record Peer(String host, int port, boolean isNamed, String alias) {}

  /**
   * Returns a client engine whose handshake has not begun.
   *
   * @param protocols to offer by ALPN, the preferred one first
   */
  public TlsContext.Engine engine(Peer peer, List<String> protocols) throws IOException {
    String host = AddressSettings.withoutDot(peer.host()); // RFC 6066, section 3
    SSLParameters parameters = new SSLParameters();
    parameters.setApplicationProtocols(protocols.toArray(String[]::new));
    if (peer.isNamed()) {
      parameters.setServerNames(serverNames(host));
    }
    if (verifyHosts) {
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
    }
    return engines.create(host, peer.port(), parameters, peer.alias());
  }

  /** Returns the protocols that a client offers by ALPN, the preferred one first. */
  public static List<String> protocols(boolean http2) {
    return http2 ? List.of("h2", "http/1.1") : List.of("http/1.1");
  }

  /** Loads the provider and its context, so that the first handshake does not wait for them. */
  public void prepare(boolean http2) throws IOException {
    engine(new Peer("localhost", 443, true, TlsOptions.CLIENT_ALIAS), protocols(http2))
        .free()
        .run();
  }

  /** Like the JDK's own clients, sends no name that the JDK rejects, such as {@code my_service}. */
  private static List<SNIServerName> serverNames(String host) {
    try {
      return List.of(new SNIHostName(host.getBytes(US_ASCII)));
    } catch (IllegalArgumentException _) {
      return List.of();
    }
  }
}
