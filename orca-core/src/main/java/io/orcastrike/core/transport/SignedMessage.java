package io.orcastrike.core.transport;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.util.Arrays;
import java.util.Optional;

/**
 * A message with its channel and a signature over both, including their lengths. The format is a
 * marker, the channel's length in four bytes, the channel, a 64-byte signature and the message. The
 * channel identifies namespace, run and receiver, and the message header holds its number, so a
 * copy is not valid elsewhere. The lengths keep the field boundaries unambiguous.
 *
 * <p>Immutable.
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record SignedMessage(String channel, byte[] signature, byte[] message) {
  private static final String ALGORITHM = "Ed25519";
  private static final byte[] MARK = "orca-signed/2\n".getBytes(StandardCharsets.UTF_8);
  private static final int SIGNATURE_BYTES = 64;

  static SignedMessage sign(PrivateKey key, String channel, byte[] message)
      throws GeneralSecurityException {
    Signature signature = Signature.getInstance(ALGORITHM);
    signature.initSign(key);
    signature.update(signed(channel, message));
    return new SignedMessage(channel, signature.sign(), message);
  }

  boolean isOf(PublicKey key) {
    try {
      Signature checked = Signature.getInstance(ALGORITHM);
      checked.initVerify(key);
      checked.update(signed(channel, message));
      return checked.verify(signature);
    } catch (GeneralSecurityException _) {
      return false; // a malformed signature is invalid
    }
  }

  /** Tells whether this key signed the message. Relies on signatures being deterministic. */
  boolean isBy(PrivateKey key) {
    try {
      return MessageDigest.isEqual(signature, sign(key, channel, message).signature);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot sign the message", e);
    }
  }

  private static byte[] signed(String channel, byte[] message) {
    byte[] name = channel.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(MARK.length + 2 * Integer.BYTES + name.length + message.length)
        .put(MARK)
        .putInt(name.length)
        .put(name)
        .putInt(message.length)
        .put(message)
        .array();
  }

  byte[] encoded() {
    byte[] name = channel.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(
            MARK.length + Integer.BYTES + name.length + SIGNATURE_BYTES + message.length)
        .put(MARK)
        .putInt(name.length)
        .put(name)
        .put(signature)
        .put(message)
        .array();
  }

  /** Decodes a signed message. Returns empty if the bytes have another format. */
  static Optional<SignedMessage> decode(byte[] bytes) {
    if (bytes.length < MARK.length || !Arrays.equals(bytes, 0, MARK.length, MARK, 0, MARK.length)) {
      return Optional.empty();
    }
    ByteBuffer rest = ByteBuffer.wrap(bytes, MARK.length, bytes.length - MARK.length);
    int length = rest.remaining() < Integer.BYTES ? -1 : rest.getInt();
    if (length < 0 || length > rest.remaining() - SIGNATURE_BYTES) {
      return Optional.empty();
    }
    byte[] name = taken(rest, length);
    byte[] signature = taken(rest, SIGNATURE_BYTES);
    String channel = new String(name, StandardCharsets.UTF_8);
    return Optional.of(new SignedMessage(channel, signature, taken(rest, rest.remaining())));
  }

  private static byte[] taken(ByteBuffer from, int length) {
    byte[] taken = new byte[length];
    from.get(taken);
    return taken;
  }
}
