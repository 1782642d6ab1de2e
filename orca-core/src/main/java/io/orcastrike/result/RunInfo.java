package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The description of a run, available when its load starts.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
public interface RunInfo {
  /** Returns the run's id, which sorts by time. */
  String runId();

  /** Returns the plan's name. */
  String plan();

  /**
   * Returns up to ten origins that the clients called, and the plan's other targets as host:port.
   */
  List<String> targets();

  /** Returns where the test came from: a class, a file, coordinates. */
  String test();

  /**
   * Returns the planned load of each workload in words, such as {@code 300 users for 10 minutes,
   * after a warm-up of 1 minute}. It is for people, and its wording may change.
   */
  List<String> load();

  /** Returns the highest load that the plan asks for after its warm-up, with the run's scale. */
  @Experimental
  Load peak();

  /** Returns the exact files, with their SHA-256. */
  List<LockedFile> lock();

  /** Returns when the first arrival may be due. */
  Instant startedAt();

  /** Returns the load's duration, excluding the grace period. */
  Duration planned();

  /** Returns the seed for all randomness. */
  long seed();

  /** Returns the factor by which every load was multiplied. */
  double scale();

  /** Tells whether it is a trial of a capacity search, which chose its load. */
  @Experimental
  boolean isTrial();

  /** Tells whether it is a {@linkplain io.orcastrike.core.Orca.Builder#smoke smoke run}. */
  @Experimental
  boolean isSmoke();

  /** Returns the factor by which every pause was multiplied. */
  double pauseScale();

  /** Returns the sorted names of the workloads and scenarios selected to run; empty for all. */
  List<String> only();

  /** Returns the parameters as given, with passwords and keys masked. */
  Map<String, String> parameters();

  /** Returns the tags as given, for finding runs again. */
  Map<String, String> tags();

  /** Returns how the run was started. */
  @Experimental
  Launch launch();

  /** Returns free text, as given. */
  String note();

  /** Returns the URL of a trace, with {@code {traceId}} in place of its id, if one was given. */
  @Experimental
  Optional<String> traceUrl();

  /** Returns the limit up to which drone delays are ignored. */
  Duration maxLag();

  /** Returns the team's names, in order. */
  List<String> drones();

  /** Returns the leader's Orca version. */
  String orcaVersion();

  /** Returns the leader's Java version. */
  String javaVersion();
}
