package io.orcastrike.core.internal.ledger;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** The union of what one drone has reported of its writes to one ledger: a bit for each write. */
final class DroneWrites {
  private static final int MAX_INTERVALS = 4_096;

  /**
   * Bounds the work for a hostile drone that repeats huge ranges, as a multiple of the limit. An
   * honest drone lists a write at most three times.
   */
  private static final long MAX_LISTED = 16;

  private final int limit;
  private final BitSet acknowledged = new BitSet();
  private final BitSet resent = new BitSet();
  private int attempted;
  private long listed;
  private boolean overflowed;

  /** For each interval of the run, the counter after its last write; 0 if it had none. */
  private int[] reached = new int[0];

  private int intervalSeconds = 1;

  /** The writes that began in an interval. Both ends are exclusive. */
  record Interval(int fromSecond, int toSecond, int fromCounter, int toCounter) {}

  /** Creates a history that ignores counters from the limit on. */
  DroneWrites(int limit) {
    this.limit = limit;
  }

  void add(Writes writes) {
    for (Writes.Range range : writes.ranges()) {
      overflowed |= range.to() > limit;
      int from = (int) Math.min(range.from(), limit);
      int to = (int) Math.min(range.to(), limit);
      listed += to - from;
      if (listed > MAX_LISTED * limit) {
        overflowed = true;
        return;
      }
      switch (writes.kind()) {
        case ATTEMPTED -> attempt(writes.second(), from, to);
        case RESENT -> resent.set(from, to);
        case ACKNOWLEDGED -> acknowledged.set(from, to);
      }
    }
  }

  private void attempt(int second, int from, int to) {
    if (from == to) {
      return;
    }
    attempted = Math.max(attempted, to);
    while (second / intervalSeconds >= MAX_INTERVALS) {
      int[] halved = new int[(reached.length + 1) / 2];
      for (int i = 0; i < reached.length; i++) {
        halved[i / 2] = Math.max(halved[i / 2], reached[i]);
      }
      reached = halved;
      intervalSeconds *= 2;
    }
    int index = second / intervalSeconds;
    if (index >= reached.length) {
      reached = Arrays.copyOf(reached, Math.min(MAX_INTERVALS, 2 * index + 1));
    }
    reached[index] = Math.max(reached[index], to);
  }

  /** Returns the counter after the last attempted write. */
  int attempted() {
    return attempted;
  }

  /** Returns a copy of the attempted writes that were acknowledged. */
  BitSet acknowledged() {
    return acknowledged.get(0, attempted);
  }

  boolean wasResent(int counter) {
    return resent.get(counter);
  }

  /** Returns how many writes are kept. */
  int limit() {
    return limit;
  }

  /** Tells whether the drone made more writes than are kept. */
  boolean overflowed() {
    return overflowed;
  }

  /** Returns the intervals that had writes, in order. Together they cover every attempted one. */
  List<Interval> intervals() {
    List<Interval> intervals = new ArrayList<>();
    int from = 0;
    for (int i = 0; i < reached.length; i++) {
      if (reached[i] > from) {
        intervals.add(
            new Interval(i * intervalSeconds, (i + 1) * intervalSeconds, from, reached[i]));
        from = reached[i];
      }
    }
    return intervals;
  }
}
