package io.orcastrike.core.internal.metrics;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;

/**
 * A first-come, first-served quota that none of several contributors can use up alone.
 *
 * <p>Safe for use by many threads.
 */
final class FairQuota<T> {
  private final long size;
  private final long share;
  private final Map<T, Long> held = new ConcurrentHashMap<>();
  private final Map<Integer, Long> brought = new HashMap<>();
  private final Set<Integer> refused = ConcurrentHashMap.newKeySet();
  private final Set<T> examples = new CopyOnWriteArraySet<>();
  private long taken;

  /**
   * Creates a quota.
   *
   * @param sharers the number of contributors; if several, each may use up to three quarters
   */
  FairQuota(long size, int sharers) {
    this.size = size;
    this.share = sharers == 1 ? size : size * 3 / 4;
  }

  /** Returns the size of a quota of which any one contributor can use the given amount. */
  static int sizeFor(int share, int sharers) {
    return sharers == 1 ? share : Math.ceilDiv(share * 4, 3);
  }

  /** Tells whether an item is already admitted with at least this size. */
  boolean holds(T item, long large) {
    return held.getOrDefault(item, 0L) >= large;
  }

  /** Admits an item with at least this size if possible, and tells whether it is admitted. */
  boolean admits(int from, T item, long large) {
    // Check again after a refusal: another contributor may just have added it.
    boolean isAdmitted =
        holds(item, large)
            || (refused.contains(from) ? holds(item, large) : add(from, item, large));
    if (!isAdmitted && examples.size() < MetricLimits.MAX_EXAMPLES) {
      examples.add(item);
    }
    return isAdmitted;
  }

  private synchronized boolean add(int from, T item, long large) {
    long more = large - held.getOrDefault(item, 0L);
    long its = brought.getOrDefault(from, 0L) + Math.max(0, more);
    if (more > 0 && (its > share || taken + more > size)) {
      refused.add(from);
      return false;
    }
    if (more > 0) {
      taken += more;
      brought.put(from, its);
      held.put(item, large);
    }
    return true;
  }

  /** Returns the first few items that were refused. */
  Stream<T> firstRefused() {
    return examples.stream().limit(MetricLimits.MAX_EXAMPLES);
  }
}
