package io.orcastrike.core.transport;

import io.orcastrike.api.Experimental;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;

/** Reads and writes Ed25519 keys in OpenSSL-compatible PEM format. */
@Experimental
public final class SigningKeys {
  private static final String ALGORITHM = "Ed25519";
  private static final String PRIVATE = "PRIVATE KEY";
  private static final String PUBLIC = "PUBLIC KEY";

  private SigningKeys() {}

  /** Returns a new pair. */
  public static KeyPair generate() {
    try {
      return KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Ed25519 is not available", e);
    }
  }

  /** Returns a private key as PEM. */
  public static String pem(PrivateKey key) {
    return pem(PRIVATE, key.getEncoded());
  }

  /** Returns a public key as PEM. */
  public static String pem(PublicKey key) {
    return pem(PUBLIC, key.getEncoded());
  }

  private static String pem(String label, byte[] encoded) {
    Base64.Encoder encoder = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.UTF_8));
    String body = encoder.encodeToString(encoded);
    return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
  }

  /**
   * Reads a leader's key.
   *
   * @throws IOException if the file cannot be read or holds no Ed25519 key in PKCS#8
   */
  public static PrivateKey readPrivate(Path file) throws IOException {
    byte[] encoded = read(file, PRIVATE);
    try {
      return KeyFactory.getInstance(ALGORITHM).generatePrivate(new PKCS8EncodedKeySpec(encoded));
    } catch (GeneralSecurityException e) {
      throw new IOException("not an Ed25519 private key: " + file, e);
    }
  }

  /**
   * Reads a key to trust.
   *
   * @throws IOException if the file cannot be read or holds no Ed25519 public key
   */
  public static PublicKey readPublic(Path file) throws IOException {
    byte[] encoded = read(file, PUBLIC);
    try {
      return KeyFactory.getInstance(ALGORITHM).generatePublic(new X509EncodedKeySpec(encoded));
    } catch (GeneralSecurityException e) {
      throw new IOException("not an Ed25519 public key: " + file, e);
    }
  }

  private static byte[] read(Path file, String label) throws IOException {
    String text = Files.readString(file, StandardCharsets.US_ASCII);
    String begin = "-----BEGIN %s-----".formatted(label);
    int from = text.indexOf(begin);
    int to = text.indexOf("-----END %s-----".formatted(label));
    if (from < 0 || to < from) {
      throw new IOException("no PEM-encoded %s found: %s".formatted(label, file));
    }
    try {
      return Base64.getMimeDecoder().decode(text.substring(from + begin.length(), to));
    } catch (IllegalArgumentException e) {
      throw new IOException("no PEM-encoded %s found: %s".formatted(label, file), e);
    }
  }
}
