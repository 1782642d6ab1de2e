package io.orcastrike.http.internal.tls;

import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Creates the TLS engines of one client. It chooses a provider at first use, so a client that never
 * needs TLS loads neither certificates nor a native library.
 *
 * <p>Safe for use by many threads.
 */
public final class TlsEngines {
  private final TlsOptions options;
  private final Consumer<String> report;
  private final AssignedKeys keys;

  // The fields below, and every call of the context, are guarded by this.
  private @Nullable TlsContext context;
  private boolean closed;

  /** Not the context class loader: a run's loader could never unload a native library. */
  private static final class Installed {
    static final @Nullable TlsProvider PROVIDER =
        ServiceLoader.load(TlsProvider.class, TlsProvider.class.getClassLoader())
            .findFirst()
            .orElse(null);
  }

  /**
   * Creates an instance.
   *
   * @param report is told the name of the provider that is chosen
   */
  public TlsEngines(TlsOptions options, Consumer<String> report) {
    this.options = options;
    this.report = report;
    this.keys = new AssignedKeys(options.keys());
  }

  public TlsOptions options() {
    return options;
  }

  /**
   * Tells whether a server may want the client's certificate after a TLS 1.3 handshake, which no
   * provider supports: no server has asked for it during a handshake.
   */
  public boolean mayMissCertificateRequest() {
    return options.hasKeys() && !keys.wasAsked() && !"TLSv1.2".equals(options.version());
  }

  /** Returns a new engine that presents the key with an alias; see {@link TlsContext#engine}. */
  public synchronized TlsContext.Engine create(
      String host, int port, SSLParameters wanted, String alias) throws SSLException {
    if (closed) {
      throw new SSLException("the client is closed");
    }
    try {
      if (context == null) {
        context = choose();
      }
      return keys.assign(limitVersion(context.engine(host, port, wanted)), alias);
    } catch (GeneralSecurityException e) {
      throw new SSLException("cannot initialize TLS: " + e.getMessage(), e);
    }
  }

  /** Frees the sessions. Engines that are in use go on working, but no more can be created. */
  public synchronized void close() {
    if (!closed && context != null) {
      context.close();
    }
    closed = true;
  }

  private TlsContext.Engine limitVersion(TlsContext.Engine engine) throws SSLException {
    String version = options.version();
    if (version != null) {
      if (!List.of(engine.ssl().getEnabledProtocols()).contains(version)) {
        engine.free().run();
        throw new SSLException(
            version + " is disabled in the JVM or the given SSLContext; change tlsVersion(...)");
      }
      engine.ssl().setEnabledProtocols(new String[] {version});
    }
    return engine;
  }

  private TlsContext choose() throws GeneralSecurityException {
    SSLContext given = options.givenContext();
    if (given != null) {
      return reported(given, Optional.of("given SSLContext"));
    }
    X509ExtendedTrustManager trust = options.trustManager();
    KeyManager[] managers = options.hasKeys() ? new KeyManager[] {keys} : null;
    TlsProvider provider = options.mayUseNative() ? Installed.PROVIDER : null;
    Optional<String> obstacle = provider == null ? Optional.empty() : provider.obstacle();
    if (provider != null && obstacle.isEmpty()) {
      report.accept(provider.name());
      return provider.context(managers, trust);
    }
    SSLContext standard = SSLContext.getInstance("TLS");
    standard.init(managers, new TrustManager[] {trust}, null);
    return reported(standard, obstacle);
  }

  private TlsContext reported(SSLContext chosen, Optional<String> reason) {
    JdkContext jdk = new JdkContext(chosen);
    report.accept(jdk.name() + reason.map(" (%s)"::formatted).orElse(""));
    return jdk;
  }
}
