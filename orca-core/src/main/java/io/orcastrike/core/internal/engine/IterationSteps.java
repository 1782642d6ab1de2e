package io.orcastrike.core.internal.engine;

import static io.orcastrike.core.internal.recorder.Arguments.checkName;
import static io.orcastrike.core.internal.recorder.Arguments.checkStep;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.RequestDetails;
import io.orcastrike.api.internal.UserLeftException;
import io.orcastrike.core.internal.metrics.Reply;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.recorder.Arguments;
import io.orcastrike.core.internal.recorder.CountedErrors;
import io.orcastrike.core.internal.recorder.OpenStep;
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.core.internal.recorder.ScenarioRecorder.Call;
import io.orcastrike.core.internal.recorder.StepRecorder;
import io.orcastrike.core.internal.recorder.StepReport;
import io.orcastrike.core.internal.recorder.Trigger;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.spi.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs and records the steps of one iteration, for its scenario and for clients.
 *
 * <p>Follows the threading rules of {@link Iteration}.
 */
final class IterationSteps {
  private final IterationState state;
  private final WorkloadRun workload;
  private final ScenarioRecorder recorder;
  private final IterationListener listener;
  private final StepRecorder stepRecorder;
  private final CountedErrors counted = new CountedErrors();
  private final IterationTrace trace;
  private final DeferredRequests deferred = new DeferredRequests();
  private final AwaitedLogin login = new AwaitedLogin();

  /** When a step last failed. */
  private volatile OptionalLong failedAt = OptionalLong.empty();

  private volatile boolean hasFailedSincePause;

  /** When the last failed request ended. Guarded by this. */
  private OptionalLong lostUntil = OptionalLong.empty();

  private volatile boolean hasMeasuredRequest;
  private volatile boolean hasWarmUpRequest;
  private volatile boolean hasFailedRequest;
  private volatile boolean hasLatestRequestFailed;
  private volatile boolean hasConnection;

  IterationSteps(
      IterationState state,
      WorkloadRun workload,
      ScenarioRecorder recorder,
      IterationListener listener) {
    this.state = state;
    this.workload = workload;
    this.recorder = recorder;
    this.listener = listener;
    this.stepRecorder = new StepRecorder(recorder);
    this.trace = new IterationTrace(recorder, listener);
  }

  long now() {
    return workload.clock().nanos();
  }

  IterationState state() {
    return state;
  }

  IterationListener listener() {
    return listener;
  }

  ScenarioRecorder recorder() {
    return recorder;
  }

  /** Notes that the iteration has opened a socket or stream. */
  void connected() {
    hasConnection = true;
  }

  StepRecorder stepRecorder() {
    return stepRecorder;
  }

  AwaitedLogin login() {
    return login;
  }

  DeferredRequests deferred() {
    return deferred;
  }

  /** Tells whether no pause followed the last error. An exception counts where it is first seen. */
  boolean hasFailedSincePause() {
    return hasFailedSincePause;
  }

  /** Tells whether a request has failed, and no step has begun or succeeded since. */
  boolean hasLatestRequestFailed() {
    return hasLatestRequestFailed;
  }

  OptionalLong failedAt() {
    return failedAt;
  }

  /**
   * Runs a step.
   *
   * @param kind null if it depends on the steps inside it
   */
  <T extends @Nullable Object> T step(
      String name, SeriesKey.@Nullable Kind kind, Callable<T> action) throws Exception {
    return run(name, begin(name, kind, StepReport.NONE), action);
  }

  /** Begins a step on the calling thread, which must then {@link #run} it. */
  OpenStep begin(String name, SeriesKey.@Nullable Kind kind, StepReport report)
      throws InterruptedException {
    checkName("step", name);
    requireNotKept(name);
    state.beforeStep();
    forgetLatestFailure();
    return stepRecorder.begin(name, kind, report, now());
  }

  /** Rejects a step, request or phase that another iteration makes in the name of this one. */
  private void requireNotKept(String name) {
    state.user().requireCurrent(state.number(), name);
    if (state.hasEnded()
        && !state.isOwnThreadOrCall()
        && (ParallelCall.current() != null || workload.inFlight().ownsCurrentThread())) {
      throw User.keptIteration(name);
    }
  }

  /**
   * Runs the action of a step that has begun, and records the step unless its client defers that.
   */
  <T extends @Nullable Object> T run(String name, OpenStep openStep, Callable<T> action)
      throws Exception {
    listener.stepBegan();
    try {
      T result = action.call();
      if (state.hasEnded() || !openStep.report().hold()) {
        recordStep(name, openStep, null);
      }
      return result;
    } catch (Throwable e) {
      state.threw();
      recordStep(name, openStep, e);
      throw e;
    }
  }

  private void recordStep(String name, OpenStep openStep, @Nullable Throwable thrown) {
    Call call = openStep.call(thrown, now());
    if (!openStep.claim(thrown != null)) {
      stepRecorder.leave(openStep, call.end());
      return;
    }
    boolean counts = thrown == null || !blamesTrigger(openStep, thrown);
    listener.stepEnded(name, call.took(), call.failure(), openStep);
    if (state.hasEnded()) {
      noteTooLate(name); // the step stays open for the thread that has cut the iteration off
    } else if (counts) {
      record(openStep, call);
      stepRecorder.end(openStep, call);
      recordError(openStep.step(), thrown, recorder.isWarmUp(call));
    } else {
      stepRecorder.leave(openStep, call.end());
    }
  }

  private void noteTooLate(String name) {
    if (state.hasReturned()) {
      workload.unsent().add(name);
    }
  }

  private boolean blamesTrigger(OpenStep failed, Throwable failure) {
    Trigger trigger = failed.trigger();
    long now = now();
    return trigger != null
        && !state.hasEnded()
        && trigger.takesBlame(
            now,
            inner -> {
              Call call = inner.call(failure, now);
              StepReport report = inner.report();
              boolean isRecorded = recordOnce(inner, call);
              if (isRecorded) {
                listener.requestRecorded(inner.step().name(), call.took(), failure, report);
              }
              return isRecorded;
            });
  }

  /** Records a step that the calling thread need not be in, unless another thread has. */
  boolean recordOnce(OpenStep openStep, Call call) {
    if (!openStep.claim(call.failure() != null)) {
      return false;
    }
    record(openStep, call);
    stepRecorder.keep(openStep, call);
    recordError(openStep.step(), call.failure(), recorder.isWarmUp(call));
    return true;
  }

  /** Records a call of a request or a group. */
  private void record(OpenStep openStep, Call call) {
    if (openStep.isGroup()) {
      recorder.recordGroup(openStep.step(), call);
      if (call.outcome() == IterationOutcome.FAILED && openStep.innerFailure() == null) {
        recordUntimed(openStep, call, recorder.isWarmUp(atEnd(call)));
      }
    } else {
      recordRequest(openStep, call);
    }
    if (recorder.logsExchanges()) {
      recorder.logEnd(state.number(), openStep, call, state.user().tokens());
    }
  }

  void logExchange(Supplier<String> text) {
    if (recorder.logsExchanges()) {
      recorder.logExchange(
          state.number(), now(), stepRecorder.open() != null, text, state.user().tokens());
    }
  }

  /**
   * Records the request that an iteration stands for, if any: it has no requests, it only held a
   * connection from the warm-up, or it failed without a failed request.
   */
  void recordUnnamed(Call iteration, boolean warm) {
    if (iteration.outcome() == IterationOutcome.INTERRUPTED) {
      return;
    }
    if (!stepRecorder.hasSteps()) {
      recordRequest(null, iteration);
    }
    if ((!warm && !hasMeasuredRequest && (hasConnection || !hasWarmUpRequest))
        || (iteration.outcome() == IterationOutcome.FAILED && !hasFailedRequest)) {
      recordUntimed(null, iteration, warm);
    }
  }

  /** Records the request of a step, or else that of an iteration without steps. */
  private void recordRequest(@Nullable OpenStep openStep, Call call) {
    ScenarioRecorder.Step step = openStep == null ? null : openStep.step();
    OpenStep group = openStep == null ? null : openStep.group();
    Reply reported = openStep == null ? Reply.NONE : openStep.reply(call);
    Reply reply = recorder.recordRequest(step, call, reported);
    boolean warm = recorder.isWarmUp(call);
    count(group, call, warm);
    if (call.outcome() == IterationOutcome.FAILED && !workload.schedule().hasArrivals()) {
      lose(call);
    }
    RequestLog log = workload.requestLog();
    if (log != null) {
      String label = step == null ? RequestLog.WITHOUT_STEPS : step.name();
      RequestDetails details = openStep == null ? null : openStep.report().details();
      log.add(
          workload.schedule().workload().name(),
          workload.inFlight(),
          new RequestLog.Row(state, label, group, call, warm, reply, details));
    }
  }

  private void recordUntimed(@Nullable OpenStep group, Call call, boolean warm) {
    Reply reply = recorder.recordUntimed(call, warm);
    count(group, call, warm);
    RequestLog log = workload.requestLog();
    if (log != null) {
      log.add(
          workload.schedule().workload().name(),
          workload.inFlight(),
          new RequestLog.Row(state, RequestLog.UNTIMED, group, atEnd(call), warm, reply, null));
    }
  }

  /** A request without a time happens when its iteration or group ends. */
  private static Call atEnd(Call call) {
    return new Call(call.failure(), call.end(), call.end(), 0);
  }

  /**
   * Counts the time of a user's failed request, but only what follows the end of the previous one.
   * So requests that overlap never count twice.
   */
  private synchronized void lose(Call call) {
    long begin = call.end() - call.took();
    long from = lostUntil.isPresent() ? Math.max(begin, lostUntil.getAsLong()) : begin;
    workload.lostToFailure(from, call.end());
    lostUntil = OptionalLong.of(Math.max(from, call.end()));
  }

  /** Notes that the iteration has had a request, which the groups around it fail with. */
  private void count(@Nullable OpenStep group, Call call, boolean warm) {
    if (warm) {
      hasWarmUpRequest = true;
    } else if (!hasMeasuredRequest) { // reading is cheaper than writing
      hasMeasuredRequest = true;
    }
    Throwable failure = call.failure();
    if (failure != null && call.outcome() == IterationOutcome.FAILED) {
      hasFailedRequest = true;
      hasLatestRequestFailed = true;
      if (group != null) {
        group.failedInside(failure);
      }
    } else {
      forgetLatestFailure();
    }
  }

  private void forgetLatestFailure() {
    if (hasLatestRequestFailed) { // reading is cheaper than writing
      hasLatestRequestFailed = false;
    }
  }

  void recordRequest(String name, Call call, StepReport report) {
    checkStep(name, call.took());
    if (!state.hasEnded()) {
      deferred.requested(call.begin());
      OpenStep openStep = stepRecorder.request(name, call, report, now());
      record(openStep, openStep.call(call));
      recordError(openStep.step(), call.failure(), recorder.isWarmUp(call));
    } else {
      noteTooLate(name);
    }
    requireNotKept(name); // after the warning, since a callback may swallow the exception
    listener.requestRecorded(name, call.took(), call.failure(), report);
  }

  void recordPhase(String request, String phase, Call call) {
    Arguments.checkPhase(request, phase, call.took());
    requireNotKept(request);
    if (!state.hasEnded()) {
      ScenarioRecorder.Step step = recorder.phase(request, phase);
      recorder.recordPhase(step, call);
      stepRecorder.phase(step, call);
      recordError(step, call.failure(), recorder.isWarmUp(call));
    }
    listener.phaseRecorded(request, phase, call.took(), call.failure());
  }

  /** Returns a call that a client has timed by the system's clock. */
  Call between(long beginNanos, long endNanos, @Nullable Throwable failure) {
    return endedAgo(Clock.system().nanos() - endNanos, endNanos - beginNanos, failure);
  }

  Call endedAgo(long ago, long took, @Nullable Throwable failure) {
    long end = now() - Math.max(0, ago);
    // What seems older than its iteration must not fall into the warm-up.
    return new Call(failure, Math.max(state.start(), end - took), end, took);
  }

  /** Records the steps that the iteration is stuck in, and then each group around them, once. */
  void recordStuck(List<OpenStep> stuck, Function<OpenStep, Throwable> error, long now) {
    SequencedMap<OpenStep, Throwable> failures = new LinkedHashMap<>();
    for (OpenStep innermost : stuck) {
      Throwable failure = error.apply(innermost);
      for (OpenStep each = innermost; each != null; each = each.group()) {
        failures.putLast(each, failure);
      }
    }
    failures.forEach(
        (openStep, failure) -> {
          if (!openStep.hasEnded()) { // a deferred request can outlast its group
            Call call = openStep.call(failure, now);
            record(openStep, call);
            recordError(openStep.step(), failure, recorder.isWarmUp(call));
          }
        });
  }

  /** Records an error of a step or else of the iteration, unless it has been counted. */
  void recordError(
      ScenarioRecorder.@Nullable Step step, @Nullable Throwable failure, boolean isWarmUp) {
    if (failure != null && step != null) {
      failedAt = OptionalLong.of(now());
    }
    if (failure == null || !counted.isNew(failure)) {
      return;
    }
    hasFailedSincePause = true;
    recorder.error(
        step,
        failure,
        isWarmUp,
        trace.id(),
        state.number(),
        state.user().number(),
        state.user().tokens(),
        this::now);
    // A user who leaves after a failed request would repeat its entry.
    boolean isLogged = failure instanceof UserLeftException && hasFailedRequest;
    if (step == null && !isLogged && recorder.logsExchanges()) {
      recorder.logFailure(state.number(), failure, state.user().tokens());
    }
  }

  IterationTrace trace() {
    return trace;
  }

  boolean hasRequestLog() {
    return workload.requestLog() != null;
  }

  /** Pauses for a time in nanoseconds. */
  void pause(long length) throws InterruptedException {
    hasFailedSincePause = false;
    long begin = beginPause();
    try {
      workload.pause(begin, length);
    } catch (InterruptedException e) {
      state.threw();
      throw e;
    } finally {
      endPause(begin);
    }
  }

  /** A pause is left out of the calling thread's steps, and of the iteration if it is its own. */
  long beginPause() {
    OpenStep open = stepRecorder.open();
    if (open != null) {
      open.idle();
    }
    if (!state.isOwnThread()) {
      ParallelCall.idle();
      return now();
    }
    workload.inFlight().beginPause();
    return state.timer().beginPause();
  }

  void endPause(long begin) {
    long end = now();
    if (state.isOwnThread()) {
      workload.inFlight().endPause();
      end = state.timer().endPause();
    } else {
      ParallelCall.resume(end);
    }
    paused(end - begin);
    OpenStep open = stepRecorder.open();
    if (open != null) {
      open.resume(end);
    }
  }

  /** Takes a time that the calling thread has spent waiting as a pause. */
  void leaveOut(long nanos) {
    if (state.isOwnThread()) {
      state.timer().add(nanos);
    }
    paused(nanos);
  }

  private void paused(long nanos) {
    if (state.isOwnThread()) {
      deferred.paused(nanos);
    } else {
      ParallelCall.paused(nanos);
    }
    stepRecorder.paused(nanos);
  }
}
