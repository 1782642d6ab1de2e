package io.orcastrike.http.internal.socket;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
  private final Thread thread;
  private volatile boolean closed;

  /** Checks 20 times per shortest timeout, limited to 10 to 100 times a second. */
  public TimeoutWatcher(Duration shortestTimeout) {
    long every = Math.clamp(shortestTimeout.toNanos() / CHECKS_PER_TIMEOUT, OFTEN, SELDOM);
    thread = Thread.ofPlatform().daemon().name("orca-http watcher").start(() -> watch(every));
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
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // it ends by itself
    }
  }

  private void watch(long every) {
    while (!closed) {
      LockSupport.parkNanos(this, every);
      long now = System.nanoTime();
      for (Expirable one : watched) {
        one.expireIfDue(now);
      }
    }
  }
}
