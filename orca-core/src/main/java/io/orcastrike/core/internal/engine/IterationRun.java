package io.orcastrike.core.internal.engine;

import static io.orcastrike.core.internal.metrics.Shortage.outcomeOf;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.core.internal.load.Grace;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.core.internal.recorder.ScenarioRecorder.Call;
import io.orcastrike.core.internal.recorder.StepRecorder;
import io.orcastrike.core.internal.recorder.StuckException;
import io.orcastrike.result.IterationOutcome;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One iteration. Runs the scenario and records the outcome exactly once, whether the scenario
 * finishes or is cut off. The scenario sees an {@link IterationContext}, and its clients see the
 * {@link IterationSteps}.
 *
 * <p>Safe for use by many threads.
 */
public final class IterationRun {
  /** How long an iteration that was cut off may still make calls, as in a {@code finally} block. */
  private static final long MAX_FINALLY = 5_000_000_000L;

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

  private final WorkloadRun workload;
  private final long number;
  private final User user;
  private final long due;
  private final WeightedScenario scenario;
  private final ScenarioRecorder recorder;
  private final IterationListener listener;
  private final IterationTimer timer;
  private final IterationSteps steps;
  private final IterationContext context;
  private final ThinkTime thinkTime;
  private final AtomicReference<State> state = new AtomicReference<>(State.RUNNING);
  private volatile @Nullable Thread thread;
  private volatile long start;

  /** When the scenario last called {@link #isActive}, which begins a lap of its loop. */
  private volatile OptionalLong lapStart = OptionalLong.empty();

  /** Whether the scenario has returned, rather than thrown or been cut off. */
  private volatile boolean returned;

  /** Whether a client has asked for the end of the load. */
  private volatile boolean holds;

  /** Confined to the thread that cuts off iterations. */
  private long cutOffAt;

  /** Whether a step or pause has thrown since the iteration was cut off. Confined to its thread. */
  private boolean isUnwinding;

  IterationRun(WorkloadRun workload, long number, User user, long due) {
    this(workload, number, user, due, IterationListener.NONE);
  }

  public IterationRun(
      WorkloadRun workload, long number, User user, long due, IterationListener listener) {
    int place = workload.schedule().scenarioOf(number);
    this.workload = workload;
    this.number = number;
    this.user = user;
    this.due = due;
    this.start = due;
    this.scenario = workload.schedule().scenario(place);
    this.recorder = workload.recorder(place);
    this.thinkTime = workload.thinkTime(place);
    this.listener = listener;
    this.timer = new IterationTimer(workload.clock());
    this.steps = new IterationSteps(this, workload, recorder, listener);
    this.context = new IterationContext(this, workload, steps, listener);
  }

  /**
   * Runs the scenario on the calling thread, unless the iteration was cut off before.
   *
   * @param now the time
   * @return what the scenario or one of its end actions threw, which has been recorded
   */
  public @Nullable Throwable run(long now) {
    thread = Thread.currentThread();
    start = now;
    steps.trail().own(delay());
    try {
      return hasEnded() ? null : runScenario();
    } finally {
      detach();
      workload.ended(this);
    }
  }

  private @Nullable Throwable runScenario() {
    Throwable failure = null;
    try {
      scenario.body().run(context);
    } catch (Throwable e) {
      // Anything test code throws is the iteration's result.
      failure = e;
    }
    failure = steps.runEndActions(failure);
    if (state.compareAndSet(State.RUNNING, State.FINISHED)) {
      returned = failure == null;
      failure = returned ? steps.recordUnsentCalls() : failure;
      Shortage.of(failure).ifPresent(workload::recordShortage);
      record(outcomeOf(failure), failure);
      if (failure == null && steps.failedAt().isEmpty()) {
        thinkTime.succeeded();
      }
    }
    return failure;
  }

  /** Runs the end actions of an iteration that was not {@link #run}, and returns their failure. */
  public @Nullable Throwable runEndActions() {
    return steps.runEndActions(null);
  }

  /** Records a running iteration as interrupted, and interrupts it, also if it is cleaning up. */
  void abort() {
    if (state.compareAndSet(State.RUNNING, State.ABORTED)) {
      record(IterationOutcome.INTERRUPTED, null);
    }
    state.compareAndSet(State.CUT_OFF, State.ABORTED);
    interrupt();
  }

  /** Records a running iteration as interrupted, and interrupts it once. */
  boolean cutOff(long now) {
    return cutOff(now, () -> record(IterationOutcome.INTERRUPTED, null));
  }

  private boolean cutOff(long now, Runnable recording) {
    boolean wasRunning = state.compareAndSet(State.RUNNING, State.CUT_OFF);
    if (wasRunning) {
      cutOffAt = now;
      recording.run();
      interrupt();
    }
    return wasRunning;
  }

  /**
   * Cuts off the iteration if it is stuck or its grace period is over, and aborts it if it has not
   * ended some time after that.
   *
   * @param sinceLoad nanoseconds since the load ended for its user
   * @param isStopped whether the run was stopped early
   */
  void endIfOverdue(Grace grace, long now, long sinceLoad, boolean isStopped) {
    if (hasEnded()) {
      if (wasCutOff() && now - cutOffAt >= MAX_FINALLY) {
        abort();
      }
      return;
    }
    GraceCheck.Result result = new GraceCheck(grace, now, sinceLoad).of(this);
    switch (result.decision()) {
      case WAIT -> {}
      case STUCK -> cutOff(now, () -> recordStuck(result.step(), new StuckException(), now));
      case INTERRUPT -> {
        OptionalLong lap = lapStart; // read first: a loop that catches the interrupt asks again
        if (cutOff(now) && !holds && !isStopped && !workload.schedule().isTrial()) {
          recorder.interrupted(Math.max(0, now - lap.orElse(start)), lap.isPresent());
        }
      }
    }
  }

  /** Cuts off the iteration if its request is stuck by the rule for an aborted run. */
  void failIfStuck(long now) {
    if (hasEnded() || holds) {
      return;
    }
    GraceCheck.Result result = new GraceCheck(Grace.ABORTED, now, 0).of(this);
    if (result.decision() == Grace.Decision.STUCK) {
      cutOff(now, () -> recordStuck(result.step(), StuckException.ofAbortedRun(), now));
    }
  }

  private void recordStuck(StepRecorder.@Nullable Mark step, StuckException failure, long now) {
    steps.recordStuck(step, failure, now);
    record(IterationOutcome.FAILED, failure);
    recorder.stuck();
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
    } else if (state.get() == State.ABORTED && isOwnThread()) {
      workload.clock().sleepUntil(workload.clock().nanos() + REFUSAL);
      throw new InterruptedException("the iteration has ended");
    }
  }

  private synchronized void interrupt() {
    Thread running = thread;
    if (running != null) {
      running.interrupt();
    }
  }

  /** Keeps interrupts, also the scenario's own, from reaching what the thread does next. */
  private synchronized void detach() {
    thread = null;
    Thread.interrupted();
  }

  private void record(IterationOutcome outcome, @Nullable Throwable failure) {
    Call call = timer.call(outcome, failure, start - delay());
    boolean warm =
        workload.isWarmUp(call.end())
            || (outcome == IterationOutcome.INTERRUPTED
                && workload.schedule().ignoresInterrupted());
    recorder.ended(call, warm, delay());
    steps.recordUnnamed(call, warm);
    if (!warm) {
      recorder.keepIfSlow(number, user.number(), call, steps.trace(), steps.trail());
    }
    steps.recordError(null, failure);
  }

  /** Tells whether it was due in the warm-up. Its outcome belongs to the time in which it ends. */
  boolean isWarmUp() {
    return workload.isWarmUp(due);
  }

  /** Tells whether the scenario should go on looping. */
  boolean isActive() {
    long now = workload.clock().nanos();
    lapStart = OptionalLong.of(now);
    return !hasEnded() && !workload.loadEnd().isOver() && workload.isActive(user, now);
  }

  /** Returns by how much the iteration started after it was due. */
  private long delay() {
    return workload.schedule().hasArrivals() ? Math.max(0, start - due) : 0;
  }

  /** Notes that the iteration waits for the end of the load, and returns that end. */
  CompletionStage<?> hold() {
    holds = true;
    return listener.loadEnd(workload.loadEnd().of(user.number()));
  }

  /** Returns what the scenario sees. */
  public Iteration context() {
    return context;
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

  ThinkTime thinkTime() {
    return thinkTime;
  }

  boolean hasReturned() {
    return returned;
  }

  boolean holds() {
    return holds;
  }

  boolean isPolling() {
    return context.isPolling();
  }

  boolean isOwnThread() {
    return Thread.currentThread().equals(thread);
  }

  WorkloadRun workload() {
    return workload;
  }

  long number() {
    return number;
  }

  User user() {
    return user;
  }

  long due() {
    return due;
  }

  long start() {
    return start;
  }

  WeightedScenario scenario() {
    return scenario;
  }

  ScenarioRecorder recorder() {
    return recorder;
  }

  IterationTimer timer() {
    return timer;
  }

  IterationSteps steps() {
    return steps;
  }
}
