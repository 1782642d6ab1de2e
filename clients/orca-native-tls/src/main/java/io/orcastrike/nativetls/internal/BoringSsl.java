package io.orcastrike.nativetls.internal;

import io.netty.handler.ssl.OpenSsl;
import io.orcastrike.http.internal.tls.TlsContext;
import io.orcastrike.http.internal.tls.TlsProvider;
import io.orcastrike.http2.internal.PrivateNetty;
import java.lang.System.Logger.Level;
import java.security.GeneralSecurityException;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * TLS by BoringSSL, through Orca's private copy of Netty. Other code in the process is unaffected.
 * Public only for the service loader.
 *
 * <p>Safe for use by many threads.
 */
public final class BoringSsl implements TlsProvider {
  private boolean tried;

  /** Empty if the library did not load. */
  private Optional<Algorithms> algorithms = Optional.empty();

  /** Creates the provider. The native library is loaded at first use. */
  public BoringSsl() {}

  @Override
  public String name() {
    return "BoringSSL";
  }

  @Override
  public Optional<String> obstacle() {
    return algorithms()
        .map(Algorithms::obstacle)
        .orElse(Optional.of("the native library did not load"));
  }

  @Override
  public TlsContext context(KeyManager @Nullable [] keys, X509ExtendedTrustManager trust) {
    return new BoringSslContext(algorithms().orElseThrow(), keys, trust);
  }

  /**
   * Not in the constructor, which runs in a class initializer. A virtual thread keeps its carrier
   * there, so on one processor it would wait for ever for the thread that loads.
   */
  private synchronized Optional<Algorithms> algorithms() {
    if (!tried) {
      algorithms = PrivateNetty.initialize(BoringSsl::load);
      tried = true;
    }
    return algorithms;
  }

  private static Optional<Algorithms> load() {
    try {
      OpenSsl.ensureAvailability();
      return Optional.of(Algorithms.read());
    } catch (LinkageError | GeneralSecurityException e) {
      // Not part of the result, since it may name a random file.
      System.getLogger(BoringSsl.class.getName())
          .log(
              Level.WARNING,
              "using the JDK's TLS, since the native library did not load; check that the platform"
                  + " is supported, that native access is allowed, and that the temporary folder is"
                  + " not mounted noexec: "
                  + reason(e));
      return Optional.empty();
    }
  }

  /** Netty tries several file names. The first is the one that this jar has for the platform. */
  private static Throwable reason(Throwable failure) {
    Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
    return cause.getSuppressed().length == 0 ? cause : cause.getSuppressed()[0];
  }
}
