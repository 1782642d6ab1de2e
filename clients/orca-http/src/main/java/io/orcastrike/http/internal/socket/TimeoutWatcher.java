package io.orcastrike.http.internal.socket;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * A thread that periodically checks deadlines. It is a platform thread, so timeouts work even if
 * test code occupies all carrier threads.
 */
public final class TimeoutWatcher implements AutoCloseable {
  private static final int CHECKS_PER_TIMEOUT = 20;
  private static final long OFTEN = Duration.ofMillis(10).toNanos();
  private static final long SELDOM = Duration.ofMillis(100).toNanos();

  private final Set<Expirable> watched = ConcurrentHashMap.newKeySet();
  private final AtomicLong every;
  private final Thread thread;
  private volatile boolean closed;

  /** Checks 20 times per shortest timeout, limited to 10 to 100 times a second. */
  public TimeoutWatcher(Duration shortestTimeout) {
    every = new AtomicLong(interval(shortestTimeout));
    thread = Thread.ofPlatform().daemon().name("orca-http watcher").start(this::watch);
  }

  /** Checks more often from now on, if this timeout is the shortest so far. */
  public void watchFor(Duration timeout) {
    long needed = interval(timeout);
    if (needed < every.get()) {
      every.accumulateAndGet(needed, Math::min);
      LockSupport.unpark(thread);
    }
  }

  private static long interval(Duration timeout) {
    return Math.clamp(timeout.toNanos() / CHECKS_PER_TIMEOUT, OFTEN, SELDOM);
  }

  public void add(Expirable one) {
    watched.add(one);
  }

  public void remove(Expirable one) {
    watched.remove(one);
  }

  public Stream<Expirable> all() {
    return watched.stream();
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt(); // it ends by itself
    }
  }

  private void watch() {
    while (!closed) {
      long interval = every.get();
      long planned = System.nanoTime() + interval;
      LockSupport.parkNanos(this, interval);
      // A pause of the JVM counts only in the next round, so that threads first get to see what
      // has arrived meanwhile.
      long now = planned + Math.min(System.nanoTime() - planned, 0);
      for (Expirable one : watched) {
        one.expireIfDue(now);
      }
    }
  }
}
