package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Interval;
import io.orcastrike.result.internal.IntervalData;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The intervals of a run in order. They start at one second, and neighbours are merged whenever
 * there are too many. The seconds that a late drone reports as one are one interval, since nobody
 * knows what belongs to which of them. The distributions are kept packed, which takes a hundredth
 * of the memory.
 *
 * <p>Used by one thread at a time.
 */
final class Timeline {
  /** The maximum number of intervals in a result. */
  static final int MAX_INTERVALS = 600;

  private static final int RECENT_SECONDS = 60;

  /**
   * In a large swarm some drone is always late, so overlapping snapshots must not chain forever.
   */
  private static final int MAX_CHAINED_SECONDS = 10;

  /** The last interval is still growing, and is not packed until the next one begins. */
  private final List<Interval> intervals = new ArrayList<>();

  private final Deque<Interval> recent = new ArrayDeque<>();

  /** The length of the intervals in seconds, a power of two. */
  private int grain = 1;

  /** The seconds so far of an interval that lasts until {@link #openUntil}. */
  private Optional<Interval> open = Optional.empty();

  private int openUntil;

  /** Whether the latest second was reported as one with the second before it. */
  private boolean isContinuation;

  /**
   * Adds a second. Call once for each, in order.
   *
   * @param snapshotsEnd the end of the longest snapshot that is counted in this second
   */
  void add(Interval second, int snapshotsEnd) {
    // A second joins its report only once another follows. A drone's last snapshot often includes
    // a second that had barely begun when the load ended, which would halve the last rates.
    if (isContinuation && intervals.getLast().seconds() == 1) {
      Interval last = intervals.removeLast();
      intervals.add(intervals.removeLast().join(last));
    }
    isContinuation = open.isPresent();
    Interval joined = open.map(earlier -> earlier.join(second)).orElse(second);
    if (joined.seconds() <= MAX_CHAINED_SECONDS) {
      openUntil = Math.max(openUntil, snapshotsEnd);
    }
    open = Optional.of(joined).filter(it -> it.toSecond() < openUntil);
    if (open.isEmpty()) {
      recent.addLast(IntervalData.packed(joined));
      recent.removeIf(old -> old.toSecond() <= joined.toSecond() - RECENT_SECONDS);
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

  /** Returns the intervals of the last minute, which are not merged to save memory. */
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
