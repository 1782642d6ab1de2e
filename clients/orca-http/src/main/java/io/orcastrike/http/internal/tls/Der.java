package io.orcastrike.http.internal.tls;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/** Encodes ASN.1 values of less than 64 KB (X.690), for which the JDK has no public API. */
public final class Der {
  public static final int INTEGER = 0x02;
  public static final int BIT_STRING = 0x03;
  static final int OCTET_STRING = 0x04;
  public static final int UTC_TIME = 0x17;
  public static final int SEQUENCE = 0x30;

  /** Marks a length that is given in further bytes. */
  private static final int LONG = 0x80;

  private Der() {}

  public static byte[] of(int tag, byte[]... content) {
    int length = Arrays.stream(content).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length > 0xFF) {
      out.write(LONG + 2);
      out.write(length >> 8);
    } else if (length >= LONG) {
      out.write(LONG + 1);
    }
    out.write(length);
    Arrays.stream(content).forEach(out::writeBytes);
    return out.toByteArray();
  }

  /** Returns the first element of a sequence. It must be shorter than 128 bytes. */
  static byte[] firstElement(byte[] sequence) {
    int from = 2 + Math.max(0, Byte.toUnsignedInt(sequence[1]) - LONG);
    return Arrays.copyOfRange(sequence, from, from + 2 + sequence[from + 1]);
  }
}
