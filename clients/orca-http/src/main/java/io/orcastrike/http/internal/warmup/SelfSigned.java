package io.orcastrike.http.internal.warmup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.orcastrike.http.internal.tls.Der;
import io.orcastrike.http.internal.tls.KeyFiles;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.ECGenParameterSpec;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.security.auth.x500.X500Principal;

/** A throwaway key and certificate (RFC 5280, 4.1) for the warm-up's server. */
public final class SelfSigned {
  private static final String ECDSA_WITH_SHA256 = "300a06082a8648ce3d040302";

  private SelfSigned() {}

  /** Returns a server's context with a new key. */
  public static SSLContext context() throws SSLException {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      KeyPair pair = generator.generateKeyPair();
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          KeyFiles.managers(pair.getPrivate(), List.of(certificate(pair))),
          new TrustManager[0],
          null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new SSLException("cannot create a certificate: " + e.getMessage(), e);
    }
  }

  private static Certificate certificate(KeyPair pair) throws GeneralSecurityException {
    byte[] algorithm = HexFormat.of().parseHex(ECDSA_WITH_SHA256);
    byte[] name = new X500Principal("CN=warm-up").getEncoded();
    byte[] time = Der.of(Der.UTC_TIME, "200101000000Z".getBytes(US_ASCII));
    byte[] serial = Der.of(Der.INTEGER, new byte[] {1});
    byte[] validity = Der.of(Der.SEQUENCE, time, time);
    byte[] content =
        Der.of(
            Der.SEQUENCE, serial, algorithm, name, validity, name, pair.getPublic().getEncoded());
    Signature signer = Signature.getInstance("SHA256withECDSA");
    signer.initSign(pair.getPrivate());
    signer.update(content);
    byte[] signature = Der.of(Der.BIT_STRING, new byte[] {0}, signer.sign());
    return CertificateFactory.getInstance("X.509")
        .generateCertificate(
            new ByteArrayInputStream(Der.of(Der.SEQUENCE, content, algorithm, signature)));
  }
}
