package io.orcastrike.report.internal.chart;

import io.orcastrike.result.Distribution;
import java.nio.ByteBuffer;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Iterates over the buckets of an encoded distribution. Full decoding would take ten times as long,
 * and a page needs tens of thousands of them.
 *
 * <p>Used by one thread at a time.
 */
final class EncodedCounts {
  private static final int HEADER = 40;

  private final byte[] counts;
  private int at = HEADER;
  private int next;
  private int index;
  private long count;

  private EncodedCounts(byte[] counts) {
    this.counts = counts;
  }

  static EncodedCounts of(Distribution distribution) {
    byte[] encoded = distribution.encoded();
    Inflater inflater = new Inflater();
    try {
      inflater.setInput(encoded, 8, encoded.length - 8);
      byte[] head = new byte[HEADER];
      inflater.inflate(head);
      int payload = ByteBuffer.wrap(head).getInt(4);
      byte[] plain = new byte[HEADER + payload];
      inflater.inflate(plain, HEADER, payload);
      return new EncodedCounts(plain);
    } catch (DataFormatException e) {
      throw new IllegalStateException("cannot decode the distribution", e);
    } finally {
      inflater.end();
    }
  }

  /** Goes to the next bucket that holds values, if there is one. */
  boolean next() {
    while (at < counts.length) {
      long number = number();
      if (number > 0) {
        index = next++;
        count = number;
        return true;
      }
      next += number == 0 ? 1 : (int) -number; // negative: run of empty buckets
    }
    return false;
  }

  /** Returns the bucket's index on the scale of distributions. */
  int index() {
    return index;
  }

  long count() {
    return count;
  }

  /** Reads HdrHistogram's ZigZag varint: seven bits per byte, eight in the ninth. */
  private long number() {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      int read = counts[at++];
      if (shift == 56) {
        value |= (long) (read & 0xff) << shift;
        break;
      }
      value |= (long) (read & 0x7f) << shift;
      if (read >= 0) {
        break;
      }
    }
    return (value >>> 1) ^ -(value & 1);
  }
}
