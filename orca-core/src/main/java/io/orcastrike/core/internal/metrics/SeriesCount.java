package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.SeriesKey;

/**
 * How many iterations or steps a series holds, their longest, their pauses, and how many of them
 * ended during the measured load.
 *
 * <p>Immutable.
 */
public record SeriesCount(
    SeriesKey key, long count, long maxMicros, long pausedMicros, long duringLoad) {}
