package io.orcastrike.result;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The description of a run, available when its load starts.
 *
 * <p>Immutable.
 *
 * @param runId sorts by time
 * @param plan the plan's name
 * @param targets the targets that the plan declares, each as host:port
 * @param test where the test came from: a class, a file, coordinates
 * @param lock the exact files, with their SHA-256
 * @param startedAt when the first arrival may be due
 * @param planned the load's duration, excluding the grace period
 * @param seed the seed for all randomness
 * @param scale by which every load was multiplied
 * @param parameters as given
 * @param tags as given, for finding runs again
 * @param note free text, as given
 * @param maxLag drone delays up to this are ignored
 * @param drones the team's names, in order
 * @param orcaVersion of the leader
 * @param javaVersion of the leader
 */
@RecordBuilder
public record RunInfo(
    String runId,
    String plan,
    List<String> targets,
    String test,
    List<LockedFile> lock,
    Instant startedAt,
    Duration planned,
    long seed,
    double scale,
    Map<String, String> parameters,
    Map<String, String> tags,
    String note,
    Duration maxLag,
    List<String> drones,
    String orcaVersion,
    String javaVersion) {

  /** Copies the collections. */
  public RunInfo {
    targets = List.copyOf(targets);
    lock = List.copyOf(lock);
    parameters = Map.copyOf(parameters);
    tags = Map.copyOf(tags);
    drones = List.copyOf(drones);
  }

  /** Returns a builder with the required values set. The scale is 1; the rest is empty or zero. */
  public static RunInfoBuilder builder(String runId, String plan) {
    return RunInfoBuilder.builder()
        .runId(runId)
        .plan(plan)
        .test("")
        .startedAt(Instant.EPOCH)
        .planned(Duration.ZERO)
        .scale(1)
        .note("")
        .maxLag(Duration.ZERO)
        .orcaVersion("")
        .javaVersion("");
  }
}
