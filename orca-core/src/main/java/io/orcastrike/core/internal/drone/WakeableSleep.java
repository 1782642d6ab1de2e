package io.orcastrike.core.internal.drone;

import io.orcastrike.spi.Clock;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A sleep for user threads that ends early when the load ends or is steered. Waking never
 * interrupts the author's code, even if a thread has just entered it.
 *
 * <p>Safe for use by many threads.
 */
final class WakeableSleep {
  private static final int ASLEEP = 0;
  private static final int WAKING = 1;
  private static final int AWAKE = 2;

  private final Set<Sleeper> sleepers = ConcurrentHashMap.newKeySet();
  private volatile boolean over;

  private final AtomicLong wakeUps = new AtomicLong();

  private record Sleeper(Thread thread, AtomicInteger state) {}

  /** Returns the wake-up count. */
  long wakeUps() {
    return wakeUps.get();
  }

  /**
   * Waits until a time.
   *
   * @param seen the wake-up count when the time was computed
   * @return false if there has been a wake-up since
   */
  boolean sleepUntil(Clock clock, long nanos, long seen) {
    Sleeper sleeper = new Sleeper(Thread.currentThread(), new AtomicInteger(ASLEEP));
    sleepers.add(sleeper);
    boolean slept = false;
    try {
      if (!over && wakeUps.get() == seen) {
        clock.sleepUntil(nanos);
        slept = true;
      }
    } catch (InterruptedException e) {
      // woken, or an interrupt left over from an iteration
    } finally {
      sleepers.remove(sleeper);
    }
    if (sleeper.state.compareAndSet(ASLEEP, AWAKE)) {
      return slept;
    }
    while (sleeper.state.get() != AWAKE) {
      Thread.onSpinWait(); // an interrupt is coming and must not reach test code
    }
    Thread.interrupted();
    return false;
  }

  /** Wakes all sleepers and prevents further sleeps. */
  void end() {
    over = true;
    wakeAll();
  }

  /** Wakes all current sleepers. */
  void wakeAll() {
    wakeUps.incrementAndGet();
    for (Sleeper sleeper : sleepers) {
      if (sleeper.state.compareAndSet(ASLEEP, WAKING)) {
        sleeper.thread.interrupt();
        sleeper.state.set(AWAKE);
      }
    }
  }
}
