package io.orcastrike.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A load profile and the mix of scenarios it drives.
 *
 * <p>Immutable.
 *
 * @param name unique in its plan
 * @param profile how much load over time
 * @param scenarios the mix, at least one
 * @param after the workload that must have finished before this one starts, if any
 * @param delay how long this workload waits after that one has finished, or else after the start of
 *     the run
 */
@Experimental
public record Workload(
    String name,
    LoadProfile profile,
    List<WeightedScenario> scenarios,
    Optional<String> after,
    Duration delay) {

  /** Copies the scenarios. */
  public Workload {
    scenarios = List.copyOf(scenarios);
  }

  /** Tells whether it starts later than the run. */
  public boolean startsLater() {
    return after.isPresent() || delay.isPositive();
  }
}
