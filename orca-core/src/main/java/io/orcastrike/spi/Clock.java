package io.orcastrike.spi;

import io.orcastrike.api.Experimental;

/**
 * The source of time for leaders and drones.
 *
 * <p>Implementations are safe for use by many threads.
 */
@Experimental
public interface Clock {

  /** Returns the machine's own clock. */
  static Clock system() {
    return SystemClock.INSTANCE;
  }

  /** Returns nanoseconds from an arbitrary origin; never goes back. */
  long nanos();

  /** Returns nanoseconds since 1970-01-01T00:00Z by the wall clock, which may be stepped. */
  long wallNanos();

  /**
   * Waits until {@link #nanos()} is at least a value.
   *
   * @throws InterruptedException if the thread is interrupted meanwhile
   */
  void sleepUntil(long nanos) throws InterruptedException;
}
