package io.orcastrike.result.internal;

import io.orcastrike.result.DroneInterval;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Stats;
import io.soabase.recordbuilder.core.RecordBuilder;

/** The implementation of {@link DroneInterval}. */
@RecordBuilder
public record DroneIntervalData(
    int drone,
    String name,
    String process,
    long number,
    int part,
    int fromSecond,
    int toSecond,
    Stats measured,
    Stats warmUp,
    IterationTotals iterationTotals,
    boolean isLastPart,
    DroneStats stats)
    implements DroneInterval {}
