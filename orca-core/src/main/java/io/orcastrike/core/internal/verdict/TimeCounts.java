package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.internal.Durations;
import java.time.Duration;
import java.util.Arrays;

/**
 * How many calls took how long, to within 2%. Times below the floor count as the floor. It is far
 * smaller than a distribution, and faster to add.
 *
 * <p>Used by one thread at a time.
 */
final class TimeCounts {
  /**
   * Shorter times count as this long. So a step has slowed down by a factor of 2 only once its
   * calls take at least a second.
   */
  static final long FLOOR_MICROS = 500_000;

  /** Each doubling of the time has 2 to the power of this many buckets. */
  private static final int BITS = 6;

  /** An entry has its bucket above this many bits, and its count in them. */
  private static final int COUNT_BITS = 51;

  private static final long COUNT_MASK = (1L << COUNT_BITS) - 1;

  /** The buckets that have calls, in ascending order. So slow calls take no more room than fast. */
  private long[] entries = {};

  private long total;
  private double sumMicros;

  void add(long micros, long count) {
    addTo(bucket(Math.max(FLOOR_MICROS, micros)), count);
    total += count;
    sumMicros += (double) micros * count;
  }

  void add(TimeCounts other) {
    for (long entry : other.entries) {
      addTo((int) (entry >> COUNT_BITS), entry & COUNT_MASK);
    }
    total += other.total;
    sumMicros += other.sumMicros;
  }

  private void addTo(int bucket, long count) {
    long empty = (long) bucket << COUNT_BITS;
    int found = Arrays.binarySearch(entries, empty);
    int at = found < 0 ? -found - 1 : found;
    if (at == entries.length || entries[at] >> COUNT_BITS != bucket) {
      entries = Arrays.copyOf(entries, entries.length + 1);
      System.arraycopy(entries, at, entries, at + 1, entries.length - at - 1);
      entries[at] = empty;
    }
    entries[at] = empty + Math.min((entries[at] & COUNT_MASK) + count, COUNT_MASK);
  }

  /** Returns the mean of the true times, to which the floor does not apply. */
  Duration mean() {
    return Durations.ofMicros(Math.round(sumMicros / total));
  }

  long count() {
    return total;
  }

  /** Returns the time at a percentile in microseconds, rounded down; the floor if there is none. */
  long percentile(int percent) {
    long seen = 0;
    for (long entry : entries) {
      seen += entry & COUNT_MASK;
      if (100 * seen >= percent * total) {
        return Math.max(FLOOR_MICROS, lowest((int) (entry >> COUNT_BITS)));
      }
    }
    return FLOOR_MICROS;
  }

  private static int bucket(long micros) {
    int dropped = Long.SIZE - 1 - Long.numberOfLeadingZeros(micros) - BITS;
    return (dropped << BITS) + (int) (micros >> dropped);
  }

  private static long lowest(int bucket) {
    int dropped = (bucket >> BITS) - 1;
    return (long) (bucket - (dropped << BITS)) << dropped;
  }
}
