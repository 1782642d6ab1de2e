package io.orcastrike.http.internal.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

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

  /** Returns the certificates of a PEM file, at least one. */
  public static List<Certificate> certificates(Path pem) {
    return read("certificate file", pem, () -> Pem.read(pem).certificates());
  }

  /** Returns the certificates of a key store, at least one. */
  public static List<Certificate> certificates(Path store, String password) {
    return read("trust store", store, () -> certificatesOf(open(store, password)));
  }

  /** Returns the managers for a certificate, followed by its chain, and its private key. */
  public static KeyManager[] keys(Path certificates, Path key) {
    List<Certificate> chain = certificates(certificates);
    PrivateKey parsed = read("key file", key, () -> Pem.read(key).keyOf(chain.getFirst()));
    return read("certificate file", certificates, () -> managers(parsed, chain));
  }

  /** Returns the managers for the keys of a store, which have the store's password. */
  public static KeyManager[] keys(Path store, String password) {
    return read("key store", store, () -> managers(open(store, password), password.toCharArray()));
  }

  /** Returns the managers for a key and its chain of certificates. */
  public static KeyManager[] managers(PrivateKey key, List<Certificate> chain)
      throws GeneralSecurityException {
    KeyStore store = emptyStore();
    store.setKeyEntry("key", key, IN_MEMORY, chain.toArray(Certificate[]::new));
    return managers(store, IN_MEMORY);
  }

  private static KeyManager[] managers(KeyStore store, char[] password)
      throws GeneralSecurityException {
    for (String alias : Collections.list(store.aliases())) {
      if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
        KeyManagerFactory factory =
            KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, password);
        return factory.getKeyManagers();
      }
    }
    throw new KeyStoreException("no private key found");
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
      throw new KeyStoreException("not in PKCS #12 or JKS format; PEM files take no password", e);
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
