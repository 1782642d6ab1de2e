package io.orcastrike.result;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.HdrHistogram.Histogram;

/**
 * HdrHistogram's compressed V2 format. Equal distributions have equal bytes, however they were
 * collected. Everything is bounded before the library sees it: 38 bytes can make it allocate 99 MB.
 */
final class DistributionCodec {
  private static final int COMPRESSED_COOKIE = 0x1c849314;
  private static final int COOKIE = 0x1c849313;
  private static final int HEADER = 40;

  /** The offset of the highest trackable value in the header. */
  private static final int HIGHEST_AT = 24;

  /** Three digits and any long value need at most 54 x 1024 counts of at most 9 bytes each. */
  private static final int MAX_COUNTS = 54 * 1024;

  private static final int MAX_BYTES = HEADER + MAX_COUNTS * 9;

  /** Above this, sums would lose precision and eventually overflow. */
  private static final long MAX_VALUES = 1L << 53;

  private DistributionCodec() {}

  static byte[] encode(Histogram histogram) {
    ByteBuffer plain = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
    int length = histogram.encodeIntoByteBuffer(plain);
    // The capacity depends on how values were collected; the maximum does not.
    plain.putLong(HIGHEST_AT, Math.max(2, histogram.getMaxValue()));
    return deflate(plain.array(), length);
  }

  private static byte[] deflate(byte[] plain, int length) {
    Deflater deflater = new Deflater();
    try {
      deflater.setInput(plain, 0, length);
      deflater.finish();
      byte[] deflated = new byte[length + 64 + length / 100];
      int size = deflater.deflate(deflated);
      ByteBuffer encoded = ByteBuffer.allocate(8 + size);
      encoded.putInt(COMPRESSED_COOKIE).putInt(size).put(deflated, 0, size);
      return encoded.array();
    } finally {
      deflater.end();
    }
  }

  static Histogram decode(byte[] encoded) {
    byte[] plain = inflate(encoded);
    Histogram histogram;
    try {
      ByteBuffer read = ByteBuffer.wrap(plain);
      checkHeader(read);
      checkCounts(read);
      histogram = Histogram.decodeFromByteBuffer(ByteBuffer.wrap(plain), 0);
    } catch (IllegalArgumentException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("malformed distribution: " + e, e);
    }
    histogram.setAutoResize(true);
    return histogram;
  }

  private static byte[] inflate(byte[] encoded) {
    ByteBuffer header = ByteBuffer.wrap(encoded);
    rule(encoded.length > 8, "distribution header is missing, length: ", encoded.length);
    rule(encoded.length <= MAX_BYTES, "distribution is too large, length: ", encoded.length);
    int cookie = header.getInt();
    rule(
        cookie == COMPRESSED_COOKIE,
        "distribution is not in compressed V2 format, cookie: ",
        cookie);
    int length = header.getInt();
    rule(length == encoded.length - 8, "distribution length mismatch, declared: ", length);
    Inflater inflater = new Inflater();
    try {
      inflater.setInput(encoded, 8, length);
      byte[] plain = new byte[Math.min(MAX_BYTES, 16 * length + HEADER)];
      int size = inflater.inflate(plain);
      while (!inflater.finished() && size == plain.length && size < MAX_BYTES) {
        plain = Arrays.copyOf(plain, Math.min(MAX_BYTES, 4 * plain.length));
        size += inflater.inflate(plain, size, plain.length - size);
      }
      rule(inflater.finished(), "distribution is truncated or too large, bytes read: ", size);
      return Arrays.copyOf(plain, size);
    } catch (DataFormatException e) {
      throw new IllegalArgumentException("cannot decompress distribution", e);
    } finally {
      inflater.end();
    }
  }

  private static void checkHeader(ByteBuffer header) {
    rule(header.remaining() >= HEADER, "distribution is too short: ", header.remaining());
    int cookie = header.getInt();
    int payload = header.getInt();
    int offset = header.getInt();
    int digits = header.getInt();
    long lowest = header.getLong();
    long highest = header.getLong();
    double ratio = header.getDouble();
    rule(cookie == COOKIE, "distribution is not in V2 format, cookie: ", cookie);
    rule(
        payload == header.remaining(), "distribution payload length mismatch, declared: ", payload);
    rule(offset == 0, "distribution index offset must be 0, was ", offset);
    rule(
        digits == DistributionBuilder.DIGITS,
        "distribution precision must be 3 digits, was ",
        digits);
    rule(lowest == 1, "distribution unit must be 1, was ", lowest);
    rule(highest >= 2, "distribution highest value must be >= 2, was ", highest);
    rule(ratio == 1.0, "distribution conversion ratio must be 1, was ", ratio);
  }

  /** Validates the counts. A count of -n encodes n zeros. */
  private static void checkCounts(ByteBuffer payload) {
    long sum = 0;
    while (payload.hasRemaining()) {
      long count = zigZag(payload);
      rule(count >= -MAX_COUNTS, "distribution has too many zeros: ", -count);
      rule(count <= MAX_VALUES, "distribution has too many values: ", count);
      sum += Math.max(0, count);
      rule(sum <= MAX_VALUES, "distribution has too many values: ", sum);
    }
  }

  /** Reads a ZigZag varint: seven bits per byte, lowest first, and all eight of the ninth byte. */
  private static long zigZag(ByteBuffer in) {
    long bits = 0;
    for (int shift = 0; shift < 56; shift += 7) {
      byte part = in.get();
      bits |= (part & 0x7fL) << shift;
      if (part >= 0) {
        return (bits >>> 1) ^ -(bits & 1);
      }
    }
    bits |= (in.get() & 0xffL) << 56;
    return (bits >>> 1) ^ -(bits & 1);
  }

  private static void rule(boolean condition, String mistake, Number was) {
    if (!condition) {
      throw new IllegalArgumentException(mistake + was);
    }
  }
}
