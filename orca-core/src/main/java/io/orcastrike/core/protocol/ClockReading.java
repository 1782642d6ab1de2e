package io.orcastrike.core.protocol;

import io.orcastrike.spi.Clock;

/**
 * An instant, by both clocks of a process.
 *
 * <p>Immutable.
 *
 * @param nanos monotonic
 * @param wall nanoseconds since 1970
 */
public record ClockReading(long nanos, long wall) {
  private static final long MAX_APART = 1_000_000_000L;

  /** Reads both clocks. Retries if the process froze in between, which looks like a clock step. */
  public static ClockReading of(Clock clock) {
    ClockReading reading;
    do {
      reading = new ClockReading(clock.nanos(), clock.wallNanos());
    } while (clock.nanos() - reading.nanos > MAX_APART);
    return reading;
  }
}
