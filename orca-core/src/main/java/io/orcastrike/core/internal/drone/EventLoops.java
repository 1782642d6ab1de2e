package io.orcastrike.core.internal.drone;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The event loops of a test's clients, whose delay counts as generator lag.
 *
 * <p>Safe for use by many threads.
 */
final class EventLoops {
  /** Bounds the wait for a loop that was closed after it had accepted the task. */
  private static final long MAX_WAIT_SECONDS = 1;

  private final List<Executor> loops = new CopyOnWriteArrayList<>();

  void add(Executor loop) {
    loops.add(loop);
  }

  /** Waits until each loop has run an empty task. */
  void roundTrip() throws InterruptedException {
    Semaphore done = new Semaphore(0);
    int accepted = 0;
    for (Executor loop : List.copyOf(loops)) {
      try {
        loop.execute(done::release);
        accepted++;
      } catch (RuntimeException e) { // closed
        loops.remove(loop);
      }
    }
    boolean unused = done.tryAcquire(accepted, MAX_WAIT_SECONDS, TimeUnit.SECONDS);
  }
}
