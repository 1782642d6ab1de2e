package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The load that a workload planned and generated. {@link Stats#workload} has its requests.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
@Experimental
public interface WorkloadResult {
  /** Returns its iteration counts, including warm-up. */
  IterationTotals iterationTotals();

  /** Returns how long its measured load lasted. If that is zero, the following are empty. */
  Duration loadTime();

  /** Returns how long after the run it started; empty unless it was to start later. */
  Optional<Duration> lateStart();

  /** Returns the mean number of users that it planned; empty if it has arrivals. */
  OptionalDouble plannedUsers();

  /** Returns the mean arrivals per second that it planned; empty if it has users. */
  OptionalDouble plannedArrivalRate();

  /** Returns the planned share of each scenario, 0 to 1. */
  Map<String, Double> scenarioShares();
}
