package io.orcastrike.core.internal.engine;

import io.orcastrike.spi.Clock;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * The event loops of a test's clients, whose delay counts as generator lag.
 *
 * <p>Safe for use by many threads.
 */
public final class EventLoops {
  private static final long CHECK_NANOS = 1_000_000_000L;

  private final Queue<Executor> loops = new ConcurrentLinkedQueue<>();

  public void add(Executor loop) {
    loops.add(loop);
  }

  /** Waits until each loop has run an empty task, or the limit in nanoseconds has passed. */
  void roundTrip(long limit) throws InterruptedException {
    Semaphore done = new Semaphore(0);
    boolean _ = done.tryAcquire(submit(done::release), limit, TimeUnit.NANOSECONDS);
  }

  /**
   * Waits until each loop has run an empty task. A loop that is closed may never run what it had
   * accepted, so this looks for a closed loop once a second. For that, the calling thread must be
   * unparked regularly: a timed wait would wake the JDK's timer twice for each round trip.
   */
  void roundTrip(Clock clock) throws InterruptedException {
    Thread waiting = Thread.currentThread();
    AtomicInteger open = new AtomicInteger();
    int accepted =
        submit(
            () -> {
              if (open.decrementAndGet() == 0) {
                LockSupport.unpark(waiting);
              }
            });
    open.addAndGet(accepted);
    long checkedAt = clock.nanos();
    while (open.get() > 0) {
      if (clock.nanos() - checkedAt >= CHECK_NANOS) {
        checkedAt = clock.nanos();
        if (submit(() -> {}) < accepted) {
          return;
        }
      }
      LockSupport.park(this);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
  }

  /** Gives a task to each loop, and returns how many have accepted it. */
  private int submit(Runnable task) {
    int accepted = 0;
    for (Iterator<Executor> each = loops.iterator(); each.hasNext(); ) {
      try {
        each.next().execute(task);
        accepted++;
      } catch (RuntimeException _) { // closed
        each.remove();
      }
    }
    return accepted;
  }
}
