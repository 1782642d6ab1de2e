package io.orcastrike.core.internal.verdict;

import io.orcastrike.result.DroneLoss;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationTotals;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a run ended, as far as its measurements do not show it.
 *
 * @param ending why the run ended early
 * @param failure why the protocol or a drone's load could not go on
 * @param complete whether all data has arrived
 * @param lost the drones that were lost
 * @param losses when and why they were lost
 * @param loadTime how long the load lasted, if a drone has told
 * @param workloads the final counts of each workload
 * @param endless iterations that did not end although interrupted, by workload
 * @param isTrial whether a capacity search chose the duration, so that fixed iterations need not
 *     finish
 * @param verified what was found after the load
 * @param reported the problems that the drones, the probes and the leader have reported
 */
@RecordBuilder
public record RunEnd(
    Optional<StopReason> ending,
    Optional<String> failure,
    boolean complete,
    List<DroneResult> lost,
    List<DroneLoss> losses,
    Optional<Duration> loadTime,
    Map<String, IterationTotals> workloads,
    Map<String, Long> endless,
    boolean isTrial,
    Verified verified,
    List<Fault> reported) {
  /** Returns the counts of all workloads together. */
  public IterationTotals totals() {
    return workloads.values().stream().reduce(IterationTotals.ZERO, IterationTotals::plus);
  }

  /** Returns how many iterations may have ended without being reported. */
  long missing() {
    if (complete) {
      return 0;
    }
    return lost.isEmpty() ? totals().planned() : totals().undelivered() + totals().interrupted();
  }

  /** Tells whether the load ran until its planned end. */
  boolean isRegular() {
    return ending.isEmpty() && failure.isEmpty();
  }
}
