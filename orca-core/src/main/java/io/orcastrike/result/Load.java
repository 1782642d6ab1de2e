package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Rate;
import io.orcastrike.api.internal.Formats;
import java.util.concurrent.TimeUnit;

/**
 * An amount of load, of all workloads together.
 *
 * <p>Immutable.
 *
 * @param arrivals 0 if there are only users. Its unit is the one that the plan's author used
 * @param users 0 if there are only arrivals
 */
@Experimental
public record Load(Rate arrivals, long users) {
  /** No load at all. */
  public static final Load NONE = new Load(Rate.perSecond(0), 0);

  /** Returns another amount of load, with the same unit. */
  public Load with(double arrivalsPerSecond, long otherUsers) {
    return new Load(new Rate(arrivalsPerSecond, arrivals.unit()), otherUsers);
  }

  /**
   * Returns the load for people, such as {@code 18,000 arrivals an hour and 2 users}. Less than one
   * arrival is shown in a longer unit.
   */
  @Override
  public String toString() {
    if (arrivals.perSecond() == 0) {
      return Formats.plural(users, "user");
    }
    return arrivalsIn(arrivals.unit())
        + (users == 0 ? "" : " and " + Formats.plural(users, "user"));
  }

  private String arrivalsIn(TimeUnit unit) {
    double count = arrivals.perSecond() * (double) unit.toSeconds(1);
    String number = Formats.number(count);
    boolean isOne = number.equals("1");
    String text = number + (isOne ? " arrival" : " arrivals");
    return switch (unit) {
      case SECONDS -> count < 1 && !isOne ? arrivalsIn(TimeUnit.MINUTES) : text + " a second";
      case MINUTES -> count < 1 && !isOne ? arrivalsIn(TimeUnit.HOURS) : text + " a minute";
      default -> text + " an hour";
    };
  }
}
