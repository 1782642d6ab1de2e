package io.orcastrike.core.internal.load;

import java.util.Locale;

/**
 * A change of the load while the run goes on, which holds until the next.
 *
 * <p>Immutable.
 *
 * @param instant nanoseconds from T0, a whole second
 * @param factor multiplies the rate of every arrival profile; above 0
 * @param paused whether profile time is paused
 */
public record LoadChange(long instant, double factor, boolean paused) {
  private static final long SECOND = 1_000_000_000L;

  /** Checks the values. */
  public LoadChange {
    if (instant < 0 || instant % SECOND != 0) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT, "load change time must be a whole second, was %,d ns", instant));
    }
    if (!(factor > 0) || Double.isInfinite(factor)) {
      throw new IllegalArgumentException("load factor must be positive, was " + factor);
    }
  }
}
