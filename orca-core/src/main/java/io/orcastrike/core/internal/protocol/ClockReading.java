package io.orcastrike.core.internal.protocol;

/**
 * An instant, by both clocks of a process.
 *
 * <p>Immutable.
 *
 * @param nanos monotonic
 * @param wall nanoseconds since 1970
 */
public record ClockReading(long nanos, long wall) {}
