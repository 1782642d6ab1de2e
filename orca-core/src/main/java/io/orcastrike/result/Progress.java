package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The current status of a run, updated once a second.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
public interface Progress {
  /** Returns the run's id. */
  String runId();

  /** Returns the time since the start of the load. */
  Duration elapsed();

  /** Returns how long the load lasts. */
  Duration planned();

  /** Tells whether all workloads have users, so that no rate is planned. */
  @Experimental
  boolean hasOnlyUsers();

  /** Returns what the run is doing. */
  State state();

  /** Tells whether the load is in its warm-up, which thresholds do not judge. */
  boolean isWarmingUp();

  /** Tells whether the figures are old because the leader has not yet read what the drones sent. */
  @Experimental
  boolean isLeaderBehind();

  /**
   * Returns how long the leader still waits before it reads a {@linkplain
   * io.orcastrike.api.Ledger#settlingFor ledger that settles} again, in whole seconds; empty unless
   * it is waiting.
   */
  @Experimental
  Optional<Duration> settling();

  /**
   * Returns what is left of the grace period, or zero while only the last requests are awaited;
   * empty unless the run is {@linkplain State#FINISHING finishing}.
   */
  @Experimental
  Optional<Duration> graceLeft();

  /** Returns the iteration counts up to now. */
  @Experimental
  IterationTotals iterationTotals();

  /** Returns the averages up to now. */
  @Experimental
  Rates rates();

  /** Returns the figures up to now, excluding warm-up. */
  Stats measured();

  /**
   * Returns the last minute that all drones have covered, latest last. Each interval is a second,
   * unless a late drone reported several seconds as one.
   */
  @Experimental
  List<Interval> recent();

  /** Returns the last 60 seconds of what the probes measured; the newest may still change. */
  @Experimental
  List<TargetSeries> targetSeries();

  /** Returns the age of the longest-running iteration. */
  @Experimental
  Duration oldestRunning();

  /** Returns the thresholds as evaluated so far. */
  @Experimental
  List<ThresholdResult> thresholds();

  /** Returns the disruptions, the earliest first, including those that are still to come. */
  @Experimental
  List<DisruptionResult> disruptions();

  /** Returns the errors up to now, most frequent first. */
  @Experimental
  List<ErrorGroup> errors();

  /** Returns the checks up to now. Only {@code no leaks} includes the warm-up. */
  @Experimental
  List<CheckResult> checks();

  /** Returns the custom counters up to now, excluding warm-up. */
  Map<String, Long> counters();

  /**
   * Returns the custom distributions and shares up to now. Only {@code own marks seen} includes the
   * warm-up.
   */
  @Experimental
  Map<String, CustomValues> distributions();

  /** Returns the current status of each drone. */
  @Experimental
  List<DroneStatus> drones();

  /** Returns the drones that were lost, in order. */
  @Experimental
  List<DroneLoss> losses();

  /** Returns why the load so far differs from the plan; empty if it does not. */
  List<String> invalid();

  /** What a run is doing. */
  enum State {
    /** Load is being generated. */
    RUNNING,
    /** No new iterations start. Running ones may finish. */
    FINISHING,
    /** The load has ended. The leader reads the ledgers and runs the final checks. */
    VERIFYING
  }

  /** The current status of a drone. */
  @Experimental
  interface DroneStatus {
    /** Returns the display name. */
    String name();

    /** Tells whether its heartbeats arrive. */
    boolean working();

    /** Tells whether its data is behind, although the leader is not. */
    boolean late();

    /** Returns how many iterations are running; 0 once the drone is lost. */
    long inFlight();

    /** Returns its resource usage in its last second; empty if it reported none. */
    Optional<DroneHealth> health();

    /** Returns the 99th percentile of its delays up to now. */
    Optional<Duration> lagP99();
  }

  /** Tells whether the figures are up to date: drones are reporting, and nobody is behind. */
  default boolean hasCurrentData() {
    return !isLeaderBehind()
        && drones().stream().anyMatch(DroneStatus::working)
        && drones().stream().noneMatch(DroneStatus::late);
  }

  /** Returns how much of the planned time has passed. It stops while the last iterations finish. */
  @Experimental
  default Duration elapsedOfPlan() {
    return elapsed().compareTo(planned()) < 0 ? elapsed() : planned();
  }
}
