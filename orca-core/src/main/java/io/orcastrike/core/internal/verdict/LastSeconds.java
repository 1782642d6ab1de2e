package io.orcastrike.core.internal.verdict;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The counts of the last seconds of the load, which show whether the service recovered. They
 * include all that ended after the load, since that is where a service that hangs shows.
 *
 * <p>Used by one thread at a time.
 */
final class LastSeconds {
  static final int LENGTH = 5;

  private final Deque<Sample> seconds = new ArrayDeque<>(LENGTH);

  /** Returns the first of those seconds. */
  static int start(LoadPeriods periods) {
    return periods.end() - LENGTH;
  }

  /** Adds a second. Call once for each, in order. */
  void add(LoadPeriods periods, int second, Sample sample) {
    if (second < periods.end() || seconds.isEmpty()) {
      if (seconds.size() == LENGTH) {
        seconds.removeFirst();
      }
      seconds.addLast(new Sample());
    }
    seconds.getLast().addCounts(sample);
  }

  /** Returns their sum, without values. */
  Sample sum() {
    Sample sum = new Sample();
    seconds.forEach(sum::addCounts);
    return sum;
  }
}
