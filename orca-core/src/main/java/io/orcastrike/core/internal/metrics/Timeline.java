package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Interval;
import java.util.ArrayList;
import java.util.List;

/**
 * The intervals of a run in order. They start at one second, and neighbours are merged whenever
 * there are too many.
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
    int last = intervals.size() - 1;
    if (last >= 0 && second.fromSecond() / grain == intervals.get(last).fromSecond() / grain) {
      intervals.set(last, intervals.get(last).join(second));
    } else {
      if (intervals.size() == max) {
        coarsen();
        add(second);
        return;
      }
      intervals.add(second);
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

  private void coarsen() {
    grain *= 2;
    List<Interval> joined = new ArrayList<>();
    for (Interval interval : intervals) {
      int last = joined.size() - 1;
      if (last >= 0 && interval.fromSecond() / grain == joined.get(last).fromSecond() / grain) {
        joined.set(last, joined.get(last).join(interval));
      } else {
        joined.add(interval);
      }
    }
    intervals.clear();
    intervals.addAll(joined);
  }
}
