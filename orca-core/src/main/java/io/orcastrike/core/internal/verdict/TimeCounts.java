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

  private static final int FIRST = bucket(FLOOR_MICROS);

  private long[] counts = {};
  private long total;
  private double sumMicros;

  void add(long micros, long count) {
    int index = bucket(Math.max(FLOOR_MICROS, micros)) - FIRST;
    grow(index + 1);
    counts[index] += count;
    total += count;
    sumMicros += (double) micros * count;
  }

  void add(TimeCounts other) {
    grow(other.counts.length);
    for (int i = 0; i < other.counts.length; i++) {
      counts[i] += other.counts[i];
    }
    total += other.total;
    sumMicros += other.sumMicros;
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
    for (int i = 0; i < counts.length; i++) {
      seen += counts[i];
      if (100 * seen >= percent * total) {
        return Math.max(FLOOR_MICROS, lowest(FIRST + i));
      }
    }
    return FLOOR_MICROS;
  }

  private void grow(int length) {
    if (counts.length < length) {
      counts = Arrays.copyOf(counts, length);
    }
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
