package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Interval;
import io.orcastrike.result.internal.IntervalData;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The intervals of a run in order. They start at one second, and neighbours are merged whenever
 * there are too many. Their distributions are kept packed, which takes a hundredth of the memory.
 *
 * <p>Used by one thread at a time.
 */
final class Timeline {
  /** The maximum number of intervals in a result. */
  static final int MAX_INTERVALS = 600;

  private static final int RECENT_SECONDS = 60;

  /** The last interval is still growing, and is not packed until the next one begins. */
  private final List<Interval> intervals = new ArrayList<>();

  private final Deque<Interval> recent = new ArrayDeque<>();

  /** The length of the intervals in seconds, a power of two. */
  private int grain = 1;

  /** Adds a second. Call once for each, in order. */
  void add(Interval second) {
    recent.addLast(IntervalData.packed(second));
    if (recent.size() > RECENT_SECONDS) {
      recent.removeFirst();
    }
    append(second);
    if (intervals.size() > MAX_INTERVALS) {
      List<Interval> finer = List.copyOf(intervals);
      intervals.clear();
      grain *= 2;
      finer.forEach(this::append);
    }
  }

  /** Returns all intervals. */
  List<Interval> intervals() {
    return intervals.stream().map(IntervalData::packed).toList();
  }

  /** Returns the seconds of the last minute, which are never merged. */
  List<Interval> recent() {
    return List.copyOf(recent);
  }

  private void append(Interval next) {
    if (intervals.isEmpty()) {
      intervals.add(next);
      return;
    }
    Interval last = intervals.removeLast();
    if (next.fromSecond() / grain == last.fromSecond() / grain) {
      intervals.add(last.join(next));
    } else {
      intervals.add(IntervalData.packed(last));
      intervals.add(next);
    }
  }
}
