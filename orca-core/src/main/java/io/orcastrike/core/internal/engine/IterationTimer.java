package io.orcastrike.core.internal.engine;

import io.orcastrike.core.internal.recorder.ScenarioRecorder.Call;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.spi.Clock;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an iteration's pauses out of its times.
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

  IterationTimer(Clock clock) {
    this.clock = clock;
  }

  /** Begins a pause, and returns the time. */
  long beginPause() {
    long begin = clock.nanos();
    pausingSince = begin;
    return begin;
  }

  /** Ends the pause, and returns the time. */
  synchronized long endPause() {
    long begin = pausingSince;
    long end = clock.nanos();
    resumedAt = end;
    pausingSince = NOT_PAUSING;
    pausedNanos += end - begin;
    return end;
  }

  /** Adds a pause that is over. */
  synchronized void add(long nanos) {
    pausedNanos += nanos;
  }

  /** Returns since when an iteration has run without a pause; empty during one. */
  OptionalLong busySince(long start) {
    return pausingSince != NOT_PAUSING
        ? OptionalLong.empty()
        : OptionalLong.of(resumedAt == NOT_PAUSING ? start : resumedAt);
  }

  /** Returns the call of an iteration that counts from a time, and ends now. */
  Call call(IterationOutcome outcome, @Nullable Throwable failure, long from) {
    long earlierPauses = pausedNanos; // read first, so that no pause counts twice
    long since = pausingSince;
    long end = clock.nanos();
    long paused = earlierPauses + (since == NOT_PAUSING ? 0 : end - since);
    return new Call(outcome, failure, from, end, end - from - paused);
  }
}
