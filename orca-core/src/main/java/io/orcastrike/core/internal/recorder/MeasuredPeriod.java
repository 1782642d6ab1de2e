package io.orcastrike.core.internal.recorder;

/**
 * The time from the end of a workload's warm-up to the end of its load, in nanoseconds of the run's
 * clock.
 *
 * <p>Safe for use by many threads; {@link #endAt} by one.
 */
public final class MeasuredPeriod {
  private final long from;
  private volatile long to;

  public MeasuredPeriod(long from, long to) {
    this.from = from;
    this.to = to;
  }

  /** Ends the period, unless it has ended before. */
  public void endAt(long nanos) {
    to = nanos - to < 0 ? nanos : to;
  }

  /** Tells whether an instant is before the end of the warm-up. */
  public boolean isWarmUp(long nanos) {
    return nanos - from < 0;
  }

  boolean contains(long nanos) {
    return !isWarmUp(nanos) && nanos - to <= 0;
  }
}
