package io.orcastrike.report.capacity;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Rate;
import io.orcastrike.api.internal.Formats;

/** The unit of the load that a capacity search varies. */
@Experimental
public enum LoadUnit {
  /** Arrivals per second, if the plan has an arrival rate. */
  ARRIVALS_PER_SECOND,
  /** A whole number of users, otherwise. */
  USERS;

  /** Returns a load with its unit: {@code 220/s}, {@code 300 users}. */
  public String text(double load) {
    return this == USERS ? Formats.plural((long) load, "user") : Rate.perSecond(load).toString();
  }

  /** Returns a load for a sentence: {@code 220 arrivals a second}, {@code 300 users}. */
  public String words(double load) {
    return this == USERS ? text(load) : perSecond(Formats.number(load, 6), "arrival");
  }

  static String perSecond(String number, String noun) {
    return "%s %s%s a second".formatted(number, noun, number.equals("1") ? "" : "s");
  }
}
