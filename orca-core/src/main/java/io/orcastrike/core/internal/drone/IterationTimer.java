package io.orcastrike.core.internal.drone;

import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * Makes an iteration's pauses, and keeps them out of its times.
 *
 * <p>The iteration's thread pauses; any thread may read.
 */
final class IterationTimer {
  private static final long NOT_PAUSING = Long.MIN_VALUE;

  private final Clock clock;
  private volatile long pausedNanos;

  /** When the current pause began. */
  private volatile long pausingSince = NOT_PAUSING;

  /** When the last pause ended. */
  private volatile long resumedAt = NOT_PAUSING;

  /** The times of an iteration that ends at the clock time {@code end}, in nanoseconds. */
  record Times(long end, long response, long service, long paused) {}

  IterationTimer(Clock clock) {
    this.clock = clock;
  }

  void pause(Duration duration) throws InterruptedException {
    long begin = beginPause();
    try {
      clock.sleepUntil(begin + duration.toNanos());
    } finally {
      endPause(begin);
    }
  }

  <T> T pauseUntil(Future<T> work) throws InterruptedException, ExecutionException {
    long begin = beginPause();
    try {
      return work.get();
    } finally {
      endPause(begin);
    }
  }

  private long beginPause() {
    long begin = clock.nanos();
    pausingSince = begin;
    return begin;
  }

  private synchronized void endPause(long begin) {
    resumedAt = clock.nanos();
    pausingSince = NOT_PAUSING;
    pausedNanos += resumedAt - begin;
  }

  /** Returns since when an iteration has run without a pause; empty during one. */
  OptionalLong busySince(long start) {
    return pausingSince != NOT_PAUSING
        ? OptionalLong.empty()
        : OptionalLong.of(resumedAt == NOT_PAUSING ? start : resumedAt);
  }

  /** Returns the total of the pauses that have ended. */
  long pausedNanos() {
    return pausedNanos;
  }

  /**
   * Returns the times up to now.
   *
   * @param from when the response time began
   * @param start when the service time began
   */
  Times times(long from, long start) {
    long earlierPauses = pausedNanos; // read first, so that no pause counts twice
    long since = pausingSince;
    long end = clock.nanos();
    long paused = earlierPauses + (since == NOT_PAUSING ? 0 : end - since);
    return new Times(end, end - from - paused, end - start - paused, paused);
  }
}
