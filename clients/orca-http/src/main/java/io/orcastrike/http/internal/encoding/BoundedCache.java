package io.orcastrike.http.internal.encoding;

import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Caches the values of the first thousand keys. Values for further keys are computed each time.
 *
 * <p>Safe for use by many threads.
 */
public final class BoundedCache<K, V> {
  public static final int MAX_ENTRIES = 1_000;

  private final ConcurrentHashMap<K, V> values = new ConcurrentHashMap<>();
  private final Function<K, V> factory;

  public BoundedCache(Function<K, V> factory) {
    this.factory = factory;
  }

  public V of(K key) {
    V known = values.get(key);
    if (known != null) {
      return known;
    }
    V created = factory.apply(key);
    V first = values.size() < MAX_ENTRIES ? values.putIfAbsent(key, created) : null;
    return first == null ? created : first;
  }
}
