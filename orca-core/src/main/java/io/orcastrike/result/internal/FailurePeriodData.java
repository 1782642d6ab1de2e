package io.orcastrike.result.internal;

import io.orcastrike.result.FailurePeriod;
import java.time.Duration;
import java.util.Optional;

/** The implementation of {@link FailurePeriod}. */
public record FailurePeriodData(
    Duration from,
    Optional<Duration> until,
    double arrivalRate,
    long users,
    boolean recovered,
    boolean beganInSteadyLoad)
    implements FailurePeriod {}
