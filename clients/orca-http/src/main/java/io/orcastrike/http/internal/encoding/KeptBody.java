package io.orcastrike.http.internal.encoding;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.orcastrike.api.internal.Formats;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * A response body as received. It is decompressed only if it is read, which can be outside the
 * step's time.
 *
 * <p>Safe for use by many threads. Threads that race may each decompress it.
 */
public final class KeptBody {
  /** A body that claims to be compressed more than this gets no memory in advance. */
  private static final long MAX_RATIO = 100;

  private final byte[] received;
  private final @Nullable String encoding;
  private final long maxBytes;
  private final String call;
  private final BodyReadings readings = new BodyReadings();

  /** Weak as the readings are, so that a response that is held keeps only what was received. */
  private volatile @Nullable WeakReference<byte[]> decoded;

  /**
   * Wraps the received bytes.
   *
   * @param encoding the content encoding, or null
   * @param maxBytes the maximum decoded size
   * @param call method and path, for messages
   */
  public KeptBody(byte[] received, @Nullable String encoding, long maxBytes, String call) {
    this.received = received;
    this.encoding = encoding;
    this.maxBytes = maxBytes;
    this.call = call;
  }

  /**
   * Returns the body, decompressed.
   *
   * @throws IOException if it is not compressed as its head says, or too long
   */
  public byte[] bytes() throws IOException {
    if (encoding == null) {
      return received;
    }
    WeakReference<byte[]> weak = decoded;
    byte[] known = weak == null ? null : weak.get();
    if (known == null) {
      known = decoded(encoding);
      decoded = new WeakReference<>(known);
    }
    return known;
  }

  public BodyReadings readings() {
    return readings;
  }

  /** Tells whether the encoding or the first byte makes it doubtful that it can be decoded. */
  public boolean isSuspect() {
    if (encoding == null || received.length == 0) {
      return false;
    }
    return encoding.equalsIgnoreCase("gzip")
        ? received[0] != (byte) GZIPInputStream.GZIP_MAGIC
        : !ContentDecoder.supports(encoding);
  }

  private byte[] decoded(String from) throws IOException {
    try (InputStream in = ContentDecoder.of(new ByteArrayInputStream(received), from)) {
      byte[] start = new byte[expectedSize(from)];
      int length = in.readNBytes(start, 0, start.length);
      byte[] rest = in.readNBytes((int) (maxBytes - length));
      if (length + rest.length == maxBytes && in.read() >= 0) {
        throw tooLarge(maxBytes, call);
      }
      return joined(start, length, rest);
    }
  }

  /** Returns the size that a gzip body states at its end, if that is plausible, and otherwise 0. */
  private int expectedSize(String from) {
    if (!from.equalsIgnoreCase("gzip") || received.length < Integer.BYTES) {
      return 0;
    }
    int stated =
        ByteBuffer.wrap(received).order(LITTLE_ENDIAN).getInt(received.length - Integer.BYTES);
    return stated > 0 && stated <= Math.min(maxBytes, MAX_RATIO * received.length) ? stated : 0;
  }

  private static byte[] joined(byte[] start, int length, byte[] rest) {
    if (length == 0) {
      return rest;
    }
    if (length == start.length && rest.length == 0) {
      return start;
    }
    byte[] all = Arrays.copyOf(start, length + rest.length);
    System.arraycopy(rest, 0, all, length, rest.length);
    return all;
  }

  public static IOException tooLarge(long maxBytes, String call) {
    return new IOException(
        "response body exceeds %s bytes: use streaming(...), discardBody() or maxBody(...) (%s)"
            .formatted(Formats.count(maxBytes), call));
  }
}
