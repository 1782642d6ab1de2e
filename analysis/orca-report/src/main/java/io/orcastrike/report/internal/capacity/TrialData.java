package io.orcastrike.report.internal.capacity;

import io.orcastrike.report.capacity.Capacity;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/** The implementation of {@link Capacity.Trial}. */
@RecordBuilder
public record TrialData(
    double rate,
    double achieved,
    long p50Micros,
    long p95Micros,
    long p99Micros,
    double errorRate,
    Capacity.Outcome outcome,
    String reason,
    List<String> diagnosis,
    String runId)
    implements Capacity.Trial {
  /** Copies the diagnosis. */
  public TrialData {
    diagnosis = List.copyOf(diagnosis);
  }
}
