package io.orcastrike.core.internal.protocol;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/**
 * Feeds malicious bytes to the codec. It may throw only {@link CodecException}, and must use
 * bounded memory. Any message that it accepts must survive a round trip, since the leader writes it
 * to its journal.
 *
 * <p>Used by one thread at a time.
 */
final class CodecFuzz {
  /** What a message takes whatever it holds. */
  private static final long MAX_BASE = 256 << 10;

  /** For each byte of a message. */
  private static final long MAX_PER_BYTE = 16;

  /** For each distribution: its counts, and what they were inflated from. */
  private static final long MAX_PER_DISTRIBUTION = 2 << 20;

  /** For all of a message: what they are inflated to, and copies of it. */
  private static final long MAX_FOR_DISTRIBUTIONS = 6 * Codec.MAX_UNPACKED;

  /** The first time a class may have to be loaded, or a table to grow. */
  private static final int ATTEMPTS = 3;

  private static final String DISTRIBUTION =
      new String(HostileDistributions.PREFIX, StandardCharsets.US_ASCII);

  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private final List<byte[]> valid =
      Messages.all().stream()
          .map(message -> Codec.encode(new Envelope(Messages.HEADER, message)))
          .toList();
  private long inputs;
  private long read;
  private long grown;
  private long maxAllocated;

  /**
   * Reads so many inputs, each by a seed of its own.
   *
   * @throws AssertionError at the first that does harm; it names the seed
   */
  void run(long from, long count) {
    for (long seed = from; seed < from + count; seed++) {
      byte[] bytes = new HostileBytes(valid, seed).next();
      try {
        read(bytes);
      } catch (RuntimeException | Error e) {
        throw new AssertionError("seed " + seed + ", " + bytes.length + " bytes: " + e, e);
      }
    }
  }

  private void read(byte[] bytes) {
    inputs++;
    long max = maxFor(bytes);
    Envelope envelope = null;
    long allocated = Long.MAX_VALUE;
    for (int i = 0; i < ATTEMPTS && allocated > max; i++) {
      long before = threads.getCurrentThreadAllocatedBytes();
      envelope = decoded(bytes);
      allocated = Math.min(allocated, threads.getCurrentThreadAllocatedBytes() - before);
    }
    maxAllocated = Math.max(maxAllocated, allocated);
    if (allocated > max) {
      throw new AssertionError(
          String.format(Locale.ROOT, "%,d bytes allocated, not %,d", allocated, max));
    }
    if (envelope != null) {
      read++;
      readAgain(envelope);
    }
  }

  private Envelope decoded(byte[] bytes) {
    try {
      return Codec.decode(bytes);
    } catch (CodecException _) {
      return null; // as it should be
    }
  }

  private static long maxFor(byte[] bytes) {
    long inflated = MAX_PER_DISTRIBUTION * distributions(bytes);
    return MAX_BASE + MAX_PER_BYTE * bytes.length + Math.min(MAX_FOR_DISTRIBUTIONS, inflated);
  }

  private static long distributions(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    long count = 0;
    for (int at = text.indexOf(DISTRIBUTION); at >= 0; at = text.indexOf(DISTRIBUTION, at + 1)) {
      count++;
    }
    return count;
  }

  private void readAgain(Envelope envelope) {
    byte[] again = Codec.encode(envelope);
    if (again.length > Codec.MAX_BYTES) {
      grown++;
      return;
    }
    try {
      Codec.decode(again);
    } catch (CodecException e) {
      throw new AssertionError("cannot be read again: " + envelope, e);
    }
  }

  /** Returns how many were let in. */
  long read() {
    return read;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%,d inputs, %,d read, %,d of them too large when written; at most %,d bytes allocated",
        inputs,
        read,
        grown,
        maxAllocated);
  }
}
