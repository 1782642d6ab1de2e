package io.orcastrike.http.internal.tls;

import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * An implementation of TLS that replaces the JDK's. It is found as a service beside this module,
 * once per process.
 *
 * <p>Safe for use by many threads.
 */
public interface TlsProvider {
  /** Returns the name that a result shows. */
  String name();

  /** Returns why the JDK's provider must be used for this host name or address, if it must. */
  Optional<String> obstacle(String host, boolean isNamed);

  /**
   * Returns a new context with a bounded session cache.
   *
   * @param keys null without a client certificate
   * @param trust checks the server's certificate and name
   */
  SSLContext context(KeyManager @Nullable [] keys, X509ExtendedTrustManager trust)
      throws GeneralSecurityException;

  /** Completes the settings of a new engine from such a context. */
  void configure(SSLEngine engine);
}
