package io.orcastrike.core.internal.engine;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.internal.UserLeftException;
import io.orcastrike.spi.Clock;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Which iteration this is, which thread runs it, and whether it has ended. All parts of an
 * iteration share it.
 *
 * <p>Safe for use by many threads.
 */
final class IterationState {
  /** How long a step takes to be refused, so that a loop that catches everything does not spin. */
  private static final long REFUSAL = 20_000_000L;

  private enum State {
    RUNNING,
    /** The scenario has returned or thrown. */
    FINISHED,
    /** It was recorded and interrupted once, and may still clean up. */
    CUT_OFF,
    /** It was recorded, and is interrupted until it ends. */
    ABORTED
  }

  private final Clock clock;
  private final long number;
  private final User user;
  private final WeightedScenario scenario;
  private final IterationTimer timer;
  private final AtomicReference<State> state = new AtomicReference<>(State.RUNNING);
  private volatile @Nullable Thread thread;
  private volatile long start;

  /** When the scenario last called {@link Iteration#isActive}, which begins a lap of its loop. */
  private volatile OptionalLong lapStart = OptionalLong.empty();

  /** Whether the scenario has returned, rather than thrown or been cut off. */
  private volatile boolean returned;

  /** Whether a client has asked for the end of the load. */
  private volatile boolean holds;

  private volatile @Nullable UserLeftException departure;

  /** Whether a step or pause has thrown since the iteration was cut off. Confined to its thread. */
  private boolean isUnwinding;

  IterationState(Clock clock, long number, User user, WeightedScenario scenario, long due) {
    this.clock = clock;
    this.number = number;
    this.user = user;
    this.scenario = scenario;
    this.timer = new IterationTimer(clock);
    this.start = due;
  }

  /** Starts the iteration on the calling thread. */
  void attach(long now) {
    thread = Thread.currentThread();
    start = now;
  }

  /** Notes that the scenario has returned or thrown, and tells whether that ended the iteration. */
  boolean finish(boolean hasReturned) {
    boolean wasRunning = state.compareAndSet(State.RUNNING, State.FINISHED);
    returned = wasRunning && hasReturned;
    return wasRunning;
  }

  /** Leaves the iteration time to clean up, and tells whether it was running. */
  boolean cutOff() {
    return state.compareAndSet(State.RUNNING, State.CUT_OFF);
  }

  /** Leaves the iteration no more time, and tells whether it was running. */
  boolean abort() {
    boolean wasRunning = state.compareAndSet(State.RUNNING, State.ABORTED);
    state.compareAndSet(State.CUT_OFF, State.ABORTED);
    return wasRunning;
  }

  /** Notes that the user leaves; false if it has left already, or the iteration has ended. */
  synchronized boolean leave(UserLeftException thrown) {
    if (hasEnded() || departure != null) {
      return false;
    }
    departure = thrown;
    return true;
  }

  /** Returns what {@link Iteration#leave} threw; null unless the user has left. */
  @Nullable UserLeftException departure() {
    return departure;
  }

  void beginLap(long now) {
    lapStart = OptionalLong.of(now);
  }

  OptionalLong lapStart() {
    return lapStart;
  }

  /** Notes that the iteration waits for the end of the load. */
  void hold() {
    holds = true;
  }

  /** Notes that a step or pause has thrown on the calling thread. */
  void threw() {
    if (wasCutOff() && isOwnThread()) {
      isUnwinding = true;
    }
  }

  /**
   * Lets a step be sent while the iteration cleans up, and no longer. The interrupt has reached the
   * scenario as an exception, but sockets and many libraries also leave the thread's status set.
   */
  void beforeStep() throws InterruptedException {
    if (state.get() == State.CUT_OFF && isOwnThread() && isUnwinding) {
      Thread.interrupted();
    } else if (state.get() == State.ABORTED && isOwnThreadOrCall()) {
      clock.sleepUntil(clock.nanos() + REFUSAL);
      throw new InterruptedException("the iteration has ended");
    }
  }

  synchronized void interrupt() {
    Thread running = thread;
    if (running != null) {
      running.interrupt();
    }
  }

  /** Keeps interrupts, also the scenario's own, from reaching what the thread does next. */
  synchronized void detach() {
    thread = null;
    Thread.interrupted();
  }

  boolean hasEnded() {
    return state.get() != State.RUNNING;
  }

  boolean wasCutOff() {
    return state.get() == State.CUT_OFF || state.get() == State.ABORTED;
  }

  /** Tells whether it has ended, and has no time left to clean up. */
  boolean isOutOfTime() {
    return state.get() == State.FINISHED || state.get() == State.ABORTED;
  }

  boolean hasReturned() {
    return returned;
  }

  boolean holds() {
    return holds;
  }

  boolean isOwnThread() {
    return Thread.currentThread().equals(thread);
  }

  /** Tells whether the calling thread is its own, or runs one of its parallel calls. */
  boolean isOwnThreadOrCall() {
    return isOwnThread() || ParallelCall.isOf(this);
  }

  long number() {
    return number;
  }

  User user() {
    return user;
  }

  long start() {
    return start;
  }

  WeightedScenario scenario() {
    return scenario;
  }

  IterationTimer timer() {
    return timer;
  }
}
