package io.orcastrike.core.internal.drone;

import static io.orcastrike.core.internal.recorder.Arguments.checkName;
import static io.orcastrike.core.internal.recorder.Arguments.checkStep;
import static io.orcastrike.core.internal.recorder.Arguments.checkValue;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.internal.ledger.Resends;
import io.orcastrike.core.internal.ledger.WriteRecorder;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.recorder.CountedErrors;
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.core.internal.recorder.StepRecorder;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One iteration. Runs the scenario's body and records the outcome exactly once, whether the body
 * finishes or is cut off.
 *
 * <p>Used as {@link Iteration} says, and by the thread that cuts it.
 */
public final class IterationRun implements Iteration {
  private static final long NOT_PAUSING = Long.MIN_VALUE;

  private final WorkloadRun workload;
  private final long number;
  private final User user;
  private final long due;
  private final Scenario scenario;
  private final ScenarioRecorder recorder;
  private final StepRecorder trail = new StepRecorder();
  private final CountedErrors counted = new CountedErrors();
  private final EndActions endActions = new EndActions();
  private final AtomicBoolean ended = new AtomicBoolean();
  private final AtomicLong pausedNanos = new AtomicLong();
  private volatile @Nullable Thread thread;
  private volatile long start;

  /** When the current pause began. */
  private volatile long pausingSince = NOT_PAUSING;

  /** The poll that the iteration's own thread is in. */
  private volatile @Nullable Polling polling;

  /** Null until the first write, so that other iterations do not pay for it. */
  private volatile @Nullable Resends resends;

  private @Nullable RandomGenerator random;

  /** Caches the rows requested, so that asking again does not advance a per-drone feeder. */
  private @Nullable Map<Feeder<?>, Object> rows;

  public IterationRun(WorkloadRun workload, long number, User user, long due) {
    int place = workload.schedule().scenarioOf(number);
    this.workload = workload;
    this.number = number;
    this.user = user;
    this.due = due;
    this.start = due;
    this.scenario = workload.schedule().scenario(place);
    this.recorder = workload.recorder(place);
  }

  /**
   * Runs the body on the calling thread, unless the iteration was cut before.
   *
   * @param now the time
   * @param slotFree the earliest time it could have started if the drone had no lag
   */
  void run(long now, long slotFree) {
    thread = Thread.currentThread();
    trail.own();
    start = now;
    workload.lag(this, now, slotFree);
    try {
      if (!ended.get()) {
        runBody();
      }
    } finally {
      workload.ended(this);
    }
  }

  private void runBody() {
    Throwable failure = null;
    try {
      scenario.body().run(this);
    } catch (Throwable e) {
      // Anything test code throws is the iteration's result.
      failure = e;
    }
    failure = endActions.run(failure);
    if (ended.compareAndSet(false, true)) {
      Optional<Shortage> shortage = Shortage.of(failure);
      shortage.ifPresent(workload::recordShortage);
      record(failure == null ? IterationOutcome.SUCCEEDED : outcomeOf(shortage), failure);
    }
  }

  /** A resource shortage on the drone does not count as a failure of the target. */
  private static IterationOutcome outcomeOf(Optional<Shortage> shortage) {
    return shortage.filter(lack -> lack != Shortage.NAME).isPresent()
        ? IterationOutcome.INTERRUPTED
        : IterationOutcome.FAILED;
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
          times.response,
          times.service,
          times.paused,
          times.service + pausedNanos.get(),
          stuck.map(StepRecorder.Mark::name).orElse(""),
          stuck.map(step -> Math.min(times.end - step.begin(), times.service)).orElse(0L));
      recordIfSlow(
          stuck.isPresent() ? IterationOutcome.FAILED : IterationOutcome.INTERRUPTED, times);
    }
    interrupt();
  }

  /** Tells whether the iteration waits by its own choice, and not for a response. */
  private boolean isWaiting() {
    Polling poll = polling;
    return pausingSince != NOT_PAUSING || (poll != null && poll.isWaiting());
  }

  boolean isPolling() {
    return polling != null;
  }

  private boolean isOwnThread() {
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

  boolean isWarmUp() {
    return workload.isWarmUp(due);
  }

  private record Times(long end, long response, long service, long paused) {}

  private Times times() {
    long earlierPauses = pausedNanos.get(); // read first, so that no pause counts twice
    long since = pausingSince;
    long end = workload.clock().nanos();
    long paused = earlierPauses + (since == NOT_PAUSING ? 0 : end - since);
    long from = workload.schedule().hasDueTimes() ? due : start;
    return new Times(end, end - from - paused, end - start - paused, paused);
  }

  private void record(IterationOutcome outcome, @Nullable Throwable failure) {
    Times times = times();
    recorder.ended(outcome, isWarmUp(), times.end, times.response, times.service, times.paused);
    recordIfSlow(outcome, times);
    if (failure != null && counted.isNew(failure)) {
      recorder.error("", failure, trail.trace(), number, user.number());
    }
  }

  private void recordIfSlow(IterationOutcome outcome, Times times) {
    if (recorder.isSlow(isWarmUp(), times.response)) {
      recorder.slow(
          number, user.number(), outcome, start, times.end, times.response, times.service, trail);
    }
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
    RandomGenerator generator = random;
    if (generator == null) {
      generator = new SplittableRandom(workload.schedule().seedOf(number));
      random = generator;
    }
    return generator;
  }

  @Override
  @SuppressWarnings("unchecked") // a feeder's rows are of its type
  public <T> T row(Feeder<T> feeder) {
    if (!scenario.feeders().contains(feeder)) {
      throw new IllegalArgumentException(
          "scenario \"%s\" must declare %s with feed(...)".formatted(scenario.name(), feeder));
    }
    if (rows == null) {
      rows = new HashMap<>();
    }
    return (T)
        rows.computeIfAbsent(
            feeder, asked -> workload.schedule().row(asked, number, user.number()));
  }

  @Override
  public <T extends @Nullable Object> T step(String name, Callable<T> action) throws Exception {
    checkName("step", name);
    requireCurrent(name);
    long pausedBefore = pausedNanos.get();
    long begin = workload.clock().nanos();
    StepRecorder.Mark mark = trail.begin(name, begin);
    try {
      T result = action.call();
      recordStep(name, IterationOutcome.SUCCEEDED, pausedBefore, mark);
      return result;
    } catch (Throwable e) {
      String trace = recordStep(name, outcomeOf(Shortage.of(e)), pausedBefore, mark);
      if (!ended.get() && counted.isNew(e)) {
        recorder.error(name, e, trace, number, user.number());
      }
      throw e;
    }
  }

  /** Rejects an iteration that was kept in user state, whose steps would go unrecorded. */
  private void requireCurrent(String step) {
    IterationRun current = user.running();
    if (current != null && current.number != number && current.isOwnThread()) {
      throw new IllegalStateException(
          "step \"%s\" belongs to an iteration that has ended; do not keep an Iteration, or an object that holds one such as HttpUser, in user state"
              .formatted(step));
    }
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
    Callable<T> unlessCutOff =
        () -> {
          if (ended.get()) { // an attempt may swallow the interrupt, and other threads get none
            throw new InterruptedException("the iteration has ended");
          }
          return attempt.call();
        };
    if (!isOwnThread()) {
      return step(name, () -> poll.run(unlessCutOff, until));
    }
    Polling around = polling;
    polling = poll;
    try {
      return step(name, () -> poll.run(unlessCutOff, until));
    } finally {
      polling = around;
    }
  }

  @Override
  public void timed(String name, Duration took) {
    recordTimed(name, 0, took.toNanos(), null);
  }

  @Override
  public void timed(String name, long beginNanos, long endNanos, @Nullable Throwable failure) {
    requireCurrent(name);
    recordTimed(
        name, Math.max(0, Clock.system().nanos() - endNanos), endNanos - beginNanos, failure);
  }

  private void recordTimed(String name, long ago, long took, @Nullable Throwable failure) {
    checkStep(name, took);
    if (ended.get()) {
      return;
    }
    long end = workload.clock().nanos() - ago;
    IterationOutcome outcome =
        failure == null ? IterationOutcome.SUCCEEDED : outcomeOf(Shortage.of(failure));
    recorder.step(name, outcome, isWarmUp(), end, took);
    trail.timed(name, outcome, end, took);
    if (failure != null && counted.isNew(failure)) {
      recorder.error(name, failure, trail.trace(), number, user.number());
    }
  }

  @Override
  public void stepEnded(Duration ago) {
    trail.arrived(workload.clock().nanos() - ago.toNanos());
  }

  @Override
  public void trace(String id) {
    trail.trace(id);
  }

  @Override
  public void exchange(Supplier<String> text) {
    recorder.exchange(number, text);
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T userState(
      Object key, Factory<T, E> factory) throws E {
    return user.keep(key, factory);
  }

  @Override
  public void onEnd(Action action) {
    endActions.add(action);
  }

  @Override
  public <T extends @Nullable Object> T writeAndGet(Ledger ledger, WriteFunction<T> action)
      throws Exception {
    WriteRecorder.Log log = workload.log(ledger);
    if (ended.get()) {
      throw new IllegalStateException(
          "cannot write to ledger \"%s\": the iteration has ended".formatted(ledger.name()));
    }
    Resends requests = resends();
    long counter = log.attempt(workload.second(workload.clock().nanos()));
    String id = log.id(counter);
    requests.begin(id);
    boolean isAcknowledged = false;
    try {
      T result = action.write(id);
      isAcknowledged = !ended.get(); // an action that was cut off may have swallowed the interrupt
      return result;
    } finally {
      log.end(counter, isAcknowledged, requests.end(id));
    }
  }

  @Override
  public void sent(boolean isSafe, int times, Predicate<String> mayContain) {
    Resends requests = resends;
    if (requests != null) {
      requests.sent(isSafe, times, mayContain);
    }
  }

  private synchronized Resends resends() {
    Resends requests = Objects.requireNonNullElseGet(resends, Resends::new);
    resends = requests;
    return requests;
  }

  @Override
  public boolean check(String name, boolean passed) {
    checkName("check", name);
    if (!ended.get()) {
      recorder.check(name, passed, isWarmUp());
    }
    return passed;
  }

  @Override
  public void pause(Duration duration) throws InterruptedException {
    long begin = beginPause();
    try {
      workload.clock().sleepUntil(begin + duration.toNanos());
    } finally {
      endPause(begin);
    }
  }

  @Override
  public <T> T pauseUntil(Future<T> work) throws InterruptedException, ExecutionException {
    if (!isOwnThread()) {
      return work.get();
    }
    long begin = beginPause();
    try {
      return work.get();
    } finally {
      endPause(begin);
    }
  }

  private long beginPause() {
    long begin = workload.clock().nanos();
    pausingSince = begin;
    return begin;
  }

  private void endPause(long begin) {
    pausingSince = NOT_PAUSING;
    pausedNanos.addAndGet(workload.clock().nanos() - begin);
  }

  @Override
  public void count(String counter, long amount) {
    checkName("counter", counter);
    if (!ended.get() && !isWarmUp()) {
      workload.count(counter, amount);
    }
  }

  @Override
  public void record(String distribution, long value) {
    checkValue(distribution, value);
    if (!ended.get() && !isWarmUp()) {
      workload.value(distribution, value);
    }
  }

  /** Returns the id of the step's trace, or an empty string. */
  private String recordStep(
      String name, IterationOutcome outcome, long pausedBefore, StepRecorder.Mark mark) {
    if (ended.get()) {
      return "";
    }
    long end = workload.clock().nanos();
    long paused = isOwnThread() ? pausedNanos.get() - pausedBefore : 0;
    long arrived = outcome == IterationOutcome.SUCCEEDED ? mark.endOr(end) : end;
    long took = Math.max(0, arrived - mark.begin() - paused);
    recorder.step(name, outcome, isWarmUp(), end, took);
    return trail.end(mark, outcome, mark.begin() + took);
  }
}
