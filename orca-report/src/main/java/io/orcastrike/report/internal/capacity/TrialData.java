package io.orcastrike.report.internal.capacity;

import io.orcastrike.report.capacity.Capacity;
import io.soabase.recordbuilder.core.RecordBuilder;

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
    String runId)
    implements Capacity.Trial {}
