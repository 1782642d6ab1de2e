package io.orcastrike.http.internal.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * What an author has chosen about TLS.
 *
 * <p>Immutable.
 *
 * @param context the author's own, or null
 * @param trusted the only certificates to trust; empty for the JDK's
 * @param keys hold the client certificate; null without one
 */
@SuppressWarnings("ArrayRecordComponent") // as SSLContext takes them; never compared or changed
public record TlsOptions(
    @Nullable SSLContext context,
    boolean trustsAll,
    List<Certificate> trusted,
    KeyManager @Nullable [] keys,
    boolean withoutNative) {
  /** The JDK's trusted certificates, and the native provider if there is one. */
  public static final TlsOptions STANDARD = new TlsOptions(null, false, List.of(), null, false);

  public TlsOptions withContext(@Nullable SSLContext own) {
    return new TlsOptions(own, trustsAll, trusted, keys, withoutNative);
  }

  public TlsOptions trustingAll() {
    return new TlsOptions(context, true, trusted, keys, withoutNative);
  }

  public TlsOptions trusting(List<Certificate> more) {
    List<Certificate> all = Stream.concat(trusted.stream(), more.stream()).toList();
    return new TlsOptions(context, trustsAll, all, keys, withoutNative);
  }

  public TlsOptions withKeys(KeyManager[] chosen) {
    return new TlsOptions(context, trustsAll, trusted, chosen, withoutNative);
  }

  public TlsOptions onJdk() {
    return new TlsOptions(context, trustsAll, trusted, keys, true);
  }

  /** Returns options that accept the warm-up's server, and keep to the JDK if these do. */
  public TlsOptions forWarmUp() {
    return new TlsOptions(null, true, List.of(), null, !mayUseNative());
  }

  /** Returns a message for each pair of options that contradict each other. */
  public List<String> conflicts() {
    List<String> pairs = new ArrayList<>();
    if (context != null && trustsAll) {
      pairs.add("tls(...) and trustAll()");
    }
    if (context != null && !trusted.isEmpty()) {
      pairs.add("tls(...) and trust(...)");
    }
    if (context != null && keys != null) {
      pairs.add("tls(...) and clientCertificate(...)");
    }
    if (trustsAll && !trusted.isEmpty()) {
      pairs.add("trust(...) and trustAll()");
    }
    return pairs.stream().map(pair -> pair + " are mutually exclusive").toList();
  }

  /** Tells whether the options allow the native provider, which lacks other types of keys. */
  boolean mayUseNative() {
    return context == null && !withoutNative && (keys == null || hasKey("RSA") || hasKey("EC"));
  }

  private boolean hasKey(String type) {
    return keys != null && ((X509KeyManager) keys[0]).getClientAliases(type, null) != null;
  }

  /**
   * Returns the context to use as it is, or null. Without other options, that includes a default
   * context that the application has replaced or given keys.
   */
  @Nullable SSLContext givenContext() throws GeneralSecurityException {
    if (context != null || trustsAll || !trusted.isEmpty() || keys != null) {
      return context;
    }
    SSLContext standard = SSLContext.getDefault();
    boolean isCustom =
        !standard.getProtocol().equals("Default")
            || System.getProperty("javax.net.ssl.keyStore") != null;
    return isCustom ? standard : null;
  }

  /** Returns the JDK's checks for every provider, so that all accept the same certificates. */
  X509ExtendedTrustManager trustManager() throws GeneralSecurityException {
    if (trustsAll) {
      return new TrustAllCertificates();
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(trusted.isEmpty() ? null : trustStore());
    return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
  }

  private KeyStore trustStore() throws GeneralSecurityException {
    KeyStore store = KeyFiles.emptyStore();
    for (Certificate certificate : trusted) {
      store.setCertificateEntry("trusted-" + store.size(), certificate);
    }
    return store;
  }
}
