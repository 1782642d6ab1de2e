package io.orcastrike.report.capacity;

import io.orcastrike.report.internal.capacity.CapacitySearchResultData;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;

/** Builds capacities for the tests of other packages. */
public final class Capacities {
  public static final Class<?> RECORD = CapacityData.class;

  private Capacities() {}

  /** Returns the result of a search that ended with this capacity. */
  public static CapacitySearchResult result(CapacitySearch search, Capacity capacity) {
    return new CapacitySearchResultData(
        "bank",
        "Bank",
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
      List<Capacity.Trial> trials,
      String conclusion) {
    return new CapacityData(
        thresholds, LoadUnit.ARRIVALS_PER_SECOND, low, high, trials, conclusion);
  }
}
