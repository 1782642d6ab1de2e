package io.orcastrike.core.internal.engine;

import io.orcastrike.api.Iterations;
import io.orcastrike.core.internal.load.UserCurve;
import io.orcastrike.core.internal.load.UserShare;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Has each user run one iteration after another, on a virtual thread of its own while it is active.
 * A user who starts an iteration takes the next of the drone's numbers. The load ends when its time
 * is over, or when the numbers are used up and the last user has finished. Fixed iterations also
 * end when all users have left for good. A timed load then waits for the leader to stop it.
 */
final class UserDriver implements WorkloadDriver, Runnable {
  /** The shortest time between two looks at the curve. */
  private static final long TICK = 10_000_000L;

  /** How often a flat curve restarts users that were still leaving when it rose again. */
  private static final long POLL_NANOS = 1_000_000_000L;

  /** How often the time of a user who has left for good is counted. */
  private static final long ABSENCE_NANOS = 1_000_000_000L;

  private final WorkloadRun run;
  private final UserCurve curve;
  private final UserShare share;
  private final boolean isFixed;
  private final long ownNumbers;
  private final List<UserSlot> slots;
  private final AtomicLong taken = new AtomicLong();
  private final AtomicLong admitted = new AtomicLong();

  /** The numbers that are left for later turns. Of fixed iterations, each user is owed one. */
  private final AtomicLong spare;

  private final AtomicInteger living = new AtomicInteger();
  private final AtomicInteger leftForGood = new AtomicInteger();
  private final AtomicBoolean stopping = new AtomicBoolean();
  private final Thread thread;

  /** Whether a user found no row, although the load was meant to go on. */
  private volatile boolean ranOutOfRows;

  private volatile @Nullable Throwable failure;

  UserDriver(WorkloadRun run) {
    this.run = run;
    this.curve = run.schedule().userCurve();
    this.share = run.schedule().share(run.partition());
    this.isFixed = run.schedule().profile() instanceof Iterations;
    this.ownNumbers = share.count(run.schedule().numbers());
    this.spare = new AtomicLong(isFixed ? ownNumbers - share.users() : ownNumbers);
    this.slots =
        LongStream.range(0, share.users())
            .map(share.partition()::numberAt)
            .mapToObj(UserSlot::new)
            .toList();
    this.thread =
        Thread.ofPlatform()
            .name("orca-users-" + run.schedule().workload().name())
            .daemon()
            .unstarted(this);
  }

  @Override
  public void start() {
    // Not on the driver's thread: if the load is already over, the drone may report before that
    // thread runs.
    recordLateStart();
    thread.start();
  }

  @Override
  public void stop() {
    if (stopping.compareAndSet(false, true)) {
      slots.forEach(UserSlot::wake);
      thread.interrupt();
      run.needsTick();
    }
  }

  @Override
  public boolean isStopped() {
    return stopping.get();
  }

  @Override
  public Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }

  @Override
  public OptionalLong notReached() {
    if (isFixed) {
      return OptionalLong.of(ownNumbers - admitted.get());
    }
    return ranOutOfRows ? OptionalLong.of(1) : OptionalLong.empty();
  }

  @Override
  public void run() {
    try {
      long begin = Math.max(run.start(), run.clock().nanos());
      long now = begin;
      long nextPoll = now;
      int before = 0;
      while (!stopping.get() && (hasNumbers() || living.get() > 0)) {
        run.clock().sleepUntil(Math.min(now, run.end()));
        if (now >= run.end()) {
          return;
        }
        int active = curve.active(now - run.start());
        if (active != before || now >= nextPoll) {
          run.loadEnd().limitTo(active);
          adjust(active, now, now - begin);
          before = active;
          nextPoll = now + POLL_NANOS;
        }
        long elapsed = now - run.start();
        long unchanged = Math.min(curve.nextChange(elapsed) - elapsed, nextPoll - now);
        now = Math.max(now + Math.max(TICK, unchanged), run.clock().nanos());
      }
    } catch (InterruptedException _) {
      // stop() wakes this thread
    } catch (RuntimeException | Error e) {
      failure = e;
    } finally {
      stop();
    }
  }

  /**
   * If the leader's announcement came too late, the users' wait counts as a pause that ended late.
   */
  private void recordLateStart() {
    long now = Math.max(run.start(), run.clock().nanos());
    long from = run.t0() + run.schedule().warmUpEnd();
    long missed = Math.min(now, run.end()) - from;
    if (missed > 0 && !isFixed && run.schedule().workload().after().isPresent()) {
      int active = curve.active(from + missed / 2 - run.start());
      for (long i = 0; i < share.partition().count(active); i++) {
        run.counts().paused(missed);
      }
    }
  }

  /** Starts the users below a number, and tells the others to leave. */
  private void adjust(int active, long now, long sinceBegin) {
    for (UserSlot slot : slots) {
      User user = slot.user();
      if (user.number() >= active && slot.isTaken()) {
        run.inFlight().dismiss(user, now);
        slot.wake();
      } else if (!user.isCutOff()) { // one who was cut off must still be aborted in time
        run.inFlight().recall(user);
      }
      if (user.number() < active && !slot.isTaken() && hasNumberFor(slot)) {
        start(slot, now + curve.firstWait(user.number(), sinceBegin));
      }
    }
    if (run.inFlight().hasDismissed()) {
      run.needsTick();
    }
  }

  private void start(UserSlot slot, long first) {
    User user = slot.user();
    slot.setTaken(true);
    living.incrementAndGet();
    run.inFlight().recall(user); // it may have been cut off until just now
    run.inFlight().enter(user);
    Thread.ofVirtual().name("orca-user-", user.number()).start(() -> live(slot, first));
  }

  /** Runs a user on its own thread, until it or the load ends. */
  private void live(UserSlot slot, long first) {
    try {
      if (!slot.hasLeftForGood()) {
        iterate(slot, first);
      }
      if (slot.hasLeftForGood()) {
        run.inFlight().pausing(() -> stayAway(slot));
      }
    } finally {
      // First, since closing the user's state is no part of the load.
      if (living.decrementAndGet() == 0 && !hasNumbers()) {
        stop();
      }
      run.inFlight().leave(slot.user());
      slot.setTaken(false);
    }
  }

  private void iterate(UserSlot slot, long first) {
    long next = first;
    while (awaitTurn(slot, next)) {
      long began = run.clock().nanos();
      IterationRun iteration = begin(slot, began);
      if (iteration == null) {
        return;
      }
      boolean hasFailed = iteration.run(began) != null;
      if (iteration.hasUserLeft()) {
        leaveForGood(slot);
      }
      if (iteration.hasUserLeft() || iteration.wasCutOff()) {
        return;
      }
      if (curve.hasSessionPerIteration()) {
        run.inFlight().closeState(slot.user());
      }
      next = nextTurn(slot, iteration, began, hasFailed);
    }
  }

  private void leaveForGood(UserSlot slot) {
    slot.setLeftForGood();
    if (leftForGood.incrementAndGet() == slots.size() && isFixed) {
      stop(); // nobody would take the remaining numbers
    }
  }

  /** Returns when a user begins its next iteration. */
  private long nextTurn(UserSlot slot, IterationRun last, long began, boolean hasFailed) {
    Optional<Duration> pause = run.schedule().pauseAfter(last.number());
    if (pause.isPresent()) {
      return run.clock().nanos() + pause.get().toNanos();
    }
    boolean skippedPause = hasFailed && last.steps().hasFailedSincePause();
    return skippedPause && !isFixed && curve.pacing() == 0
        ? afterFailure(slot, last, began)
        : began + curve.pacing();
  }

  /**
   * Makes up for the think time that a failure has skipped, so that errors do not raise the load.
   */
  private long afterFailure(UserSlot slot, IterationRun failed, long began) {
    long mean = failed.thinkTime().mean();
    long now = run.clock().nanos();
    if (mean <= 0) {
      return now + failed.thinkTime().rest(now - began);
    }
    run.inFlight()
        .pausing(
            () -> {
              awaitTurn(slot, now + mean);
              run.lostToFailure(now, Math.min(now + mean, run.clock().nanos()));
            });
    return began;
  }

  /** Ends a user who has left for good, and counts the time in which it would still be active. */
  private void stayAway(UserSlot slot) {
    long since = run.clock().nanos();

    run.inFlight().leave(slot.user());
    Thread.currentThread().setName("orca-absent-" + slot.user().number());
    boolean isMissed = true;
    while (isMissed) {
      isMissed = awaitTurn(slot, since + ABSENCE_NANOS);
      long now = run.clock().nanos();
      run.lostToFailure(since, now);
      since = now;
    }
  }

  /** Waits until a time; false if the user must leave instead. */
  private boolean awaitTurn(UserSlot slot, long turn) {
    long now = run.clock().nanos();
    while (now < turn && goesOn(slot, now)) {
      slot.beginWait();
      try {
        if (goesOn(slot, run.clock().nanos())) { // a wake-up may just have been missed
          sleep(slot, now, turn);
        }
      } catch (InterruptedException _) {
        // woken to leave
      } finally {
        slot.endWait();
      }
      now = run.clock().nanos();
    }
    return goesOn(slot, now);
  }

  /** A user who has left delays no load by waking late, so its wait is no pause. */
  private void sleep(UserSlot slot, long now, long until) throws InterruptedException {
    if (slot.hasLeftForGood()) {
      run.clock().sleepUntil(until);
    } else {
      run.pause(now, until - now);
    }
  }

  private boolean goesOn(UserSlot slot, long now) {
    return !stopping.get() && hasNumberFor(slot) && run.isActive(slot.user(), now);
  }

  /** Begins the drone's next iteration; null if there is none, or if it must not run. */
  private @Nullable IterationRun begin(UserSlot slot, long now) {
    if (slot.hasStarted() && spare.getAndDecrement() <= 0) {
      return null;
    }
    slot.setStarted();
    long index = taken.getAndIncrement();
    if (index >= ownNumbers) {
      return null;
    }
    long number = share.numberAt(index);
    if (run.schedule().hasRunOut(number)) {
      ranOutOfRows = true;
      slots.forEach(UserSlot::wake);
      return null;
    }
    if (index == ownNumbers - 1) {
      slots.forEach(UserSlot::wake); // their turns will never come
    }
    IterationRun iteration = new IterationRun(run, number, slot.user(), now);
    if (!run.admit(slot.user(), iteration, now)) {
      return null;
    }
    admitted.incrementAndGet();
    run.counts().planned(iteration.isWarmUp(), now);
    return iteration;
  }

  private boolean hasNumberFor(UserSlot slot) {
    return hasNumbers() && (!slot.hasStarted() || spare.get() > 0);
  }

  private boolean hasNumbers() {
    return taken.get() < ownNumbers && !ranOutOfRows;
  }
}
