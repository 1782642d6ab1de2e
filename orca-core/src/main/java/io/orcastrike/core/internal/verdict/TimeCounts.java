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

  private static final long MAX_COUNT = (1L << COUNT_BITS) - 1;
  private static final int MAX_COMPACT = 24;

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
    for (int i = 0; i < other.entries.length; i++) {
      addTo(other.bucketAt(i), other.countAt(i));
    }
    total += other.total;
    sumMicros += other.sumMicros;
  }

  private void addTo(int bucket, long count) {
    int found = Arrays.binarySearch(entries, entry(bucket, 0));
    int at = found < 0 ? -found - 1 : found;
    if (at == entries.length || bucketAt(at) != bucket) {
      entries = Arrays.copyOf(entries, entries.length + 1);
      System.arraycopy(entries, at, entries, at + 1, entries.length - at - 1);
      entries[at] = entry(bucket, 0);
    }
    entries[at] = entry(bucket, countAt(at) + count);
  }

  /**
   * Merges the neighbours that differ least, until at most {@link #MAX_COMPACT} buckets are left.
   * Times that are spread from 5 s to 30 s are then accurate to 8%.
   */
  void compact() {
    while (entries.length > MAX_COMPACT) {
      int at = 1;
      for (int i = 2; i < entries.length; i++) {
        at = errorOfMerging(i) < errorOfMerging(at) ? i : at;
      }
      long calls = countAt(at - 1) + countAt(at);
      double shift = (double) (bucketAt(at) - bucketAt(at - 1)) * countAt(at) / calls;
      entries[at] = entry(bucketAt(at - 1) + (int) Math.round(shift), calls);
      System.arraycopy(entries, at, entries, at - 1, entries.length - at);
      entries = Arrays.copyOf(entries, entries.length - 1);
    }
  }

  private double errorOfMerging(int at) {
    return (double) (bucketAt(at) - bucketAt(at - 1)) * Math.min(countAt(at - 1), countAt(at));
  }

  private int bucketAt(int at) {
    return (int) (entries[at] >> COUNT_BITS);
  }

  private long countAt(int at) {
    return entries[at] & MAX_COUNT;
  }

  private static long entry(int bucket, long count) {
    return (long) bucket << COUNT_BITS | Math.min(count, MAX_COUNT);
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
    for (int i = 0; i < entries.length; i++) {
      seen += countAt(i);
      if (100 * seen >= percent * total) {
        return Math.max(FLOOR_MICROS, lowest(bucketAt(i)));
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
