package io.orcastrike.core.internal.engine;

import static io.orcastrike.core.internal.recorder.Arguments.checkName;
import static io.orcastrike.core.internal.recorder.Arguments.checkStep;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.BuiltCall;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ConnectionRecorder;
import io.orcastrike.api.client.RequestDetails;
import io.orcastrike.core.internal.metrics.Reply;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.recorder.Arguments;
import io.orcastrike.core.internal.recorder.CountedErrors;
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.core.internal.recorder.ScenarioRecorder.Call;
import io.orcastrike.core.internal.recorder.StepRecorder;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs and records the steps of one iteration, for its scenario and for clients.
 *
 * <p>Follows the threading rules of {@link ClientIteration}.
 */
final class IterationSteps implements ClientIteration {
  private final IterationRun run;
  private final WorkloadRun workload;
  private final ScenarioRecorder recorder;
  private final IterationListener listener;
  private final StepRecorder trail;
  private final CountedErrors counted = new CountedErrors();
  private final EndActions endActions = new EndActions();
  private final BuiltCalls calls = new BuiltCalls();

  /** When a step last failed. */
  private volatile OptionalLong failedAt = OptionalLong.empty();

  private volatile boolean hasFailedSincePause;

  /** When the last failed request ended. Guarded by this. */
  private OptionalLong lostUntil = OptionalLong.empty();

  private volatile boolean hasMeasuredRequest;
  private volatile boolean hasWarmUpRequest;
  private volatile boolean hasFailedRequest;
  private volatile boolean hasConnection;

  /** Null until the first write, so that other iterations do not pay for it. */
  private volatile @Nullable IterationWrites writes;

  /** The trace id; empty if the iteration is not traced, and null until a client has asked. */
  private volatile @Nullable String trace;

  IterationSteps(
      IterationRun run,
      WorkloadRun workload,
      ScenarioRecorder recorder,
      IterationListener listener) {
    this.run = run;
    this.workload = workload;
    this.recorder = recorder;
    this.listener = listener;
    this.trail = new StepRecorder(recorder);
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

  @Override
  public <T extends @Nullable Object> T request(String name, Callable<T> action) throws Exception {
    return step(name, SeriesKey.Kind.REQUEST, action);
  }

  /**
   * Runs a step.
   *
   * @param kind null if it depends on the steps inside it
   */
  <T extends @Nullable Object> T step(
      String name, SeriesKey.@Nullable Kind kind, Callable<T> action) throws Exception {
    checkName("step", name);
    run.user().requireCurrent(run, name);
    if (run.hasEnded() && !run.isOwnThread() && workload.inFlight().ownsCurrentThread()) {
      throw User.keptIteration(name);
    }

    run.beforeStep();
    long begin = workload.clock().nanos();
    StepRecorder.Mark mark = trail.begin(name, kind, begin);
    listener.stepBegan();
    try {
      T result = action.call();
      recordStep(name, mark, null);
      return result;
    } catch (Throwable e) {
      run.threw();
      recordStep(name, mark, e);
      throw e;
    }
  }

  private void recordStep(String name, StepRecorder.Mark mark, @Nullable Throwable thrown) {
    Call call = mark.call(thrown, workload.clock().nanos());
    listener.stepEnded(name, call.took(), call.failure());
    if (run.hasEnded()) {
      if (run.hasReturned()) {
        workload.unsent().add(name);
      }
      return;
    }
    record(mark, call);
    trail.end(mark, call);
    recordError(mark.step(), thrown);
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
    Reply reply = recorder.recordRequest(step, call, mark == null ? Reply.NONE : mark.reply());
    boolean warm = recorder.isWarmUp(call);
    count(group, call, warm);
    if (call.outcome() == IterationOutcome.FAILED && !workload.schedule().hasArrivals()) {
      lose(call);
    }
    RequestLog log = workload.requestLog();
    if (log != null) {
      String label = step == null ? RequestLog.WITHOUT_STEPS : step.name();
      RequestDetails details = mark == null ? null : mark.details();
      log.add(new RequestLog.Row(run, label, group, call, warm, reply, details));
    }
  }

  private void recordUntimed(StepRecorder.@Nullable Mark group, Call call, boolean warm) {
    Reply reply = recorder.recordUntimed(call, warm);
    count(group, call, warm);
    RequestLog log = workload.requestLog();
    if (log != null) {
      log.add(new RequestLog.Row(run, RequestLog.UNTIMED, group, atEnd(call), warm, reply, null));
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

  @Override
  public Runnable suspendRequest() {
    return trail.suspend(workload.clock()::nanos);
  }

  @Override
  public void recordRequest(
      String name,
      long beginNanos,
      long endNanos,
      @Nullable Throwable failure,
      String status,
      long sentBytes,
      long receivedBytes) {
    run.user().requireCurrent(run, name);
    recordRequest(
        name,
        endedAgo(Clock.system().nanos() - endNanos, endNanos - beginNanos, failure),
        new Reply(status, sentBytes, receivedBytes, false));
  }

  void recordRequest(String name, Call call, Reply reply) {
    checkStep(name, call.took());
    if (!run.hasEnded()) {
      StepRecorder.Mark mark = trail.request(name, call, reply, workload.clock().nanos());
      record(mark, mark.call(call));
      recordError(mark.step(), call.failure());
    }
    listener.requestRecorded(name, call.took(), call.failure());
  }

  @Override
  public void recordPhase(
      String request, String phase, long beginNanos, long endNanos, @Nullable Throwable failure) {
    run.user().requireCurrent(run, request);
    recordPhase(
        request,
        phase,
        endedAgo(Clock.system().nanos() - endNanos, endNanos - beginNanos, failure));
  }

  void recordPhase(String request, String phase, Call call) {
    Arguments.checkPhase(request, phase, call.took());
    if (!run.hasEnded()) {
      ScenarioRecorder.Step step = recorder.phase(request, phase);
      recorder.recordPhase(step, call);
      trail.phase(step, call);
      recordError(step, call.failure());
    }
    listener.phaseRecorded(request, phase, call.took(), call.failure());
  }

  Call endedAgo(long ago, long took, @Nullable Throwable failure) {
    long end = workload.clock().nanos() - Math.max(0, ago);
    // What seems older than its iteration must not fall into the warm-up.
    return new Call(failure, Math.max(run.start(), end - took), end, took);
  }

  /** Records the step that the iteration is stuck in, if any, and the groups around it. */
  void recordStuck(StepRecorder.@Nullable Mark step, Throwable failure, long now) {
    for (StepRecorder.Mark mark = step; mark != null; mark = mark.group()) {
      record(mark, mark.call(failure, now));
      recordError(mark.step(), failure);
    }
  }

  /** Records an error of a step or else of the iteration, unless it has been counted. */
  void recordError(ScenarioRecorder.@Nullable Step step, @Nullable Throwable failure) {
    if (failure != null && step != null) {
      failedAt = OptionalLong.of(workload.clock().nanos());
    }
    if (failure == null || !counted.isNew(failure)) {
      return;
    }
    hasFailedSincePause = true;
    if (!workload.schedule().hasArrivals()) {
      workload.counts().error(run.user().number());
    }
    recorder.error(step, failure, trace(), run.number(), run.user().number());
  }

  @Override
  public String workload() {
    return workload.schedule().workload().name();
  }

  @Override
  public void stepTimeout(Duration timeout) {
    trail.timeout(TimeUnit.NANOSECONDS.convert(timeout));
  }

  @Override
  public void stepEnded(Duration ago) {
    trail.arrived(workload.clock().nanos() - ago.toNanos());
  }

  @Override
  public Duration stepDelay() {
    return Duration.ofNanos(trail.delay());
  }

  @Override
  public void responded(String status, long sentBytes, long receivedBytes) {
    trail.responded(new Reply(status, sentBytes, receivedBytes, false));
  }

  @Override
  public Optional<String> traceparent() {
    String known = trace;
    String id = known == null ? decideTrace() : known;
    return id.isEmpty() ? Optional.empty() : Optional.of("00-" + id + "-" + randomId() + "-01");
  }

  private synchronized String decideTrace() {
    String id = trace;
    if (id == null) {
      id = recorder.claimTrace(workload.clock().nanos()) ? randomId() + randomId() : "";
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

  @Override
  public void exchange(Supplier<String> text) {
    recorder.exchange(run.number(), text);
    listener.happened(new IterationEvent.Exchange(text));
  }

  @Override
  public void describe(Supplier<RequestDetails> details) {
    if (workload.requestLog() != null) {
      trail.describe(details);
    }
  }

  @Override
  public void note(Supplier<String> text) {
    listener.noted(text);
  }

  @Override
  public void check(String name, boolean passed, Supplier<String> note) {
    checkName("check", name);
    if (!run.hasEnded()) {
      recorder.check(name, passed, workload.isWarmingUp());
    }
    listener.checked(name, passed, note);
  }

  @Override
  public BuiltCall built(String step) {
    return calls.add(step);
  }

  @Override
  public void onEnd(Iteration.Action action) {
    endActions.add(action);
  }

  @Override
  public void sent(boolean isSafe, int times, Predicate<String> mayContain) {
    IterationWrites begun = writes;
    if (begun != null) {
      begun.resends().sent(isSafe, times, mayContain);
    }
  }

  @Override
  public boolean mayContinueAfter(Throwable failure) {
    IterationWrites begun = writes;
    boolean isWriting = begun != null && begun.resends().isWriting();
    return !run.hasEnded() && !isWriting && Shortage.of(failure).isEmpty();
  }

  synchronized IterationWrites writes() {
    IterationWrites begun = writes;
    if (begun == null) {
      begun = new IterationWrites(workload, run::hasEnded, listener);
      writes = begun;
    }
    return begun;
  }

  @Override
  public <T> T pauseUntil(Future<T> work) throws InterruptedException, ExecutionException {
    long begin = beginPause();
    try {
      return work.get();
    } catch (InterruptedException e) {
      run.threw();
      throw e;
    } finally {
      endPause(begin);
    }
  }

  /** Pauses for a time in nanoseconds. */
  void pause(long length) throws InterruptedException {
    hasFailedSincePause = false;
    long begin = beginPause();
    try {
      workload.pause(begin, length);
    } catch (InterruptedException e) {
      run.threw();
      throw e;
    } finally {
      endPause(begin);
    }
  }

  /** A pause is left out of the calling thread's steps, and of the iteration if it is its own. */
  private long beginPause() {
    trail.idle();
    if (!run.isOwnThread()) {
      return workload.clock().nanos();
    }
    workload.inFlight().pausing().incrementAndGet();
    return run.timer().beginPause();
  }

  private void endPause(long begin) {
    long end = workload.clock().nanos();
    if (run.isOwnThread()) {
      workload.inFlight().pausing().decrementAndGet();
      end = run.timer().endPause();
    }
    trail.paused(end - begin);
    trail.resume(end);
  }

  @Override
  public ConnectionRecorder opened(String protocol) {
    hasConnection = true;
    return new OpenConnection(workload, protocol, run.number(), listener);
  }

  @Override
  public CompletionStage<?> loadEnd() {
    return run.hold();
  }

  /** Runs the end actions, and returns the scenario's failure or else the first of theirs. */
  @Nullable Throwable runEndActions(@Nullable Throwable failure) {
    return endActions.run(failure);
  }

  /** Records the calls that were never sent, and returns a failure if no other was sent. */
  @Nullable Throwable recordUnsentCalls() {
    return calls.end(workload.unsent());
  }
}
