package io.orcastrike.nativetls;

import io.orcastrike.http.internal.tls.TlsProvider;
import java.lang.System.Logger.Level;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.conscrypt.BufferAllocator;
import org.conscrypt.Conscrypt;
import org.jspecify.annotations.Nullable;

/**
 * TLS by BoringSSL, through Conscrypt. It is not installed as a security provider, so other code in
 * the process is unaffected. Public only for the service loader.
 *
 * <p>Safe for use by many threads.
 */
public final class BoringSsl implements TlsProvider {
  /** The JDK's limit. Conscrypt's own, 10, would keep most users from resuming. */
  private static final int MAX_SESSIONS = 20_480;

  /** Empty if the library did not load. */
  private final Optional<Algorithms> algorithms = load();

  private final Optional<String> failure =
      algorithms.map(Algorithms::obstacle).orElse(Optional.of("the native library did not load"));
  private final BufferAllocator buffers = new DirectBuffers();

  /** Loads the native library, if it can be loaded. */
  public BoringSsl() {}

  @Override
  public String name() {
    return "BoringSSL";
  }

  @Override
  public Optional<String> obstacle(String host, boolean isNamed) {
    boolean lacksSni = isNamed && !host.contains(".") && !host.equals("localhost");
    return failure.isEmpty() && lacksSni
        ? Optional.of("the native provider sends no SNI for a host name without a dot")
        : failure;
  }

  @Override
  public SSLContext context(KeyManager @Nullable [] keys, X509ExtendedTrustManager trust)
      throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS", Conscrypt.newProvider());
    // With null, Conscrypt would look for default keys, which the JDK does not.
    context.init(
        keys == null ? new KeyManager[0] : keys,
        new TrustManager[] {new JdkTrustManager(trust)},
        null);
    context.getClientSessionContext().setSessionCacheSize(MAX_SESSIONS);
    return context;
  }

  @Override
  public void configure(SSLEngine engine) {
    algorithms.orElseThrow().restrict(engine);
    Conscrypt.setBufferAllocator(engine, buffers);
    Conscrypt.setUseSessionTickets(engine, true); // for TLS 1.2, as the JDK and browsers do
  }

  private static Optional<Algorithms> load() {
    try {
      Conscrypt.checkAvailability();
      return Optional.of(new Algorithms());
    } catch (LinkageError | IllegalCallerException | GeneralSecurityException e) {
      // Not part of the result, since it may name a random file.
      System.getLogger(BoringSsl.class.getName())
          .log(
              Level.WARNING,
              "using the JDK's TLS, since the native library did not load; check that the platform"
                  + " is supported and that the temporary folder is not mounted noexec: "
                  + e.getMessage());
      return Optional.empty();
    }
  }
}
