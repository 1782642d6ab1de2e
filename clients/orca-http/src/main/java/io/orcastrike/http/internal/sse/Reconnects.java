package io.orcastrike.http.internal.sse;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.orcastrike.http.internal.sse.EventReader.End;

/**
 * How often an event stream may still reconnect, and after what delay.
 *
 * <p>Used by one thread at a time.
 */
final class Reconnects {
  private int left;
  private long delayMillis = 3_000; // as in Chromium

  void allow(int max) {
    left = max;
  }

  boolean areLeft() {
    return left > 0;
  }

  void useOne() {
    left--;
  }

  /**
   * Returns when to reconnect after an end, or the deadline if that is earlier. A {@code retry}
   * time from the server also applies to later connections.
   */
  long schedule(End end, StreamLimit limit) {
    if (end.parser().retryMillis() >= 0) {
      delayMillis = end.parser().retryMillis();
    }
    // Capped before it is added, since the server's time could overflow.
    return end.nanos()
        + Math.min(MILLISECONDS.toNanos(delayMillis), limit.deadline() - end.nanos());
  }
}
