package io.orcastrike.core.internal.load;

import java.util.List;
import java.util.Locale;

/**
 * A change of the arrival rates while the run goes on, which holds until the next.
 *
 * <p>Immutable.
 *
 * @param instant nanoseconds from T0, a whole second
 * @param factor multiplies the rate of every arrival profile; above 0
 */
public record LoadChange(long instant, double factor) {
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

  /** Returns the factor that holds at a time from T0, given a run's changes in order. */
  public static double factorAt(List<LoadChange> changes, long nanos) {
    return changes.reversed().stream()
        .filter(change -> change.instant <= nanos)
        .mapToDouble(LoadChange::factor)
        .findFirst()
        .orElse(1);
  }
}
