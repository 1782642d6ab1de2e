package io.orcastrike.result;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;

/**
 * The current status of a run, updated once a second.
 *
 * <p>Immutable.
 *
 * @param elapsed since the start
 * @param planned how long the load lasts
 * @param state what the run is doing
 * @param steering how it is steered
 * @param totals up to now
 * @param rates the averages up to now
 * @param series so far, excluding warm-up
 * @param recent the last seconds that all drones have covered, latest last; at most 60
 * @param targetSeries the last 60 seconds of what the probes measured; the newest may still change
 * @param oldestRunning the age of the longest-running iteration
 * @param thresholds as evaluated so far
 * @param errors up to now, most frequent first
 * @param drones their current status
 * @param losses drones that were lost, in order
 * @param invalid why the load so far differs from the plan; empty if it does not
 */
@RecordBuilder
public record Progress(
    Duration elapsed,
    Duration planned,
    State state,
    Steering steering,
    Totals totals,
    Rates rates,
    List<SeriesStats> series,
    List<Interval> recent,
    List<TargetSeries> targetSeries,
    Duration oldestRunning,
    List<ThresholdResult> thresholds,
    List<ErrorGroup> errors,
    List<DroneStatus> drones,
    List<DroneLoss> losses,
    List<String> invalid) {

  /** What a run is doing. */
  public enum State {
    /** Load is being generated. */
    RUNNING,
    /** No new iterations start. Running ones may finish. */
    FINISHING,
    /** The load has ended. The leader reads the ledgers and runs the final checks. */
    VERIFYING
  }

  /**
   * How the load is steered.
   *
   * @param factor by which arrival rates are multiplied; 1: as planned
   * @param paused whether the load is paused
   */
  public record Steering(double factor, boolean paused) {
    /** The planned load, unchanged. */
    public static final Steering PLANNED = new Steering(1, false);
  }

  /**
   * The current status of a drone.
   *
   * @param name the display name
   * @param working whether its heartbeats arrive
   * @param late whether its data is behind
   * @param inFlight iterations running
   * @param health of its last second
   * @param lagP99Micros up to now
   */
  public record DroneStatus(
      String name,
      boolean working,
      boolean late,
      long inFlight,
      DroneHealth health,
      long lagP99Micros) {}

  /** Copies the collections. */
  public Progress {
    series = List.copyOf(series);
    recent = List.copyOf(recent);
    targetSeries = List.copyOf(targetSeries);
    thresholds = List.copyOf(thresholds);
    errors = List.copyOf(errors);
    drones = List.copyOf(drones);
    losses = List.copyOf(losses);
    invalid = List.copyOf(invalid);
  }

  /** Tells whether the figures are up to date: drones are reporting, and none is behind. */
  public boolean hasCurrentData() {
    return drones.stream().anyMatch(DroneStatus::working)
        && drones.stream().noneMatch(DroneStatus::late);
  }

  /** Returns how much of the planned time has passed. It stops while the last iterations finish. */
  public Duration elapsedOfPlan() {
    return elapsed.compareTo(planned) < 0 ? elapsed : planned;
  }
}
