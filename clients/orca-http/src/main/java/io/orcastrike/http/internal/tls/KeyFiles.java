package io.orcastrike.http.internal.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Reads certificates and keys from PEM files and key stores. Each method throws an {@link
 * IllegalArgumentException} that names the file and what is wrong with it.
 */
public final class KeyFiles {
  private static final char[] IN_MEMORY = "in memory".toCharArray();

  private KeyFiles() {}

  @FunctionalInterface
  private interface Reading<T> {
    T run() throws IOException, GeneralSecurityException;
  }

  /** Returns the certificates of a PEM, DER or PKCS #7 file, at least one. */
  public static List<Certificate> certificates(Path file) {
    return read("certificate file", file, () -> new Pem(file).certificates());
  }

  /** Returns the certificates of a key store, at least one. */
  public static List<Certificate> certificates(Path store, String password) {
    return read("trust store", store, () -> certificatesOf(open(store, password)));
  }

  /**
   * Returns a private key with its chain of certificates. Only an encrypted key needs a password.
   */
  public static PrivateKeyEntry key(Path certificates, Path key, @Nullable String password) {
    Certificate[] chain = certificates(certificates).toArray(Certificate[]::new);
    return new PrivateKeyEntry(
        read("key file", key, () -> new Pem(key).keyOf(chain[0], password)), chain);
  }

  /** Returns the key of a store that has an alias, or without an alias its only key. */
  public static PrivateKeyEntry key(Path store, String password, @Nullable String alias) {
    return read(
        "key store",
        store,
        () -> {
          KeyStore opened = open(store, password);
          return keyOf(opened, password, alias == null ? onlyAlias(opened) : alias);
        });
  }

  /** Returns all keys of a store by their aliases. Decrypting one is too slow for a handshake. */
  public static Map<String, PrivateKeyEntry> keys(Path store, String password) {
    return read(
        "key store",
        store,
        () -> {
          KeyStore opened = open(store, password);
          Map<String, PrivateKeyEntry> keys = new HashMap<>();
          for (String alias : keyAliases(opened)) {
            keys.put(alias, keyOf(opened, password, alias));
          }
          return keys;
        });
  }

  /** Returns a server's managers for a key and its chain of certificates. */
  public static KeyManager[] managers(PrivateKey key, List<Certificate> chain)
      throws GeneralSecurityException {
    KeyStore store = emptyStore();
    store.setKeyEntry("key", key, IN_MEMORY, chain.toArray(Certificate[]::new));
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, IN_MEMORY);
    return factory.getKeyManagers();
  }

  private static PrivateKeyEntry keyOf(KeyStore store, String password, String alias)
      throws GeneralSecurityException {
    Certificate[] chain = store.getCertificateChain(alias);
    if (chain == null) {
      throw new KeyStoreException(noKey(alias));
    }
    return new PrivateKeyEntry((PrivateKey) store.getKey(alias, password.toCharArray()), chain);
  }

  public static String noKey(String alias) {
    return "no private key has the alias \"%s\"; keytool -list shows the aliases".formatted(alias);
  }

  private static String onlyAlias(KeyStore store) throws KeyStoreException {
    List<String> aliases = keyAliases(store);
    if (aliases.size() > 1) {
      throw new KeyStoreException(
          "several private keys found; choose one with clientCertificate(store, password, alias),"
              + " or one for each user with clientCertificates(...)");
    }
    return aliases.getFirst();
  }

  private static List<String> keyAliases(KeyStore store) throws KeyStoreException {
    List<String> found = new ArrayList<>();
    for (String alias : Collections.list(store.aliases())) {
      if (store.getCertificateChain(alias) != null) {
        found.add(alias);
      }
    }
    if (found.isEmpty()) {
      throw new KeyStoreException("no private key found that has a certificate");
    }
    return found;
  }

  static KeyStore emptyStore() throws GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try {
      store.load(null, null);
    } catch (IOException e) {
      throw new KeyStoreException(e);
    }
    return store;
  }

  private static KeyStore open(Path file, String password)
      throws IOException, GeneralSecurityException {
    try {
      return KeyStore.getInstance(file.toFile(), password.toCharArray());
    } catch (KeyStoreException e) {
      throw new KeyStoreException(
          "not in PKCS #12 or JKS format; for a PEM file, use trust(file) or"
              + " clientCertificate(certificate, key)",
          e);
    }
  }

  private static List<Certificate> certificatesOf(KeyStore store) throws KeyStoreException {
    List<Certificate> found = new ArrayList<>();
    for (String alias : Collections.list(store.aliases())) {
      Certificate certificate = store.getCertificate(alias);
      if (certificate != null) {
        found.add(certificate);
      }
    }
    if (found.isEmpty()) {
      throw new KeyStoreException("no trusted certificate found; add one with keytool -importcert");
    }
    return found;
  }

  private static <T> T read(String kind, Path file, Reading<T> reading) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new IllegalArgumentException(
          "%s %s: not found or not readable".formatted(kind, file.toAbsolutePath()));
    }
    try {
      return reading.run();
    } catch (IOException | GeneralSecurityException e) {
      boolean isLocked =
          e instanceof UnrecoverableKeyException
              || e.getCause() instanceof UnrecoverableKeyException;
      throw new IllegalArgumentException(
          "%s %s: %s".formatted(kind, file, isLocked ? "wrong password" : e.getMessage()), e);
    }
  }
}
