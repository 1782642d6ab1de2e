package io.orcastrike.nativetls;

import io.orcastrike.http.internal.tls.TrustAllCertificates;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.conscrypt.Conscrypt;

/**
 * The protocol versions and cipher suites that both BoringSSL and a client of the JDK would offer.
 * The JDK's own defaults are asked, so {@code jdk.tls.disabledAlgorithms}, {@code
 * jdk.tls.client.protocols} and {@code jdk.tls.client.cipherSuites} apply without being parsed.
 *
 * <p>Immutable.
 */
final class Algorithms {
  private static final String TLS_1_2 = "TLSv1.2";
  private static final String TLS_1_3 = "TLSv1.3";

  private final List<String> protocols;
  private final List<String> suites;
  private final Optional<String> obstacle;

  /** Reads the defaults of both providers. The native library must have loaded. */
  Algorithms() throws GeneralSecurityException {
    SSLParameters jdk = defaults(SSLContext.getInstance("TLS"));
    SSLParameters own = defaults(SSLContext.getInstance("TLS", Conscrypt.newProvider()));
    protocols = common(own.getProtocols(), jdk.getProtocols());
    suites = common(own.getCipherSuites(), jdk.getCipherSuites());
    obstacle = obstacle(own.getCipherSuites());
  }

  /** Returns why BoringSSL cannot keep to the JDK's settings, if it cannot. */
  Optional<String> obstacle() {
    return obstacle;
  }

  /** Keeps an engine from offering anything else. */
  void restrict(SSLEngine engine) {
    engine.setEnabledProtocols(protocols.toArray(String[]::new));
    engine.setEnabledCipherSuites(suites.toArray(String[]::new));
  }

  private Optional<String> obstacle(String[] ownSuites) {
    if (protocols.contains(TLS_1_3)) {
      return Stream.of(ownSuites)
          .filter(suite -> isOfTls13(suite) && !suites.contains(suite))
          .findFirst()
          .map(suite -> "the native provider cannot disable " + suite);
    }
    return protocols.contains(TLS_1_2) && suites.stream().anyMatch(Algorithms::isOfTls12)
        ? Optional.empty()
        : Optional.of("the native provider has none of the enabled protocols and ciphers");
  }

  private static boolean isOfTls12(String suite) {
    return suite.contains("_WITH_");
  }

  private static boolean isOfTls13(String suite) {
    return !isOfTls12(suite) && !suite.endsWith("_SCSV");
  }

  private static SSLParameters defaults(SSLContext context) throws GeneralSecurityException {
    // Without a trust manager, Conscrypt would leave out the cipher suites of TLS 1.2.
    context.init(new KeyManager[0], new TrustManager[] {new TrustAllCertificates()}, null);
    return context.getDefaultSSLParameters();
  }

  private static List<String> common(String[] preferred, String[] allowed) {
    return Stream.of(preferred).filter(List.of(allowed)::contains).toList();
  }
}
