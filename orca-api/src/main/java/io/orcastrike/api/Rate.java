package io.orcastrike.api;

import io.orcastrike.api.internal.Formats;

/**
 * A number of events per unit of time. It is validated by the plan that uses it, which reports
 * where a bad rate is.
 *
 * <p>Immutable.
 */
public record Rate(double perSecond) {

  /** Returns a rate per second. */
  public static Rate perSecond(double times) {
    return new Rate(times);
  }

  /** Returns a rate per minute. */
  public static Rate perMinute(double times) {
    return new Rate(times / 60);
  }

  /** Returns a rate per hour. */
  public static Rate perHour(double times) {
    return new Rate(times / 3600);
  }

  /** Returns this rate times a factor. */
  public Rate times(double factor) {
    return new Rate(perSecond * factor);
  }

  @Override
  public String toString() {
    return Formats.exact(perSecond) + "/s";
  }
}
