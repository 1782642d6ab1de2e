package io.orcastrike.core.internal.engine;

import static io.orcastrike.core.internal.metrics.Shortage.outcomeOf;

import io.orcastrike.api.Iteration;
import io.orcastrike.core.internal.load.Grace;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.recorder.OpenStep;
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.core.internal.recorder.ScenarioRecorder.Call;
import io.orcastrike.core.internal.recorder.StuckException;
import io.orcastrike.result.IterationOutcome;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One iteration. Runs the scenario and records the outcome exactly once, whether the scenario
 * finishes or is cut off. The scenario sees an {@link IterationContext}, and its clients see the
 * {@link IterationClient}. Both report to the {@link IterationSteps}, which write to the recorder.
 *
 * <p>Safe for use by many threads.
 */
public final class IterationRun implements RunningIteration {
  /** How long an iteration that was cut off may still make calls, as in a {@code finally} block. */
  private static final long MAX_FINALLY = 5_000_000_000L;

  private final WorkloadRun workload;
  private final long due;
  private final ScenarioRecorder recorder;
  private final IterationState state;
  private final IterationSteps steps;
  private final IterationClient client;
  private final IterationContext context;
  private final ThinkTime thinkTime;

  /** Confined to the thread that cuts off iterations. */
  private long cutOffAt;

  IterationRun(WorkloadRun workload, long number, User user, long due) {
    this(workload, number, user, due, IterationListener.NONE);
  }

  public IterationRun(
      WorkloadRun workload, long number, User user, long due, IterationListener listener) {
    int place = workload.schedule().scenarioOf(number);
    this.workload = workload;
    this.state =
        new IterationState(
            workload.clock(), number, user, workload.schedule().scenario(place), due);
    this.due = due;
    this.recorder = workload.recorder(place);
    this.thinkTime = workload.thinkTime(place);
    this.steps = new IterationSteps(state, workload, recorder, listener);
    this.client = new IterationClient(state, workload, steps, listener);
    this.context = new IterationContext(state, workload, steps, client, thinkTime, listener);
  }

  /**
   * Runs the scenario on the calling thread, unless the iteration was cut off before.
   *
   * @param now the time
   * @return what the scenario or one of its end actions threw, which has been recorded
   */
  public @Nullable Throwable run(long now) {
    state.attach(now);
    steps.stepRecorder().own(delay());
    try {
      return state.hasEnded() ? null : runScenario();
    } finally {
      state.detach();
      workload.ended(state);
    }
  }

  private @Nullable Throwable runScenario() {
    Throwable failure;
    try {
      state.scenario().body().run(context);
      failure = state.departure(); // the body may have caught it
    } catch (Throwable e) {
      // Anything test code throws is the iteration's result.
      failure = e;
    }
    failure = client.runEndActions(failure);
    if (state.finish(failure == null)) {
      failure = failure == null ? client.recordUnsentCalls() : failure;
      Shortage.of(failure).ifPresent(workload::recordShortage);
      Call call = record(outcomeOf(failure), failure);
      if (failure == null && steps.failedAt().isEmpty()) {
        thinkTime.succeeded(call.end() - state.start());
      }
    }
    return failure;
  }

  /** Runs the end actions of an iteration that was not {@link #run}, and returns their failure. */
  public @Nullable Throwable runEndActions() {
    return client.runEndActions(null);
  }

  @Override
  public void abort() {
    if (state.abort()) {
      record(IterationOutcome.INTERRUPTED, null);
    }
    state.interrupt();
  }

  @Override
  public boolean cutOff(long now) {
    return cutOff(now, () -> record(IterationOutcome.INTERRUPTED, null));
  }

  private boolean cutOff(long now, Runnable recording) {
    boolean wasRunning = state.cutOff();
    if (wasRunning) {
      cutOffAt = now;
      recording.run();
      state.interrupt();
    }
    return wasRunning;
  }

  @Override
  public void endIfOverdue(Grace grace, long now, long sinceLoad, boolean isStopped) {
    if (state.hasEnded()) {
      if (wasCutOff() && now - cutOffAt >= MAX_FINALLY) {
        abort();
      }
      return;
    }
    GraceCheck check = new GraceCheck(grace, now, sinceLoad);
    GraceCheck.Result result = check.of(state, steps);
    switch (result.decision()) {
      case WAIT -> {}
      case STUCK -> cutOff(now, () -> recordStuck(check, result.step(), IterationRun::stuck));
      case INTERRUPT -> {
        // Read first: a loop that catches the interrupt asks again.
        OptionalLong lap = state.lapStart();
        if (cutOff(now) && !state.holds() && !isStopped && !workload.schedule().isTrial()) {
          recorder.interrupted(
              Math.max(0, now - lap.orElse(state.start())),
              lap.isPresent(),
              steps.deferred().hasAwaitedAnswer());
        }
      }
    }
  }

  private static StuckException stuck(@Nullable OpenStep step) {
    return step == null || step.report().reply().status().isEmpty()
        ? new StuckException()
        : StuckException.ofUnfinishedResponse();
  }

  @Override
  public void failIfStuck(long now) {
    if (state.hasEnded() || state.holds()) {
      return;
    }
    GraceCheck check = new GraceCheck(Grace.ABORTED, now, 0);
    GraceCheck.Result result = check.of(state, steps);
    if (result.decision() == Grace.Decision.STUCK) {
      cutOff(now, () -> recordStuck(check, result.step(), _ -> StuckException.ofAbortedRun()));
    }
  }

  private void recordStuck(
      GraceCheck check,
      @Nullable OpenStep step,
      Function<@Nullable OpenStep, StuckException> error) {
    StuckException failure = error.apply(step);
    if (step != null) {
      steps.recordStuck(
          check.stuckWith(step, steps),
          each -> each.equals(step) ? failure : error.apply(each),
          check.now());
    }
    record(IterationOutcome.FAILED, failure);
    recorder.stuck();
  }

  private Call record(IterationOutcome outcome, @Nullable Throwable failure) {
    Call call = state.timer().call(outcome, failure, state.start() - delay());
    boolean warm =
        workload.isWarmUp(call.end())
            || (outcome == IterationOutcome.INTERRUPTED
                && workload.schedule().ignoresInterrupted());
    steps.login().cutOff();
    steps.deferred().recordAll();
    recorder.ended(call, warm, delay());
    steps.recordUnnamed(call, warm);
    if (!warm) {
      recorder.keepIfSlow(
          number(), state.user().number(), call, steps.trace().id(), steps.stepRecorder());
    }
    steps.recordError(null, failure, warm);
    // The body may have caught it, and ended otherwise.
    steps.recordError(null, state.departure(), warm);
    return call;
  }

  /** Tells whether it was due in the warm-up. Its outcome belongs to the time in which it ends. */
  boolean isWarmUp() {
    return workload.isWarmUp(due);
  }

  /** Returns by how much the iteration started after it was due. */
  private long delay() {
    return workload.schedule().hasArrivals() ? Math.max(0, state.start() - due) : 0;
  }

  /** Returns what the scenario sees. */
  public Iteration context() {
    return context;
  }

  @Override
  public boolean isPolling() {
    return context.isPolling();
  }

  @Override
  public long due() {
    return due;
  }

  boolean hasUserLeft() {
    return state.departure() != null;
  }

  ThinkTime thinkTime() {
    return thinkTime;
  }

  IterationSteps steps() {
    return steps;
  }

  @Override
  public long number() {
    return state.number();
  }

  @Override
  public boolean holds() {
    return state.holds();
  }

  @Override
  public boolean isOwnThread() {
    return state.isOwnThread();
  }

  @Override
  public boolean wasCutOff() {
    return state.wasCutOff();
  }

  @Override
  public boolean isOutOfTime() {
    return state.isOutOfTime();
  }
}
