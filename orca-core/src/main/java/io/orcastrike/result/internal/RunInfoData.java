package io.orcastrike.result.internal;

import io.orcastrike.result.Launch;
import io.orcastrike.result.Load;
import io.orcastrike.result.LockedFile;
import io.orcastrike.result.RunInfo;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The implementation of {@link RunInfo}.
 *
 * @param settings the settings that changed the load, by the names of their options
 */
@RecordBuilder
public record RunInfoData(
    String runId,
    String plan,
    List<String> targets,
    String test,
    List<String> load,
    Load peak,
    List<LockedFile> lock,
    Instant startedAt,
    Duration planned,
    long seed,
    boolean isTrial,
    boolean isSmoke,
    Map<String, List<String>> settings,
    Map<String, String> parameters,
    Map<String, String> tags,
    Launch launch,
    String note,
    Optional<String> traceUrl,
    Duration maxLag,
    List<String> drones,
    String orcaVersion,
    String javaVersion)
    implements RunInfo {
  /** Copies the collections. */
  public RunInfoData {
    targets = List.copyOf(targets);
    load = List.copyOf(load);
    lock = List.copyOf(lock);
    settings = new SettingValues(settings).given();
    parameters = Map.copyOf(parameters);
    tags = Map.copyOf(tags);
    drones = List.copyOf(drones);
  }

  @Override
  @DerivedProperty
  public double scale() {
    return SettingValues.of(this).get(Setting.SCALE);
  }

  @Override
  @DerivedProperty
  public double pauseScale() {
    return SettingValues.of(this).get(Setting.PAUSE_SCALE);
  }

  @Override
  @DerivedProperty
  public List<String> only() {
    return SettingValues.of(this).get(Setting.ONLY);
  }

  /** Returns a builder with the required values set; the rest is empty or zero. */
  public static RunInfoDataBuilder builder(String runId, String plan) {
    return RunInfoDataBuilder.builder()
        .runId(runId)
        .plan(plan)
        .test("")
        .peak(Load.NONE)
        .launch(Launch.by(Launch.Tool.LIBRARY))
        .startedAt(Instant.EPOCH)
        .planned(Duration.ZERO)
        .note("")
        .maxLag(Duration.ZERO)
        .orcaVersion("")
        .javaVersion("");
  }

  /** Returns a builder that begins with the values of another. */
  public static RunInfoDataBuilder toBuilder(RunInfo from) {
    return RunInfoDataBuilder.builder((RunInfoData) from);
  }
}
