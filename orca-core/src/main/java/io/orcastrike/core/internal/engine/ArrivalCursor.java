package io.orcastrike.core.internal.engine;

import io.orcastrike.core.internal.load.Arrivals;
import io.orcastrike.core.internal.load.Partition;

/**
 * Iterates over a drone's iteration numbers, in order of due time.
 *
 * <p>Used by one thread at a time.
 */
public final class ArrivalCursor {
  private final Partition partition;
  private final Arrivals arrivals;
  private final long total;
  private long passed;

  /** Begins at the partition's first number. */
  public ArrivalCursor(Arrivals arrivals, long total, Partition partition) {
    this.arrivals = arrivals;
    this.total = total;
    this.partition = partition;
  }

  /** Returns how many numbers the drone has in all. */
  public long count() {
    return partition.count(total);
  }

  /** Returns the next number, which is at least the total if none is left. */
  public long number() {
    return partition.numberAt(passed);
  }

  /** Returns when the next number is due, in nanoseconds from T0. */
  long dueNanos() {
    return arrivals.dueNanos(number());
  }

  public boolean isAtEnd() {
    return number() >= total;
  }

  /** Goes on to the number after it. */
  public void advance() {
    passed++;
  }
}
