package io.orcastrike.api;

import io.orcastrike.api.internal.Formats;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A number of events per unit of time. It is validated by the plan that uses it, which reports
 * where a bad rate is. Two rates are equal if they are the same per second, whatever their units.
 *
 * <p>Immutable.
 *
 * @param unit the unit in which results show the rate: seconds, minutes or hours
 */
public record Rate(double perSecond, TimeUnit unit) {
  /**
   * Creates a rate.
   *
   * @throws IllegalArgumentException if the unit is not seconds, minutes or hours
   */
  public Rate {
    if (!List.of(TimeUnit.SECONDS, TimeUnit.MINUTES, TimeUnit.HOURS).contains(unit)) {
      throw new IllegalArgumentException("unit must be seconds, minutes or hours, was " + unit);
    }
  }

  /** Returns a rate per second. */
  public static Rate perSecond(double times) {
    return new Rate(times, TimeUnit.SECONDS);
  }

  /** Returns a rate per minute. */
  public static Rate perMinute(double times) {
    return new Rate(times / 60, TimeUnit.MINUTES);
  }

  /** Returns a rate per hour. */
  public static Rate perHour(double times) {
    return new Rate(times / 3600, TimeUnit.HOURS);
  }

  /** Returns this rate times a factor. */
  public Rate times(double factor) {
    return new Rate(perSecond * factor, unit);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Rate rate && Double.compare(perSecond, rate.perSecond) == 0;
  }

  @Override
  public int hashCode() {
    return Double.hashCode(perSecond);
  }

  @Override
  public String toString() {
    return Formats.exact(perSecond) + "/s";
  }
}
