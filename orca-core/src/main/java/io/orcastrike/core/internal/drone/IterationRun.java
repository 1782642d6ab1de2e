package io.orcastrike.core.internal.drone;

import static io.orcastrike.core.internal.metrics.Shortage.outcomeOf;
import static io.orcastrike.core.internal.recorder.Arguments.checkName;
import static io.orcastrike.core.internal.recorder.Arguments.checkStep;
import static io.orcastrike.core.internal.recorder.Arguments.checkValue;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.client.BuiltCall;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ConnectionRecorder;
import io.orcastrike.core.internal.drone.IterationTimer.Times;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.recorder.CountedErrors;
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.core.internal.recorder.StepRecorder;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One iteration. Runs the scenario's body and records the outcome exactly once, whether the body
 * finishes or is cut off. Outside of a load, a listener is told what happens.
 *
 * <p>Used as {@link Iteration} says, and by the thread that cuts it.
 */
public final class IterationRun implements Iteration, ClientIteration {
  private final WorkloadRun workload;
  private final long number;
  private final User user;
  private final long due;
  private final Scenario scenario;
  private final ScenarioRecorder recorder;
  private final @Nullable IterationListener listener;
  private final StepRecorder trail = new StepRecorder();
  private final CountedErrors counted = new CountedErrors();
  private final EndActions endActions = new EndActions();
  private final BuiltCalls calls = new BuiltCalls();
  private final AtomicBoolean ended = new AtomicBoolean();
  private final IterationTimer timer;
  private final IterationInputs inputs;
  private volatile @Nullable Thread thread;
  private volatile long start;

  /** Whether the body has returned, rather than thrown or been cut. */
  private volatile boolean returned;

  /** Whether a client has asked for the end of the load. */
  private volatile boolean holds;

  /** The poll that the iteration's own thread is in. */
  private volatile @Nullable Polling polling;

  /** Null until the first write, so that other iterations do not pay for it. */
  private volatile @Nullable IterationWrites writes;

  IterationRun(WorkloadRun workload, long number, User user, long due) {
    this(workload, number, user, due, null);
  }

  public IterationRun(
      WorkloadRun workload,
      long number,
      User user,
      long due,
      @Nullable IterationListener listener) {
    int place = workload.schedule().scenarioOf(number);
    this.workload = workload;
    this.number = number;
    this.user = user;
    this.due = due;
    this.start = due;
    this.scenario = workload.schedule().scenario(place);
    this.recorder = workload.recorder(place);
    this.timer = new IterationTimer(workload.clock());
    this.inputs = new IterationInputs(workload.schedule(), number, user.number());
    this.listener = listener;
  }

  /**
   * Runs the body on the calling thread, unless the iteration was cut before.
   *
   * @param now the time
   * @param slotFree the earliest time it could have started if the drone had no lag
   * @return what the body or one of its end actions threw, which has been recorded
   */
  public @Nullable Throwable run(long now, long slotFree) {
    thread = Thread.currentThread();
    trail.own();
    start = now;
    workload.lag(this, now, slotFree);
    try {
      return ended.get() ? null : runBody();
    } finally {
      workload.ended(this);
    }
  }

  private @Nullable Throwable runBody() {
    Throwable failure = null;
    try {
      scenario.body().run(this);
    } catch (Throwable e) {
      // Anything test code throws is the iteration's result.
      failure = e;
    }
    failure = endActions.run(failure);
    if (ended.compareAndSet(false, true)) {
      returned = failure == null;
      failure = returned ? calls.end(workload.unsent()) : failure;
      Shortage.of(failure).ifPresent(workload::recordShortage);
      record(outcomeOf(failure), failure);
    }
    return failure;
  }

  /** Runs the end actions of an iteration that was not {@link #run}, and returns their failure. */
  public @Nullable Throwable runEndActions() {
    return endActions.run(null);
  }

  /** Records a running iteration as interrupted, and interrupts it. */
  void abort() {
    if (ended.compareAndSet(false, true)) {
      record(IterationOutcome.INTERRUPTED, null);
    }
    interrupt();
  }

  /**
   * Records a running iteration as unfinished, and interrupts it.
   *
   * @param graceStart when the grace period began that is now over
   */
  void cutOff(long graceStart) {
    if (ended.compareAndSet(false, true)) {
      Times times = times();
      Optional<StepRecorder.Mark> stuck =
          trail.current().filter(step -> step.begin() <= graceStart && !isWaiting());
      recorder.unfinished(
          number,
          user.number(),
          isWarmUp(),
          times.response(),
          times.service(),
          times.paused(),
          times.service() + timer.pausedNanos(),
          stuck.map(StepRecorder.Mark::name).orElse(""),
          stuck.map(step -> Math.min(times.end() - step.begin(), times.service())).orElse(0L));
      recordIfSlow(
          stuck.isPresent() ? IterationOutcome.FAILED : IterationOutcome.INTERRUPTED, times);
    }
    interrupt();
  }

  /** Tells whether the iteration waits by its own choice, and not for a response. */
  private boolean isWaiting() {
    Polling poll = polling;
    return timer.isPausing() || (poll != null && poll.isWaiting());
  }

  boolean holds() {
    return holds;
  }

  boolean isPolling() {
    return polling != null;
  }

  boolean isOwnThread() {
    return Thread.currentThread().equals(thread);
  }

  private void interrupt() {
    Thread running = thread;
    if (running != null) {
      running.interrupt();
    }
  }

  User owner() {
    return user;
  }

  long due() {
    return due;
  }

  /** One that holds a connection spans the load, so it leaves the warm-up when the load does. */
  boolean isWarmUp() {
    return workload.isWarmUp(holds ? workload.clock().nanos() : due);
  }

  private Times times() {
    return timer.times(workload.schedule().hasDueTimes() ? due : start, start);
  }

  private void record(IterationOutcome outcome, @Nullable Throwable failure) {
    Times times = times();
    recorder.ended(
        outcome, isWarmUp(), times.end(), times.response(), times.service(), times.paused());
    recordIfSlow(outcome, times);
    recordError("", failure, trail.trace());
  }

  private void recordError(String step, @Nullable Throwable failure, String trace) {
    if (failure != null && counted.isNew(failure)) {
      recorder.error(step, failure, trace, number, user.number());
    }
  }

  private void recordIfSlow(IterationOutcome outcome, Times times) {
    if (recorder.isSlow(isWarmUp(), times.response())) {
      recorder.slow(
          number,
          user.number(),
          outcome,
          start,
          times.end(),
          times.response(),
          times.service(),
          trail);
    }
  }

  @Override
  public ClientIteration forClient() {
    return this;
  }

  @Override
  public long number() {
    return number;
  }

  @Override
  public long user() {
    return user.number();
  }

  @Override
  public RandomGenerator random() {
    return inputs.random();
  }

  @Override
  public <T> T row(Feeder<T> feeder) {
    if (!scenario.feeders().contains(feeder)) {
      UsageException mistake =
          new UsageException(
              "scenario \"%s\" must declare %s with feed(...)".formatted(scenario.name(), feeder));
      recordError("", mistake, ""); // the body may catch it
      throw mistake;
    }
    return inputs.row(feeder);
  }

  @Override
  public <T extends @Nullable Object> T step(String name, Callable<T> action) throws Exception {
    checkName("step", name);
    user.requireCurrent(this, name);
    if (ended.get() && !isOwnThread() && workload.inFlight().ownsCurrentThread()) {
      throw User.keptIteration(name);
    }
    long pausedBefore = timer.pausedNanos();
    long begin = workload.clock().nanos();
    StepRecorder.Mark mark = trail.begin(name, begin);
    if (listener != null) {
      listener.stepBegan();
    }
    try {
      T result = action.call();
      recordStep(mark, pausedBefore, null);
      return result;
    } catch (Throwable e) {
      String trace = recordStep(mark, pausedBefore, e);
      if (!ended.get()) {
        recordError(name, e, trace);
      }
      throw e;
    }
  }

  /** Returns the id of the step's trace, or an empty string. */
  private String recordStep(
      StepRecorder.Mark mark, long pausedBefore, @Nullable Throwable failure) {
    long end = workload.clock().nanos();
    long paused = isOwnThread() ? timer.pausedNanos() - pausedBefore : 0;
    long arrived = failure == null ? mark.endOr(end) : end;
    long took = Math.max(0, arrived - mark.begin() - paused);
    if (listener != null) {
      listener.stepEnded(mark.name(), Duration.ofNanos(took), failure);
    }
    if (ended.get()) {
      if (returned) {
        workload.unsent().add(mark.name());
      }
      return "";
    }
    IterationOutcome outcome = outcomeOf(failure);
    recorder.step(mark.name(), outcome, isWarmUp(), end, took);
    return trail.end(mark, outcome, mark.begin() + took);
  }

  @Override
  public <T extends @Nullable Object> T poll(
      String name,
      Duration interval,
      Duration timeout,
      Callable<T> attempt,
      Predicate<? super T> until)
      throws Exception {
    Polling poll = new Polling(workload.clock(), name, interval, timeout);
    Callable<T> loop = () -> poll.run(attempt, until, ended::get);
    if (!isOwnThread()) {
      return step(name, loop);
    }
    Polling around = polling;
    polling = poll;
    try {
      return step(name, loop);
    } finally {
      polling = around;
    }
  }

  @Override
  public void timed(String name, Duration took) {
    recordTimed(name, 0, took.toNanos(), null);
    if (listener != null) {
      listener.happened(
          new IterationEvent.Step(name, took, Optional.empty(), "", name.contains(PART)));
    }
  }

  @Override
  public void timed(String name, long beginNanos, long endNanos, @Nullable Throwable failure) {
    user.requireCurrent(this, name);
    recordTimed(
        name, Math.max(0, Clock.system().nanos() - endNanos), endNanos - beginNanos, failure);
    if (listener != null) {
      Duration took = Duration.ofNanos(endNanos - beginNanos);
      listener.happened(
          new IterationEvent.Step(name, took, Optional.ofNullable(failure), "", false));
    }
  }

  private void recordTimed(String name, long ago, long took, @Nullable Throwable failure) {
    checkStep(name, took);
    if (ended.get()) {
      return;
    }
    long end = workload.clock().nanos() - ago;
    IterationOutcome outcome = outcomeOf(failure);
    recorder.step(name, outcome, isWarmUp(), end, took);
    trail.timed(name, outcome, end, took);
    recordError(name, failure, trail.trace());
  }

  @Override
  public void stepEnded(Duration ago) {
    trail.arrived(workload.clock().nanos() - ago.toNanos());
  }

  @Override
  public void trace(String id) {
    trail.trace(id);
    if (listener != null) {
      listener.happened(new IterationEvent.Trace(id));
    }
  }

  @Override
  public void exchange(Supplier<String> text) {
    if (listener == null) {
      recorder.exchange(number, text);
    } else {
      listener.happened(new IterationEvent.Exchange(text));
    }
  }

  @Override
  public void note(Supplier<String> text) {
    if (listener != null) {
      listener.noted(text.get());
    }
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T userState(
      Object key, Factory<T, E> factory) throws E {
    return user.keep(key, factory);
  }

  @Override
  public BuiltCall built(String step) {
    return calls.add(step);
  }

  @Override
  public void onEnd(Action action) {
    endActions.add(action);
  }

  @Override
  public <T extends @Nullable Object> T writeAndGet(Ledger ledger, WriteFunction<T> action)
      throws Exception {
    return writes().write(ledger, action);
  }

  @Override
  public void sent(boolean isSafe, int times, Predicate<String> mayContain) {
    IterationWrites begun = writes;
    if (begun != null) {
      begun.resends().sent(isSafe, times, mayContain);
    }
  }

  private synchronized IterationWrites writes() {
    IterationWrites begun = writes;
    if (begun == null) {
      begun = new IterationWrites(workload, ended::get, listener);
      writes = begun;
    }
    return begun;
  }

  @Override
  public boolean check(String name, boolean passed) {
    checkName("check", name);
    if (!ended.get()) {
      recorder.check(name, passed, isWarmUp());
    }
    if (listener != null) {
      listener.happened(new IterationEvent.Check(name, passed));
    }
    return passed;
  }

  @Override
  public void pause(Duration duration) throws InterruptedException {
    timer.pause(listener == null ? duration : listener.pausing(duration));
  }

  @Override
  public <T> T pauseUntil(Future<T> work) throws InterruptedException, ExecutionException {
    return isOwnThread() ? timer.pauseUntil(work) : work.get();
  }

  @Override
  public ConnectionRecorder opened(String protocol) {
    return new OpenConnection(workload, protocol, number, user.number(), counted, listener);
  }

  @Override
  public CompletionStage<?> loadEnd() {
    holds = true;
    return listener == null ? workload.loadEnd().of(user.number()) : listener.loadEnd();
  }

  @Override
  public void count(String counter, long amount) {
    checkName("counter", counter);
    if (!ended.get() && !isWarmUp()) {
      workload.count(counter, amount);
    }
    if (listener != null) {
      listener.happened(new IterationEvent.Count(counter, amount));
    }
  }

  @Override
  public void record(String distribution, long value) {
    checkValue(distribution, value);
    if (!ended.get() && !isWarmUp()) {
      workload.value(distribution, value);
    }
    if (listener != null) {
      listener.happened(new IterationEvent.Value(distribution, value));
    }
  }
}
