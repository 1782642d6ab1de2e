package io.orcastrike.core.internal.recorder;

/**
 * Sums how long some connections were open during the measured load, including those that still
 * are. Instants are in nanoseconds of the run's clock.
 *
 * <p>Safe for use by many threads.
 */
public final class OpenTime {
  private final MeasuredPeriod period;
  private long open;
  private long summedUntil;
  private double seconds;

  OpenTime(MeasuredPeriod period) {
    this.period = period;
  }

  public synchronized void opened(long now) {
    advance(now);
    open++;
  }

  public synchronized void closed(long now) {
    advance(now);
    open--;
  }

  /** Takes the microseconds that were added since the last cut. */
  synchronized long cutMicros(long now) {
    advance(now);
    long micros = Math.round(seconds * 1e6);
    seconds = 0;
    return micros;
  }

  private void advance(long now) {
    if (open == 0 || now - summedUntil > 0) {
      seconds += open * (period.overlap(summedUntil, now) / 1e9);
      summedUntil = now;
    }
  }
}
