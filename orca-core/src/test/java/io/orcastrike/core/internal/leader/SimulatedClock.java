package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.engine.DroneLoad;
import io.orcastrike.spi.Clock;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** The clock of one drone in a {@link SimulatedRun}. It knows the threads that have used it. */
final class SimulatedClock implements Clock {
  /** Drivers of users would poll every 10 ms, which would take most of a test's time. */
  private static final long POLL_NANOS = 100_000_000L;

  private final Thread owner = Thread.currentThread();
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
  private final Map<Thread, Long> sleepers = new ConcurrentHashMap<>();
  private final AtomicLong readings = new AtomicLong();
  private final AtomicLong time;

  SimulatedClock(AtomicLong time) {
    this.time = time;
  }

  @Override
  public long nanos() {
    if (!Thread.currentThread().equals(owner)) {
      threads.add(Thread.currentThread());
    }
    readings.incrementAndGet();
    return time.get();
  }

  @Override
  public long wallNanos() {
    return nanos();
  }

  @Override
  public void sleepUntil(long nanos) throws InterruptedException {
    Thread thread = Thread.currentThread();
    long due =
        thread.getName().startsWith("orca-users-")
            ? Math.ceilDiv(nanos, POLL_NANOS) * POLL_NANOS
            : nanos;
    // The time cannot advance while this thread is awake, so no wake-up is missed.
    if (nanos() < due) {
      sleepers.put(thread, due);
      LockSupport.unpark(owner);
      while (sleepers.containsKey(thread) && !thread.isInterrupted()) {
        LockSupport.park(this);
      }
      sleepers.remove(thread);
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  /** Returns the earliest time that a thread sleeps until. */
  long nextDue() {
    return sleepers.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
  }

  /** Waits until each workload's driver sleeps. Call before the load begins. */
  void awaitDrivers(DroneLoad load) throws InterruptedException {
    while (sleepers.keySet().stream().filter(SimulatedClock::isDriver).count()
        < load.users().size()) {
      giveWay();
    }
  }

  private static boolean isDriver(Thread thread) {
    return thread.getName().startsWith("orca-users-")
        || thread.getName().startsWith("orca-arrivals");
  }

  /** Wakes the threads that are due, and waits until only the passing of time can wake another. */
  void catchUp(DroneLoad load) throws InterruptedException {
    sleepers.forEach(
        (thread, due) -> {
          if (due <= time.get() && sleepers.remove(thread, due)) {
            LockSupport.unpark(thread);
          }
        });
    while (!staysIdle(load)) {
      giveWay();
    }
  }

  /** Looks twice, because a thread may wake one that has already been looked at. */
  private boolean staysIdle(DroneLoad load) {
    long before = readings.get();
    return IntStream.range(0, 2).allMatch(_ -> isIdle(load)) && readings.get() == before;
  }

  private boolean isIdle(DroneLoad load) {
    int users = 0;
    boolean needsWaker = false;
    boolean hasWaker = false;
    threads.removeIf(thread -> !thread.isAlive());
    for (Thread thread : threads) {
      if (thread.isInterrupted()) {
        return false;
      }
      if (!sleepers.containsKey(thread) && !isParkedIn("TimerProbe", thread)) {
        if (!isParkedIn("Pauses", thread)) {
          return false;
        }
        needsWaker = true;
      }
      String name = thread.getName();
      users += name.startsWith("orca-user-") || name.startsWith("orca-iteration-") ? 1 : 0;
      hasWaker |= name.equals("orca-pauses");
    }
    // Otherwise a thread has been started, but has not used the clock yet.
    return users == load.activeUsers() && (hasWaker || !needsWaker);
  }

  private static boolean isParkedIn(String type, Thread thread) {
    Thread.State state = thread.getState();
    Object blocker = LockSupport.getBlocker(thread);
    return (state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING)
        && blocker != null
        && blocker.getClass().getSimpleName().equals(type);
  }

  private static void giveWay() throws InterruptedException {
    LockSupport.parkNanos(10_000);
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }
}
