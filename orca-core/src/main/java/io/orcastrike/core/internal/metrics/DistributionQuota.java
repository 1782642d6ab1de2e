package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Limits the memory that the sums of some distributions take. A sum is a short list at first, and
 * becomes a histogram of 64 KB or more only once it has many values.
 *
 * <p>Used by one thread at a time.
 */
final class DistributionQuota<K> {
  /** What a sum and its key take, however few values it has. */
  private static final long MIN_BYTES = 1_024;

  private final Map<K, Size> sizes = new HashMap<>();
  private final FairQuota<K> room;

  private record Size(long count, int histogramBytes) {
    static final Size NONE = new Size(0, 0);

    Size plus(Distribution part) {
      return new Size(count + part.count(), Math.max(histogramBytes, part.unpackedBytes()));
    }

    /** A list doubles its capacity when it is full. */
    long bytes() {
      return count > DistributionBuilder.MAX_LISTED
          ? histogramBytes
          : Math.max(MIN_BYTES, 2 * Long.highestOneBit(Math.max(0, count - 1)) * Long.BYTES);
    }
  }

  /** Creates a quota of so many bytes, which none of several drones can use up alone. */
  DistributionQuota(long bytes, int drones) {
    room = new FairQuota<>(bytes, drones);
  }

  /** Counts a part towards the sum of its key if that still fits, and tells whether it does. */
  boolean admits(int drone, K key, Distribution part) {
    Size size = sizes.getOrDefault(key, Size.NONE).plus(part);
    boolean fits = room.admits(drone, key, size.bytes());
    if (fits) {
      sizes.put(key, size);
    }
    return fits;
  }

  /** Returns the first few keys of which a part did not fit. */
  Stream<K> firstRefused() {
    return room.firstRefused();
  }
}
