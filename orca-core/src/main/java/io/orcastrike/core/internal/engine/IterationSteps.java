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
  private volatile @Nullable Map<StepRecorder.Mark, Call> deferred;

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
  private volatile boolean hasConnection;

  /** The trace id; empty if the iteration is not traced, and null until a client has asked. */
  private volatile @Nullable String trace;

  /** When a part of a request's response arrived, and when the scenario read it. */
  record Part(StepRecorder.Mark request, long arrived, long read) {}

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
  StepRecorder.Mark begin(String name, SeriesKey.@Nullable Kind kind, StepRecorder.Report report)
      throws InterruptedException {
    checkName("step", name);
    requireNotKept(name);
    state.beforeStep();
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
      StepRecorder.Mark mark,
      Callable<T> action,
      @Nullable BiConsumer<StepRecorder.Mark, Call> deferral)
      throws Exception {
    listener.stepBegan();
    try {
      T result = action.call();
      if (deferral == null || state.hasEnded()) {
        recordStep(name, mark, null);
      } else {
        defer(name, mark, deferral);
      }
      return result;
    } catch (Throwable e) {
      state.threw();
      recordStep(name, mark, e);
      throw e;
    }
  }

  private void recordStep(String name, StepRecorder.Mark mark, @Nullable Throwable thrown) {
    Call call = mark.call(thrown, now());
    if (!mark.claim(thrown != null)) {
      trail.leave(mark, call.end());
      return;
    }
    boolean isInTrigger = thrown != null && !state.hasEnded() && failTrigger(mark, thrown);
    listener.stepEnded(name, call.took(), call.failure(), mark);
    if (state.hasEnded()) {
      if (state.hasReturned()) {
        workload.unsent().add(name);
      }
      return;
    }
    if (isInTrigger || mark.failedInTrigger(thrown)) {
      trail.leave(mark, call.end());
      return;
    }
    record(mark, call);
    trail.end(mark, call);
    recordError(mark.step(), thrown);
  }

  /**
   * Fails the steps that the trigger of a failed wait is still in, and tells whether it did. A
   * request that began in the second half of the wait is not to blame for it.
   */
  private boolean failTrigger(StepRecorder.Mark wait, Throwable failure) {
    List<StepRecorder.Mark> open = trail.openInTrigger(wait);
    long now = now();
    if (open.isEmpty() || 2 * (now - open.getFirst().begin()) < now - wait.begin()) {
      return false;
    }
    boolean hasFailed = false;
    for (StepRecorder.Mark mark : open) {
      Call call = mark.call(failure, now);
      StepRecorder.Report report = mark.report();
      if (recordOnce(mark, call)) {
        listener.requestRecorded(mark.step().name(), call.took(), failure, report);
        hasFailed = true;
      }
    }
    return hasFailed;
  }

  private void defer(
      String name, StepRecorder.Mark mark, BiConsumer<StepRecorder.Mark, Call> deferral) {
    Call run = mark.call(null, now());
    listener.stepEnded(name, run.took(), run.failure(), mark);
    trail.leave(mark, run.end());
    deferred().put(mark, run);
    deferral.accept(mark, run);
  }

  private synchronized Map<StepRecorder.Mark, Call> deferred() {
    Map<StepRecorder.Mark, Call> known = deferred;
    if (known == null) {
      known = new ConcurrentHashMap<>();
      deferred = known;
    }
    return known;
  }

  /** Marks a deferred request as cut off, and so not counted, if the iteration ends before it. */
  void interruptIfLeft(StepRecorder.Mark mark, Call run) {
    deferred().replace(mark, interrupted(run));
  }

  /** Lets the calling thread wait for a deferred request that it has taken. */
  void resumeDeferred(StepRecorder.Mark mark) {
    hasAwaitedAnswer = true;
    trail.reopen(mark, now());
  }

  /** Tells whether the iteration has waited for the rest of a stream that is an answer. */
  boolean hasAwaitedAnswer() {
    return hasAwaitedAnswer;
  }

  /** Marks a deferred request as incomplete, and ends the calling thread's wait for it, if any. */
  void partRead(StepRecorder.Mark mark, Call run, long arrived) {
    long now = now();
    lastPart = new Part(mark, arrived, now);
    if (mark.equals(trail.open())) {
      trail.leave(mark, now);
      deferred().put(mark, interrupted(run));
    } else {
      interruptIfLeft(mark, run);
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
    Map<StepRecorder.Mark, Call> waiting = deferred;
    if (waiting != null) {
      waiting.keySet().forEach(mark -> trail.requestedBeside(mark, nanos));
    }
  }

  /** Makes the caller the one to record a deferred request, unless another already is. */
  boolean takeDeferred(StepRecorder.Mark mark) {
    return deferred().remove(mark) != null;
  }

  /** Records a deferred request, which the calling thread may have resumed. */
  void endDeferred(StepRecorder.Mark mark, Call call) {
    listener.stepExtended(mark, call.took(), call.failure());
    Part part = lastPart;
    if (part != null && part.request().equals(mark)) {
      lastPart = null;
    }
    boolean isResumed = mark.equals(trail.open());
    if (isResumed) {
      trail.leave(mark, now());
    }
    if (!state.hasEnded() && (isResumed || takeDeferred(mark))) {
      recordOnce(mark, call);
    }
  }

  /** Records the requests that are still deferred when the iteration ends. */
  void recordDeferred() {
    Map<StepRecorder.Mark, Call> left = deferred;
    if (left != null) {
      left.forEach(
          (mark, run) -> {
            if (takeDeferred(mark) && run.outcome() != IterationOutcome.INTERRUPTED) {
              recordOnce(mark, run);
            }
          });
    }
  }

  /** Records a step that the calling thread need not be in, unless another thread has. */
  private boolean recordOnce(StepRecorder.Mark mark, Call call) {
    if (!mark.claim(call.failure() != null)) {
      return false;
    }
    record(mark, call);
    trail.keep(mark, call);
    recordError(mark.step(), call.failure());
    return true;
  }

  /** Records a call of a request or a group. */
  private void record(StepRecorder.Mark mark, Call call) {
    if (mark.isGroup()) {
      recorder.recordGroup(mark.step(), call);
      if (call.outcome() == IterationOutcome.FAILED && mark.innerFailure() == null) {
        recordUntimed(mark, call, recorder.isWarmUp(atEnd(call)));
      }
    } else {
      recordRequest(mark, call);
    }
    if (recorder.logsExchanges()) {
      recorder.logEnd(state.number(), mark, call, state.user().tokens());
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
  private void recordRequest(StepRecorder.@Nullable Mark mark, Call call) {
    ScenarioRecorder.Step step = mark == null ? null : mark.step();
    StepRecorder.Mark group = mark == null ? null : mark.group();
    Reply reply = recorder.recordRequest(step, call, mark == null ? Reply.NONE : mark.reply(call));
    boolean warm = recorder.isWarmUp(call);
    count(group, call, warm);
    if (call.outcome() == IterationOutcome.FAILED && !workload.schedule().hasArrivals()) {
      lose(call);
    }
    RequestLog log = workload.requestLog();
    if (log != null) {
      String label = step == null ? RequestLog.WITHOUT_STEPS : step.name();
      RequestDetails details = mark == null ? null : mark.report().details();
      log.add(
          workload.schedule().workload().name(),
          workload.inFlight(),
          new RequestLog.Row(state, label, group, call, warm, reply, details));
    }
  }

  private void recordUntimed(StepRecorder.@Nullable Mark group, Call call, boolean warm) {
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
  private void count(StepRecorder.@Nullable Mark group, Call call, boolean warm) {
    if (warm) {
      hasWarmUpRequest = true;
    } else if (!hasMeasuredRequest) { // reading is cheaper than writing
      hasMeasuredRequest = true;
    }
    Throwable failure = call.failure();
    if (failure != null && call.outcome() == IterationOutcome.FAILED) {
      hasFailedRequest = true;
      if (group != null) {
        group.failedInside(failure);
      }
    }
  }

  void recordRequest(String name, Call call, StepRecorder.Report report) {
    checkStep(name, call.took());
    if (!state.hasEnded()) {
      requested(call.begin());
      StepRecorder.Mark mark = trail.request(name, call, report, now());
      record(mark, mark.call(call));
      recordError(mark.step(), call.failure());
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
  void recordStuck(StepRecorder.@Nullable Mark step, Throwable failure, long now) {
    for (StepRecorder.Mark mark = step; mark != null; mark = mark.group()) {
      if (!mark.hasEnded()) { // a deferred request can outlast its group
        record(mark, mark.call(failure, now));
        recordError(mark.step(), failure);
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
    if (!workload.schedule().hasArrivals()) {
      workload.counts().error(state.user().number());
    }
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
