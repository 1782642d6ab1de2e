package io.orcastrike.http.internal.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Creates the TLS engines of one client. It chooses a provider for each host at first use, so a
 * client that never needs TLS loads neither certificates nor a native library.
 *
 * <p>Safe for use by many threads.
 */
public final class TlsEngines {
  private final TlsOptions options;
  private final Consumer<String> report;
  private final ReentrantLock choosing = new ReentrantLock();

  /** By the obstacle to the native provider, which is empty if there is none. */
  private final Map<Optional<String>, Choice> choices = new ConcurrentHashMap<>();

  /** A context, with the provider that made it unless that is the JDK or the author. */
  private record Choice(SSLContext context, @Nullable TlsProvider provider) {}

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
   * @param report is told the name of each provider that is chosen
   */
  public TlsEngines(TlsOptions options, Consumer<String> report) {
    this.options = options;
    this.report = report;
  }

  public TlsOptions options() {
    return options;
  }

  /**
   * Returns a new engine.
   *
   * @param port with the host, the key of the sessions that the engine may resume
   * @param isNamed whether the host is a name rather than an address
   */
  public SSLEngine create(String host, int port, boolean isNamed) throws IOException {
    Choice choice = choice(host, isNamed);
    SSLEngine engine = choice.context().createSSLEngine(host, port);
    if (choice.provider() != null) {
      choice.provider().configure(engine);
    }
    return engine;
  }

  /** Loads what the first handshake with this host would otherwise wait for. */
  public void prepare(String host, boolean isNamed) throws IOException {
    choice(host, isNamed);
  }

  private Choice choice(String host, boolean isNamed) throws SSLException {
    TlsProvider provider = options.mayUseNative() ? Installed.PROVIDER : null;
    Optional<String> obstacle =
        provider == null ? Optional.empty() : provider.obstacle(host, isNamed);
    Choice known = choices.get(obstacle);
    if (known != null) {
      return known;
    }
    choosing.lock();
    try {
      Choice choice = choices.get(obstacle);
      if (choice == null) {
        choice = choose(provider, obstacle);
        choices.put(obstacle, choice);
      }
      return choice;
    } catch (GeneralSecurityException e) {
      throw new SSLException("cannot initialize TLS: " + e.getMessage(), e);
    } finally {
      choosing.unlock();
    }
  }

  private Choice choose(@Nullable TlsProvider provider, Optional<String> obstacle)
      throws GeneralSecurityException {
    SSLContext given = options.givenContext();
    if (given != null) {
      report.accept(name(given.getProvider()) + " (given SSLContext)");
      return new Choice(given, null);
    }
    X509ExtendedTrustManager trust = options.trustManager();
    if (provider != null && obstacle.isEmpty()) {
      report.accept(provider.name());
      return new Choice(provider.context(options.keys(), trust), provider);
    }
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(options.keys(), new TrustManager[] {trust}, null);
    report.accept(name(context.getProvider()) + obstacle.map(" (%s)"::formatted).orElse(""));
    return new Choice(context, null);
  }

  private static String name(Provider provider) {
    return provider.getName().equals("SunJSSE") ? "JDK" : provider.getName();
  }
}
