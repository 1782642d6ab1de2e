package io.orcastrike.core.internal.metrics;

/**
 * How many iterations or steps a series holds, their longest, and their pauses.
 *
 * <p>Immutable.
 */
public record SeriesCount(SeriesKey key, long count, long maxMicros, long pausedMicros) {}
