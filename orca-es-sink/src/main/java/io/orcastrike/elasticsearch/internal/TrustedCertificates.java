package io.orcastrike.elasticsearch.internal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Creates TLS contexts from a certificate file. */
public final class TrustedCertificates {
  private TrustedCertificates() {}

  /**
   * Returns a context that trusts only the certificates in a PEM file.
   *
   * @throws IOException if the file cannot be read or holds no certificate
   */
  public static SSLContext only(Path certificates) throws IOException {
    try (InputStream pem = Files.newInputStream(certificates)) {
      Collection<? extends Certificate> read =
          CertificateFactory.getInstance("X.509").generateCertificates(pem);
      if (read.isEmpty()) {
        throw new IOException("no certificates found in " + certificates);
      }
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      int number = 0;
      for (Certificate certificate : read) {
        store.setCertificateEntry("trusted-" + number++, certificate);
      }
      TrustManagerFactory managers =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, managers.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException(
          "invalid PEM certificate file: %s (%s)".formatted(certificates, e.getMessage()), e);
    }
  }
}
