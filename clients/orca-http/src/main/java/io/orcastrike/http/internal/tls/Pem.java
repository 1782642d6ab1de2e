package io.orcastrike.http.internal.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/** The blocks of a PEM file (RFC 7468). Text between them is ignored. */
final class Pem {
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)(-----END \\1-----|\\z)", Pattern.DOTALL);

  private static final String NO_CERTIFICATE =
      "no certificate found; use a PEM, DER or PKCS #7 file, or a key store with its password";
  private static final String UNKNOWN_ENCRYPTION =
      "unsupported encryption; convert the key with openssl pkcs8 -topk8 -v2 aes256";

  private final byte[] content;
  private final List<Block> blocks = new ArrayList<>();

  private record Block(String label, String text) {
    byte[] bytes() throws IOException {
      try {
        return Base64.getDecoder().decode(text.replaceAll("\\s", ""));
      } catch (IllegalArgumentException e) {
        throw new IOException("invalid Base64 in " + label, e);
      }
    }
  }

  Pem(Path file) throws IOException {
    content = Files.readAllBytes(file);
    for (Matcher block = BLOCK.matcher(new String(content, ISO_8859_1)); block.find(); ) {
      if (block.group(3).isEmpty()) {
        throw new IOException("missing -----END %s-----".formatted(block.group(1)));
      }
      blocks.add(new Block(block.group(1), block.group(2)));
    }
  }

  /** Returns the certificates in order, at least one. A file without blocks is read as DER. */
  List<Certificate> certificates() throws IOException, CertificateException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<Certificate> found = new ArrayList<>();
    for (Block block : blocks) {
      if (block.label().endsWith("CERTIFICATE")) {
        found.add(factory.generateCertificate(new ByteArrayInputStream(block.bytes())));
      } else if (block.label().equals("PKCS7")) {
        found.addAll(factory.generateCertificates(new ByteArrayInputStream(block.bytes())));
      }
    }
    if (blocks.isEmpty()) {
      try {
        found.addAll(factory.generateCertificates(new ByteArrayInputStream(content)));
      } catch (CertificateException e) {
        throw new CertificateException(NO_CERTIFICATE, e);
      }
    }
    if (found.isEmpty()) {
      throw new CertificateException(NO_CERTIFICATE);
    }
    return found;
  }

  /** Returns the first private key, which must belong to the certificate. */
  PrivateKey keyOf(Certificate certificate, @Nullable String password)
      throws IOException, GeneralSecurityException {
    Block block =
        blocks.stream()
            .filter(each -> each.label().endsWith("PRIVATE KEY"))
            .findFirst()
            .orElseThrow(() -> new KeyException("no -----BEGIN PRIVATE KEY----- found"));
    if (block.text().contains(",ENCRYPTED")) {
      throw new KeyException(UNKNOWN_ENCRYPTION);
    }
    PublicKey open = certificate.getPublicKey();
    byte[] pkcs8 =
        switch (block.label()) {
          case "PRIVATE KEY" -> block.bytes();
          case "ENCRYPTED PRIVATE KEY" -> decrypt(block.bytes(), password);
          default -> pkcs8(block, open);
        };
    String mismatch = "the key does not belong to the first certificate; that must be the client's";
    try {
      PrivateKey key =
          KeyFactory.getInstance(open.getAlgorithm())
              .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      if (!isPair(key, open)) {
        throw new KeyException(mismatch);
      }
      return key;
    } catch (InvalidKeySpecException | SignatureException e) {
      throw new KeyException(mismatch, e);
    }
  }

  private static byte[] decrypt(byte[] key, @Nullable String password)
      throws GeneralSecurityException {
    if (password == null) {
      throw new KeyException(
          "the key is encrypted; use clientCertificate(certificate, key, password)");
    }
    try {
      EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(key);
      SecretKeyFactory secrets = SecretKeyFactory.getInstance(info.getAlgName());
      return info.getKeySpec(secrets.generateSecret(new PBEKeySpec(password.toCharArray())))
          .getEncoded();
    } catch (IOException | NoSuchAlgorithmException e) {
      throw new KeyException(UNKNOWN_ENCRYPTION, e);
    } catch (InvalidKeyException e) {
      throw new KeyException("wrong password", e);
    }
  }

  /** Wraps a PKCS #1 or SEC 1 key as RFC 5208 says, with the algorithm of its public key. */
  private static byte[] pkcs8(Block key, PublicKey open) throws IOException {
    return Der.of(
        Der.SEQUENCE,
        Der.of(Der.INTEGER, new byte[] {0}),
        Der.firstElement(open.getEncoded()),
        Der.of(Der.OCTET_STRING, key.bytes()));
  }

  private static boolean isPair(PrivateKey key, PublicKey open) throws GeneralSecurityException {
    Signature signature =
        Signature.getInstance(
            switch (open.getAlgorithm()) {
              case "RSA" -> "SHA256withRSA";
              case "EC" -> "SHA256withECDSA";
              case "EdDSA" -> "EdDSA";
              default -> throw new KeyException("unsupported key type: " + open.getAlgorithm());
            });
    signature.initSign(key);
    byte[] signed = signature.sign();
    signature.initVerify(open);
    return signature.verify(signed);
  }
}
