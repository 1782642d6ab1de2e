package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Interval;
import java.util.ArrayList;
import java.util.List;

/**
 * The intervals of a run in order. They start at one second, and neighbours are merged whenever
 * there are too many. Their distributions are kept packed, which takes a hundredth of the memory.
 *
 * <p>Used by one thread at a time.
 */
public final class Timeline {
  /** The maximum number of intervals in a result. */
  static final int MAX_INTERVALS = 600;

  private final List<Interval> intervals = new ArrayList<>();
  private final int max;
  private int grain = 1;

  Timeline() {
    this(MAX_INTERVALS);
  }

  /** Creates a timeline that keeps at most so many intervals. */
  public Timeline(int max) {
    this.max = max;
  }

  /** Returns the length of the intervals in seconds, a power of two. */
  public int grain() {
    return grain;
  }

  /** Adds a second. Call once for each, in order. */
  public void add(Interval second) {
    append(second);
    if (intervals.size() > max) {
      List<Interval> finer = intervals();
      intervals.clear();
      grain *= 2;
      finer.forEach(this::append);
    }
  }

  /** Returns all intervals. */
  public List<Interval> intervals() {
    return List.copyOf(intervals);
  }

  /** Returns the last intervals. */
  List<Interval> last(int count) {
    return List.copyOf(intervals.subList(Math.max(0, intervals.size() - count), intervals.size()));
  }

  private void append(Interval next) {
    boolean continuesLast =
        !intervals.isEmpty()
            && next.fromSecond() / grain == intervals.getLast().fromSecond() / grain;
    Interval whole = continuesLast ? intervals.removeLast().join(next) : next;
    intervals.add(whole.packed());
  }
}
