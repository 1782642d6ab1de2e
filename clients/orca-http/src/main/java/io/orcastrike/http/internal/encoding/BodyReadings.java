package io.orcastrike.http.internal.encoding;

import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What has been made of one body, such as its text or its parsed page, so that checks and look-ups
 * that follow each other share it. It is held weakly: the next garbage collection frees it, so a
 * user who keeps a response across a pause keeps only its bytes.
 *
 * <p>Safe for use by many threads. Threads that race may each make a reading.
 */
public final class BodyReadings {
  private volatile @Nullable WeakReference<Map<Class<?>, Object>> made;

  /** Returns the reading of a type, which is made unless it is still there. */
  public <T> T of(Class<T> type, Supplier<T> make) {
    Object known = known().get(type);
    if (known != null) {
      return type.cast(known);
    }
    T reading = make.get();
    Map<Class<?>, Object> all = new HashMap<>(known());
    all.put(type, reading);
    made = new WeakReference<>(all);
    return reading;
  }

  private Map<Class<?>, Object> known() {
    WeakReference<Map<Class<?>, Object>> weak = made;
    Map<Class<?>, Object> known = weak == null ? null : weak.get();
    return known == null ? Map.of() : known;
  }
}
