package io.orcastrike.testkit;

import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.LongStream;

/**
 * A clock that moves only when it is advanced. A test waits for threads to sleep on it and then
 * advances it, so the test never has to sleep.
 *
 * <p>Safe for use by many threads.
 */
public final class ManualClock implements Clock {
  private static final Duration MAX_WAITING = Duration.ofSeconds(30);

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final List<Long> sleepers = new ArrayList<>();
  private final long wallOrigin;
  private long now;

  /** Creates a clock that shows 2026-01-01T00:00Z. */
  public ManualClock() {
    this(Instant.parse("2026-01-01T00:00:00Z"));
  }

  /** Creates a clock set to the given time. Its {@link #nanos()} start at 0. */
  public ManualClock(Instant wall) {
    wallOrigin = wall.getEpochSecond() * 1_000_000_000L + wall.getNano();
  }

  @Override
  public long nanos() {
    lock.lock();
    try {
      return now;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public long wallNanos() {
    return wallOrigin + nanos();
  }

  @Override
  public void sleepUntil(long nanos) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      if (nanos <= now) {
        return;
      }
      Long sleeper = nanos;
      sleepers.add(sleeper);
      changed.signalAll();
      try {
        while (nanos > now) {
          changed.await();
        }
      } finally {
        sleepers.remove(sleeper);
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * Advances the time and wakes the threads that are due.
   *
   * @throws IllegalArgumentException if the time is negative: clocks never go back
   */
  public void advance(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("time to advance by must be >= 0, was " + time);
    }
    lock.lock();
    try {
      now += time.toNanos();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits until this many threads sleep on the clock, then advances it to the earliest wake-up
   * time.
   *
   * @throws AssertionError if there are still fewer after 30 s
   */
  public void advanceToNext(int sleeping) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      awaitSleepers(Math.max(1, sleeping));
      now = waiting().min().orElse(now);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits until at least this many threads sleep on the clock.
   *
   * @throws AssertionError if there are still fewer after 30 s
   */
  public void awaitSleepers(int min) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long left = MAX_WAITING.toNanos();
      while (waiting().count() < min) {
        if (left <= 0) {
          throw new AssertionError(
              "expected %s threads to sleep on the clock, but only %s did after %s s"
                  .formatted(min, waiting().count(), MAX_WAITING.toSeconds()));
        }
        left = changed.awaitNanos(left);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns the wake-up times that are still in the future. */
  private LongStream waiting() {
    return sleepers.stream().mapToLong(Long::longValue).filter(until -> until > now);
  }
}
