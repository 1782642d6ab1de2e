package io.orcastrike.http.internal.sse;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How long an event stream may last. Instants are by {@link System#nanoTime()}.
 *
 * <p>Immutable.
 *
 * @param isNormal whether reaching the limit is a normal end rather than a timeout
 */
record StreamLimit(long from, Duration time, boolean isNormal) {
  private static final Duration DEFAULT = Duration.ofMinutes(1);
  private static final Duration FOREVER = Duration.ofDays(36_500);

  static StreamLimit none(long from) {
    return new StreamLimit(from, FOREVER, true);
  }

  static StreamLimit byDefault(long from) {
    return new StreamLimit(from, DEFAULT, false);
  }

  StreamLimit atLeast(@Nullable Duration min) {
    return min == null || min.compareTo(time) <= 0 ? this : new StreamLimit(from, min, isNormal);
  }

  boolean isNone() {
    return time.equals(FOREVER);
  }

  long deadline() {
    return from + time.toNanos();
  }

  boolean isReachedAt(long nanos) {
    return nanos - deadline() >= 0;
  }

  /** Returns the given instant, or the deadline if that is earlier. */
  long cap(long nanos) {
    return earlier(nanos, deadline());
  }

  static long earlier(long one, long other) {
    return one - other < 0 ? one : other;
  }
}
