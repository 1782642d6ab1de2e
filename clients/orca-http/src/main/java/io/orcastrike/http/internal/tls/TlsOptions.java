package io.orcastrike.http.internal.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * What an author has chosen about TLS.
 *
 * <p>Immutable.
 *
 * @param context the author's own, or null
 * @param trusted the only certificates to trust; empty for the JDK's
 * @param key of the client certificate, or null
 * @param users the keys that users present instead, or null
 * @param version the only version of TLS to offer, or null
 */
public record TlsOptions(
    @Nullable SSLContext context,
    boolean trustsAll,
    List<Certificate> trusted,
    @Nullable PrivateKeyEntry key,
    @Nullable Map<String, PrivateKeyEntry> users,
    @Nullable String version,
    boolean withoutNative) {
  /** The JDK's trusted certificates, and the native provider if there is one. */
  public static final TlsOptions STANDARD =
      new TlsOptions(null, false, List.of(), null, null, null, false);

  /** The alias of {@link #key}. No user's key has it, since it is in upper case. */
  public static final String CLIENT_ALIAS = "CLIENT";

  public TlsOptions withContext(@Nullable SSLContext own) {
    return new TlsOptions(own, trustsAll, trusted, key, users, version, withoutNative);
  }

  public TlsOptions trustingAll() {
    return new TlsOptions(context, true, trusted, key, users, version, withoutNative);
  }

  public TlsOptions trusting(List<Certificate> more) {
    List<Certificate> all = Stream.concat(trusted.stream(), more.stream()).toList();
    return new TlsOptions(context, trustsAll, all, key, users, version, withoutNative);
  }

  public TlsOptions withKey(PrivateKeyEntry chosen) {
    return new TlsOptions(context, trustsAll, trusted, chosen, users, version, withoutNative);
  }

  public TlsOptions withUsers(Map<String, PrivateKeyEntry> chosen) {
    return new TlsOptions(context, trustsAll, trusted, key, chosen, version, withoutNative);
  }

  public TlsOptions withVersion(String chosen) {
    return new TlsOptions(context, trustsAll, trusted, key, users, chosen, withoutNative);
  }

  public TlsOptions onJdk() {
    return new TlsOptions(context, trustsAll, trusted, key, users, version, true);
  }

  /** Returns options that accept the warm-up's server, and keep to the JDK if these do. */
  public TlsOptions forWarmUp() {
    return new TlsOptions(null, true, List.of(), null, null, version, !mayUseNative());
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
    if (context != null && hasKeys()) {
      pairs.add("tls(...) and clientCertificate(...)");
    }
    if (trustsAll && !trusted.isEmpty()) {
      pairs.add("trust(...) and trustAll()");
    }
    return pairs.stream().map(pair -> pair + " are mutually exclusive").toList();
  }

  /** Tells whether the options allow the native provider, which lacks other types of keys. */
  boolean mayUseNative() {
    return context == null
        && !withoutNative
        && keys().values().stream()
            .map(each -> each.getPrivateKey().getAlgorithm())
            .allMatch(List.of("RSA", "EC")::contains);
  }

  boolean hasKeys() {
    return key != null || users != null;
  }

  /** Returns the keys of the client and its users, by their aliases. */
  Map<String, PrivateKeyEntry> keys() {
    Map<String, PrivateKeyEntry> all = new HashMap<>(users == null ? Map.of() : users);
    if (key != null) {
      all.put(CLIENT_ALIAS, key);
    }
    return all;
  }

  /**
   * Returns the context to use as it is, or null. Without other options, that includes a default
   * context that the application has replaced or given keys.
   */
  @Nullable SSLContext givenContext() throws GeneralSecurityException {
    if (context != null || trustsAll || !trusted.isEmpty() || hasKeys()) {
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
