package io.orcastrike.core.internal.engine;

import io.orcastrike.spi.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Ends the pauses of a drone's users, and lets answers go first.
 *
 * <p>After a stall, hundreds of pauses are due at once. If all those users sent their requests
 * first, the answers would wait unread and seem slow. So one thread wakes them in small batches,
 * and the drone reads its sockets in between. That thread runs only while somebody pauses. It is a
 * platform thread, because a virtual one would wake the JDK's timer twice for each sleep.
 *
 * <p>Safe for use by many threads.
 */
final class Pauses {
  /** Shorter pauses use their own timer, so the waker may sleep this long. */
  private static final long SHORT = 100_000_000L;

  /** Pauses that end within this time share a timer, which saves switches between threads. */
  private static final long TICK = 1_000_000L;

  /** A batch takes well under a millisecond, but several times as long as a round trip. */
  private static final int BATCH_PER_PROCESSOR = 8;

  /** A client whose event loop is blocked must not stop the users of other clients. */
  private static final long MAX_ROUND_TRIP = 10_000_000L;

  private final Clock clock;
  private final EventLoops loops;
  private final int batch;
  private final NavigableSet<Pause> waiting = new TreeSet<>();
  private long numbers;
  private @Nullable Thread waker;

  private record Pause(Thread thread, long due, long number) implements Comparable<Pause> {
    @Override
    public int compareTo(Pause other) {
      return due == other.due ? Long.compare(number, other.number) : Long.signum(due - other.due);
    }
  }

  Pauses(Clock clock, EventLoops loops) {
    this(clock, loops, BATCH_PER_PROCESSOR * Runtime.getRuntime().availableProcessors());
  }

  Pauses(Clock clock, EventLoops loops, int batch) {
    this.clock = clock;
    this.loops = loops;
    this.batch = batch;
  }

  /** Waits from a time of the clock for a length in nanoseconds, and then for its turn. */
  void pause(long begin, long length) throws InterruptedException {
    if (length < TICK) {
      giveWay();
    }
    if (length < SHORT) {
      clock.sleepUntil(begin + length);
      return;
    }
    Pause pause = add(begin + length);
    while (clock.nanos() - pause.due < 0) {
      LockSupport.park(this);
      if (Thread.interrupted()) {
        remove(pause);
        throw new InterruptedException();
      }
    }
  }

  /** A loop whose pauses are over at once must still let others run, and end when it is cut off. */
  private static void giveWay() throws InterruptedException {
    LockSupport.parkNanos(1); // threads that only yield can pass a carrier back and forth for ever
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  private synchronized Pause add(long due) {
    Pause pause = new Pause(Thread.currentThread(), due, numbers++);
    waiting.add(pause);
    if (waker == null) {
      waker = Thread.ofPlatform().name("orca-pauses").daemon().start(this::wakeAll);
    }
    return pause;
  }

  private synchronized void remove(Pause pause) {
    waiting.remove(pause);
    if (waker != null && waiting.isEmpty()) {
      waker.interrupt();
    }
  }

  private void wakeAll() {
    List<Thread> due = new ArrayList<>(batch);
    while (goesOn()) {
      long now = clock.nanos();
      boolean isBusy = !due.isEmpty() && due.getLast().getState() == Thread.State.RUNNABLE;
      takeDue(now, due);
      if (isBusy || due.size() == batch) {
        // A virtual thread queues behind the users it has woken. This thread would run ahead.
        CompletableFuture.runAsync(() -> wakeInBatches(due), Thread::startVirtualThread).join();
      } else {
        due.forEach(LockSupport::unpark);
      }
      try {
        clock.sleepUntil(now + untilNext(now));
      } catch (InterruptedException _) {
        // the last pause was interrupted, so this thread ends unless another has begun
      }
    }
  }

  /** Wakes some users, and then all others who are due. */
  private void wakeInBatches(List<Thread> due) {
    due.forEach(LockSupport::unpark);
    try {
      while (due.size() == batch) {
        loops.roundTrip(MAX_ROUND_TRIP);
        takeDue(clock.nanos(), due);
        due.forEach(LockSupport::unpark);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt(); // the waker goes on
    }
  }

  /** Tells whether somebody still pauses. If not, the waker must end. */
  private synchronized boolean goesOn() {
    if (waiting.isEmpty()) {
      waker = null;
    }
    return waker != null;
  }

  /** Replaces the threads in a list with up to a batch of those whose pause is over. */
  private synchronized void takeDue(long now, List<Thread> due) {
    due.clear();
    while (due.size() < batch && !waiting.isEmpty() && now - waiting.first().due >= 0) {
      due.add(waiting.removeFirst().thread);
    }
  }

  private synchronized long untilNext(long now) {
    return waiting.isEmpty() ? 0 : Math.clamp(waiting.first().due - now, TICK, SHORT);
  }
}
