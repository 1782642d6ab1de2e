package io.orcastrike.report.internal.capacity;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Load;
import io.orcastrike.result.ThresholdResult;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** The implementation of {@link Capacity.Trial}. */
@RecordBuilder
public record TrialData(
    double load,
    Load offered,
    OptionalDouble achieved,
    OptionalLong p50Micros,
    OptionalLong p95Micros,
    OptionalLong p99Micros,
    OptionalDouble errorRate,
    Capacity.Outcome outcome,
    List<ThresholdResult> thresholds,
    List<String> reasons,
    List<Fault> faults,
    String runId)
    implements Capacity.Trial {
  /** Copies the lists. */
  public TrialData {
    thresholds = List.copyOf(thresholds);
    reasons = List.copyOf(reasons);
    faults = List.copyOf(faults);
  }

  @Override
  public Optional<Duration> p50() {
    return Durations.ofMicros(p50Micros);
  }

  @Override
  public Optional<Duration> p95() {
    return Durations.ofMicros(p95Micros);
  }

  @Override
  public Optional<Duration> p99() {
    return Durations.ofMicros(p99Micros);
  }
}
