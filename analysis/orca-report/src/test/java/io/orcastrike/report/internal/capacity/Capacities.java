package io.orcastrike.report.internal.capacity;

import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.LoadUnit;
import io.orcastrike.result.Load;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;

/** Builds capacities for the tests of other packages. */
public final class Capacities {
  public static final Class<?> RECORD = CapacityData.class;

  private Capacities() {}

  /** Returns the result of a search that began at the plan's load, and ended with this capacity. */
  public static CapacitySearchResult result(CapacitySearch search, Capacity capacity) {
    return new CapacitySearchResult(
        "bank",
        "Bank",
        search.unit() == LoadUnit.USERS
            ? Load.NONE.with(0, (long) search.from())
            : Load.NONE.with(search.from(), 0),
        search,
        Duration.ZERO,
        Duration.ofSeconds(30),
        search.ending(capacity.trials()),
        capacity,
        List.of());
  }

  public static Capacity of(
      List<String> thresholds,
      OptionalDouble low,
      OptionalDouble high,
      List<Capacity.Trial> trials) {
    return new CapacityData(thresholds, LoadUnit.ARRIVALS_PER_SECOND, low, high, trials);
  }
}
