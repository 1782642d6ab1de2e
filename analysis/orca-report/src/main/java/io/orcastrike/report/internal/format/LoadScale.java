package io.orcastrike.report.internal.format;

import io.orcastrike.result.Load;

/**
 * Turns the amounts that a search varies, users or arrivals per second, into the author's unit.
 *
 * @param sample any load of the search, which has either arrivals or users
 */
public record LoadScale(Load sample) {
  public boolean isUsers() {
    return sample.arrivals().perSecond() == 0;
  }

  /** Returns the amount of the sample. */
  public double amount() {
    return isUsers() ? (double) sample.users() : sample.arrivals().perSecond();
  }

  public Load of(double amount) {
    return isUsers() ? sample.with(0, (long) amount) : sample.with(amount, 0);
  }

  /** Returns an amount as a number of {@link #unit}. */
  public double inUnit(double amount) {
    return amount * (double) sample.arrivals().unit().toSeconds(1);
  }

  /** Returns the unit for a title, such as {@code arrivals an hour}. */
  public String unit() {
    return switch (sample.arrivals().unit()) {
      case HOURS -> "arrivals an hour";
      case MINUTES -> "arrivals a minute";
      default -> isUsers() ? "users" : "arrivals a second";
    };
  }
}
