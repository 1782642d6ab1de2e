package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The average rates of the measured load, which excludes warm-up and the wait for iterations that
 * are still running at the end. A rate is a count of all workloads, divided by the {@link
 * #loadTime} or by one second, whichever is longer. Without measured load, the rates are empty.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
@Experimental
public interface Rates {
  /** Returns how long any workload had measured load; zero if there was none. */
  Duration loadTime();

  /**
   * Returns the time of the run at which the first workload's measured load is to begin, if a
   * warm-up comes before that.
   */
  Optional<Duration> warmUpEnd();

  /** Returns the iterations per second that were due. For paced users, that is their pace. */
  OptionalDouble plannedPerSecond();

  /** Returns the iterations per second that started. */
  OptionalDouble startedPerSecond();
}
