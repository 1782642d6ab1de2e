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
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.core.internal.recorder.ScenarioRecorder.Call;
import io.orcastrike.core.internal.recorder.StepRecorder;
import io.orcastrike.core.internal.recorder.StepRecorder.OpenStep;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.spi.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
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
  private final StepRecorder trail;
  private final CountedErrors counted = new CountedErrors();

  /** The deferred requests that no thread waits for. Null until the first, since few have any. */
  private volatile @Nullable Map<OpenStep, Call> deferred;

  /** The latest part that was read of a deferred request, until that request is recorded. */
  private volatile @Nullable Part lastPart;

  private volatile boolean hasAwaitedAnswer;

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

  /** The trace id; empty if the iteration is not traced, and null until a client has asked. */
  private volatile @Nullable String trace;

  /** When a part of a request's response arrived, and when the scenario read it. */
  record Part(OpenStep request, long arrived, long read) {}

  IterationSteps(
      IterationState state,
      WorkloadRun workload,
      ScenarioRecorder recorder,
      IterationListener listener) {
    this.state = state;
    this.workload = workload;
    this.recorder = recorder;
    this.listener = listener;
    this.trail = new StepRecorder(recorder);
  }

  long now() {
    return workload.clock().nanos();
  }

  ScenarioRecorder recorder() {
    return recorder;
  }

  /** Notes that the iteration has opened a socket or stream. */
  void connected() {
    hasConnection = true;
  }

  StepRecorder trail() {
    return trail;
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
    return run(name, begin(name, kind, StepRecorder.Report.NONE), action, null);
  }

  /** Begins a step on the calling thread, which must then {@link #run} it. */
  OpenStep begin(String name, SeriesKey.@Nullable Kind kind, StepRecorder.Report report)
      throws InterruptedException {
    checkName("step", name);
    requireNotKept(name);
    state.beforeStep();
    forgetLatestFailure();
    return trail.begin(name, kind, report, now());
  }

  /** Rejects a step, request or phase that another iteration makes in the name of this one. */
  private void requireNotKept(String name) {
    state.user().requireCurrent(state.number(), name);
    if (state.hasEnded() && !state.isOwnThread() && workload.inFlight().ownsCurrentThread()) {
      throw User.keptIteration(name);
    }
  }

  /** Runs the action of a step that has begun, and records the step unless it is deferred. */
  <T extends @Nullable Object> T run(
      String name,
      OpenStep openStep,
      Callable<T> action,
      @Nullable BiConsumer<OpenStep, Call> deferral)
      throws Exception {
    listener.stepBegan();
    try {
      T result = action.call();
      if (deferral == null || state.hasEnded()) {
        recordStep(name, openStep, null);
      } else {
        defer(name, openStep, deferral);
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
      trail.leave(openStep, call.end());
      return;
    }
    boolean isInTrigger = thrown != null && !state.hasEnded() && failTrigger(openStep, thrown);
    listener.stepEnded(name, call.took(), call.failure(), openStep);
    if (state.hasEnded()) {
      if (state.hasReturned()) {
        workload.unsent().add(name);
      }
      return;
    }
    if (isInTrigger || openStep.failedInTrigger(thrown)) {
      trail.leave(openStep, call.end());
      return;
    }
    record(openStep, call);
    trail.end(openStep, call);
    recordError(openStep.step(), thrown);
  }

  /**
   * Fails the steps that the trigger of a failed wait is still in, and tells whether it did. A
   * request that began in the second half of the wait is not to blame for it.
   */
  private boolean failTrigger(OpenStep wait, Throwable failure) {
    List<OpenStep> open = trail.openInTrigger(wait);
    long now = now();
    if (open.isEmpty() || 2 * (now - open.getFirst().begin()) < now - wait.begin()) {
      return false;
    }
    boolean hasFailed = false;
    for (OpenStep openStep : open) {
      Call call = openStep.call(failure, now);
      StepRecorder.Report report = openStep.report();
      if (recordOnce(openStep, call)) {
        listener.requestRecorded(openStep.step().name(), call.took(), failure, report);
        hasFailed = true;
      }
    }
    return hasFailed;
  }

  private void defer(String name, OpenStep openStep, BiConsumer<OpenStep, Call> deferral) {
    Call run = openStep.call(null, now());
    listener.stepEnded(name, run.took(), run.failure(), openStep);
    trail.leave(openStep, run.end());
    deferred().put(openStep, run);
    deferral.accept(openStep, run);
  }

  private synchronized Map<OpenStep, Call> deferred() {
    Map<OpenStep, Call> known = deferred;
    if (known == null) {
      known = new ConcurrentHashMap<>();
      deferred = known;
    }
    return known;
  }

  /** Marks a deferred request as cut off, and so not counted, if the iteration ends before it. */
  void interruptIfLeft(OpenStep openStep, Call run) {
    deferred().replace(openStep, interrupted(run));
  }

  /** Lets the calling thread wait for a deferred request that it has taken. */
  void resumeDeferred(OpenStep openStep) {
    hasAwaitedAnswer = true;
    trail.reopen(openStep, now());
  }

  /** Tells whether the iteration has waited for the rest of a stream that is an answer. */
  boolean hasAwaitedAnswer() {
    return hasAwaitedAnswer;
  }

  /** Marks a deferred request as incomplete, and ends the calling thread's wait for it, if any. */
  void partRead(OpenStep openStep, Call run, long arrived) {
    long now = now();
    lastPart = new Part(openStep, arrived, now);
    if (openStep.equals(trail.open())) {
      trail.leave(openStep, now);
      deferred().put(openStep, interrupted(run));
    } else {
      interruptIfLeft(openStep, run);
    }
  }

  @Nullable Part lastPart() {
    return lastPart;
  }

  private static Call interrupted(Call run) {
    return new Call(IterationOutcome.INTERRUPTED, null, run.begin(), run.end(), run.took());
  }

  /** Tells the deferred requests when a client began another. */
  void requested(long nanos) {
    Map<OpenStep, Call> waiting = deferred;
    if (waiting != null) {
      waiting.keySet().forEach(openStep -> trail.requestedBeside(openStep, nanos));
    }
  }

  /** Makes the caller the one to record a deferred request, unless another already is. */
  boolean takeDeferred(OpenStep openStep) {
    return deferred().remove(openStep) != null;
  }

  /** Records a deferred request, which the calling thread may have resumed. */
  void endDeferred(OpenStep openStep, Call call) {
    listener.stepExtended(openStep, call.took(), call.failure());
    Part part = lastPart;
    if (part != null && part.request().equals(openStep)) {
      lastPart = null;
    }
    boolean isResumed = openStep.equals(trail.open());
    if (isResumed) {
      trail.leave(openStep, now());
    }
    if (!state.hasEnded() && (isResumed || takeDeferred(openStep))) {
      recordOnce(openStep, call);
    }
  }

  /** Records the requests that are still deferred when the iteration ends. */
  void recordDeferred() {
    Map<OpenStep, Call> left = deferred;
    if (left != null) {
      left.forEach(
          (openStep, run) -> {
            if (takeDeferred(openStep) && run.outcome() != IterationOutcome.INTERRUPTED) {
              recordOnce(openStep, run);
            }
          });
    }
  }

  /** Records a step that the calling thread need not be in, unless another thread has. */
  private boolean recordOnce(OpenStep openStep, Call call) {
    if (!openStep.claim(call.failure() != null)) {
      return false;
    }
    record(openStep, call);
    trail.keep(openStep, call);
    recordError(openStep.step(), call.failure());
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
          state.number(), now(), trail.open() != null, text, state.user().tokens());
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
    if (!trail.hasSteps()) {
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
    Reply reply =
        recorder.recordRequest(step, call, openStep == null ? Reply.NONE : openStep.reply(call));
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

  void recordRequest(String name, Call call, StepRecorder.Report report) {
    checkStep(name, call.took());
    if (!state.hasEnded()) {
      requested(call.begin());
      OpenStep openStep = trail.request(name, call, report, now());
      record(openStep, openStep.call(call));
      recordError(openStep.step(), call.failure());
    } else if (state.hasReturned()) {
      workload.unsent().add(name);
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
      trail.phase(step, call);
      recordError(step, call.failure());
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

  /** Records the step that the iteration is stuck in, if any, and the groups around it. */
  void recordStuck(@Nullable OpenStep step, Throwable failure, long now) {
    for (OpenStep openStep = step; openStep != null; openStep = openStep.group()) {
      if (!openStep.hasEnded()) { // a deferred request can outlast its group
        record(openStep, openStep.call(failure, now));
        recordError(openStep.step(), failure);
      }
    }
  }

  /** Records an error of a step or else of the iteration, unless it has been counted. */
  void recordError(ScenarioRecorder.@Nullable Step step, @Nullable Throwable failure) {
    if (failure != null && step != null) {
      failedAt = OptionalLong.of(now());
    }
    if (failure == null || !counted.isNew(failure)) {
      return;
    }
    hasFailedSincePause = true;
    recorder.error(
        step, failure, trace(), state.number(), state.user().number(), state.user().tokens());
    // A user who leaves after a failed request would repeat its entry.
    boolean isLogged = failure instanceof UserLeftException && hasFailedRequest;
    if (step == null && !isLogged && recorder.logsExchanges()) {
      recorder.logFailure(state.number(), failure, state.user().tokens());
    }
  }

  Optional<String> traceparent() {
    String known = trace;
    String id = known == null ? decideTrace() : known;
    return id.isEmpty() ? Optional.empty() : Optional.of("00-" + id + "-" + randomId() + "-01");
  }

  private synchronized String decideTrace() {
    String id = trace;
    if (id == null) {
      id = recorder.claimTrace(now()) ? randomId() + randomId() : "";
      trace = id;
      if (!id.isEmpty()) {
        listener.happened(new IterationEvent.Trace(id));
      }
    }
    return id;
  }

  /** Returns 16 digits, not all zero. They ignore the seed, or a repeated run would reuse ids. */
  private static String randomId() {
    return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong() | 1);
  }

  /** Returns the trace id, or an empty string if no call has been traced. */
  String trace() {
    return Objects.requireNonNullElse(trace, "");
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
    trail.idle();
    if (!state.isOwnThread()) {
      return now();
    }
    workload.inFlight().pausing().incrementAndGet();
    return state.timer().beginPause();
  }

  void endPause(long begin) {
    long end = now();
    if (state.isOwnThread()) {
      workload.inFlight().pausing().decrementAndGet();
      end = state.timer().endPause();
    }
    trail.paused(end - begin);
    trail.resume(end);
  }
}
