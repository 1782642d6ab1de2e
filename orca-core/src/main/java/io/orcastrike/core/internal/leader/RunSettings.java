package io.orcastrike.core.internal.leader;

import io.orcastrike.core.config.LossPolicy;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.result.LockedFile;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings that a run was started with.
 *
 * @param test the address at which drones find the test
 * @param lock its exact files
 */
@RecordBuilder
public record RunSettings(
    String test,
    List<LockedFile> lock,
    Map<String, String> parameters,
    PlanOverrides overrides,
    Map<String, String> tags,
    String note,
    Duration maxLag,
    LossPolicy losses,
    int min,
    int max) {
  public RunSettings {
    lock = List.copyOf(lock);
    parameters = Map.copyOf(parameters);
    tags = Map.copyOf(tags);
  }
}
