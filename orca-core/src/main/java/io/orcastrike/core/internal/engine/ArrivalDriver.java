package io.orcastrike.core.internal.engine;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.ArrivalRate.WhenFull;
import io.orcastrike.core.internal.load.Partition;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.recorder.WorkloadRecorder.DropReason;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Starts each arrival when it is due, on a virtual thread of its own. One platform thread waits for
 * due times: it is woken more exactly than a virtual one, and is not held up by authors' code.
 */
public final class ArrivalDriver implements WorkloadDriver, Runnable {
  /** The maximum delay that is caught up. Later arrivals are dropped. */
  public static final long MAX_DELAY_NANOS = 1_000_000_000L;

  private final WorkloadRun run;
  private final boolean queues;
  private final Semaphore slots;
  private final Thread thread;
  private final ArrivalCursor cursor;

  private final CountDownLatch done = new CountDownLatch(1);
  private volatile boolean stopping;
  private volatile @Nullable Throwable failure;
  private volatile long begun;
  private final AtomicLong reached = new AtomicLong();

  /** When a slot last became free after all were busy. Used only if arrivals queue. */
  private volatile long slotFreed;

  ArrivalDriver(WorkloadRun run, ArrivalRate profile) {
    this.run = run;
    this.queues = profile.whenFull() == WhenFull.QUEUE;
    this.slots = new Semaphore(inFlightLimit(profile, run.partition()));
    this.slotFreed = run.t0();
    this.cursor =
        new ArrivalCursor(run.schedule().arrivals(), run.schedule().numbers(), run.partition());
    this.thread =
        Thread.ofPlatform().name("orca-arrivals-" + run.schedule().name()).daemon().unstarted(this);
  }

  private static int inFlightLimit(ArrivalRate profile, Partition partition) {
    return profile.maxInFlight() == 0
        ? Schedule.DEFAULT_LIMIT_WITH_PAUSES
        : (int) Math.max(1, partition.count(profile.maxInFlight()));
  }

  @Override
  public void start() {
    begun = run.clock().nanos();
    thread.start();
  }

  @Override
  public void stop() {
    stopping = true;
    thread.interrupt();
  }

  @Override
  public boolean isStopped() {
    return done.getCount() == 0;
  }

  @Override
  public Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }

  /** Also counts arrivals that were rejected because the lease or the load had ended. */
  @Override
  public OptionalLong notReached() {
    return OptionalLong.of(cursor.count() - reached.get());
  }

  @Override
  public void run() {
    TimerSlack.lower();
    try {
      while (!stopping && !hasRunOut()) {
        boolean atEnd = cursor.isAtEnd();
        long due = atEnd ? run.end() : run.t0() + cursor.dueNanos();
        if (!waitUntil(due) || atEnd || stopping) {
          return;
        }
        long number = cursor.number();
        cursor.advance();
        arrive(number, due);
      }
    } catch (RuntimeException | Error e) {
      failure = e;
    } finally {
      dropBacklog();
      done.countDown();
      run.needsTick();
    }
  }

  /** Tells whether rows have run out, which ends the load early. */
  private boolean hasRunOut() {
    return run.schedule().hasRunOut(cursor.number());
  }

  /**
   * Waits until the due time.
   *
   * @return false if the load was stopped meanwhile
   */
  private boolean waitUntil(long due) {
    try {
      if (due > run.clock().nanos()) {
        run.clock().sleepUntil(due);
      }
      return true;
    } catch (InterruptedException _) {
      return false;
    }
  }

  /** Drops what waited for the in-flight limit when the load was stopped. */
  private void dropBacklog() {
    if (!queues || slots.availablePermits() > 0) {
      return;
    }
    long now = run.clock().nanos();
    while (!cursor.isAtEnd() && !hasRunOut()) {
      long due = run.t0() + cursor.dueNanos();
      if (due > now) {
        return;
      }
      cursor.advance();
      drop(run.isWarmUp(due), due, DropReason.LIMIT);
    }
  }

  private void arrive(long number, long due) {
    boolean warm = run.isWarmUp(due);
    long now = run.clock().nanos();
    boolean backlog = queues && slots.availablePermits() == 0;
    if (due < begun - MAX_DELAY_NANOS) {
      drop(warm, due, DropReason.LATE);
    } else if (!backlog && now - slotFree(due) > MAX_DELAY_NANOS) {
      drop(warm, due, DropReason.GENERATOR);
    } else if (backlog ? waitForSlot() : !isAtDefaultLimit() && slots.tryAcquire()) {
      launch(number, due, slotFree(due));
    } else {
      drop(warm, due, DropReason.LIMIT);
    }
  }

  /** Orca's own limit protects the drone from a target that hangs, so pauses do not count. */
  private boolean isAtDefaultLimit() {
    return run.schedule().hasDefaultLimit() && run.inFlight().busy() >= Schedule.DEFAULT_LIMIT;
  }

  /** Returns the earliest time the arrival could start if the drone had no lag. */
  private long slotFree(long due) {
    return queues ? Math.max(due, slotFreed) : due;
  }

  private void drop(boolean warm, long due, DropReason cause) {
    settle(warm, due);
    run.counts().dropped(warm, cause, run.clock().nanos(), 1);
  }

  /** Counts an arrival as planned and dealt with. */
  private void settle(boolean warm, long due) {
    run.counts().planned(warm, due);
    reached.lazySet(reached.getPlain() + 1);
  }

  /** Waits until an iteration ends; false when the load ended first. */
  private boolean waitForSlot() {
    while (!stopping && run.clock().nanos() < run.end()) {
      try {
        if (slots.tryAcquire(10, TimeUnit.MILLISECONDS)) {
          return true;
        }
      } catch (InterruptedException _) {
        return false; // stopped
      }
    }
    return false;
  }

  private void launch(long number, long due, long slotFree) {
    User user = new User(number);
    IterationRun iteration = new IterationRun(run, number, user, due);
    run.inFlight().enter(user);
    if (!run.admit(user, iteration, run.clock().nanos())) {
      run.inFlight().remove(user);
      slots.release();
      return;
    }
    settle(run.isWarmUp(due), due);
    Thread.ofVirtual()
        .name("orca-iteration-", number)
        .start(
            () -> {
              try {
                recordWait(iteration, slotFree - due);
                long now = run.clock().nanos();
                if (!iteration.isWarmUp()) {
                  run.lag(now, now - slotFree);
                }
                iteration.run(now);
              } finally {
                run.inFlight().leave(user);
                release();
              }
            });
  }

  private void release() {
    if (queues && slots.availablePermits() == 0) {
      slotFreed = run.clock().nanos();
    }
    slots.release();
  }

  private void recordWait(IterationRun iteration, long waited) {
    if (waited > 0) {
      run.recorder(run.schedule().scenarioOf(iteration.number()))
          .waited(iteration.due(), run.clock().nanos(), waited);
    }
  }
}
