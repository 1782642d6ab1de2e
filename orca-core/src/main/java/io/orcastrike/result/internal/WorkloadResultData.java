package io.orcastrike.result.internal;

import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.WorkloadResult;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** The implementation of {@link WorkloadResult}. */
public record WorkloadResultData(
    IterationTotals iterationTotals,
    Duration loadTime,
    Optional<Duration> lateStart,
    OptionalDouble plannedUsers,
    OptionalDouble plannedArrivalRate,
    Map<String, Double> scenarioShares)
    implements WorkloadResult {}
