package io.orcastrike.core.internal.engine;

import static io.orcastrike.core.internal.recorder.Arguments.checkName;
import static io.orcastrike.core.internal.recorder.Arguments.checkValue;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.Iteration.WriteFunction;
import io.orcastrike.api.Ledger;
import io.orcastrike.api.RequirementException;
import io.orcastrike.api.UsageException;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.internal.UserLeftException;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.recorder.StepReport;
import io.orcastrike.result.IterationEvent;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a scenario sees of its iteration.
 *
 * <p>Follows the threading rules of {@link Iteration}.
 */
final class IterationContext implements Iteration {
  private final IterationState state;
  private final WorkloadRun workload;
  private final IterationSteps steps;
  private final IterationListener listener;
  private final IterationClient client;
  private final ThinkTime thinkTime;

  /** Null until first used, as are the rows, so that other iterations do not pay for it. */
  private @Nullable SplittableRandom random;

  /** Caches the rows requested, so that asking again does not advance a per-drone feeder. */
  private @Nullable Map<Feeder<?>, Object> rows;

  /** How many polls the iteration's own thread and its parallel calls are in. Guarded by this. */
  private int polls;

  IterationContext(
      IterationState state,
      WorkloadRun workload,
      IterationSteps steps,
      IterationClient client,
      ThinkTime thinkTime,
      IterationListener listener) {
    this.state = state;
    this.workload = workload;
    this.steps = steps;
    this.listener = listener;
    this.client = client;
    this.thinkTime = thinkTime;
  }

  synchronized boolean isPolling() {
    return polls > 0;
  }

  private synchronized void addPolls(int count) {
    polls += count;
  }

  @Override
  public <T> T unwrap(Class<T> type) {
    return type.cast(type.isInstance(this) ? this : client);
  }

  @Override
  public long number() {
    return state.number();
  }

  @Override
  public long user() {
    return state.user().number();
  }

  @Override
  public boolean isActive() {
    long now = steps.now();
    if (state.lapStart().isPresent()) {
      RuntimeException withoutLogin = state.hasEnded() ? null : steps.login().end(false);
      if (withoutLogin != null) {
        throw withoutLogin;
      }
      steps.recorder().completedLap();
    }
    state.beginLap(now);
    return state.departure() == null
        && listener.isActive(
            !state.hasEnded()
                && !workload.loadEnd().isOver()
                && workload.isActive(state.user(), now));
  }

  @Override
  public void resetUserState(Object key) throws Exception {
    state.user().reset(key);
  }

  @Override
  public SplittableRandom random() {
    ParallelCall call = state.isOwnThread() ? null : ParallelCall.current();
    if (call != null) {
      return call.random();
    }
    if (random == null) {
      random = new SplittableRandom(workload.schedule().seedOf(number()));
    }
    return random;
  }

  @Override
  @SuppressWarnings("unchecked") // a feeder's rows are of its type
  public synchronized <T> T row(Feeder<T> feeder) {
    WeightedScenario scenario = state.scenario();
    if (!scenario.feeders().contains(feeder)) {
      UsageException mistake =
          new UsageException(
              "scenario \"%s\" must declare %s with feed(...)".formatted(scenario.name(), feeder));
      steps.recordError(null, mistake, false); // the body may catch it
      throw mistake;
    }
    if (rows == null) {
      rows = new HashMap<>();
    }
    return (T)
        rows.computeIfAbsent(feeder, asked -> workload.schedule().row(asked, number(), user()));
  }

  @Override
  public <T extends @Nullable Object> T step(String name, Callable<T> action) throws Exception {
    return steps.step(name, null, () -> requireFinished(name, action.call()));
  }

  @Override
  public <T extends @Nullable Object> List<T> inParallel(
      String name, List<? extends Callable<T>> calls) throws Exception {
    if (calls.isEmpty()) {
      return List.of();
    }
    List<Callable<T>> checked =
        calls.stream().<Callable<T>>map(call -> () -> requireFinished(name, call.call())).toList();
    return steps.step(name, null, () -> ParallelCalls.run(checked, steps, random()));
  }

  /** Rejects a result that would leave the time or the failure of a call unrecorded. */
  private static <T extends @Nullable Object> T requireFinished(String step, T result) {
    // A stage comes first, since a minimal one is a Future whose own methods throw.
    Object outcome =
        result instanceof CompletionStage<?> stage ? stage.toCompletableFuture() : result;
    if (outcome instanceof Future<?> future && future.state() != Future.State.SUCCESS) {
      throw new UsageException(
          "step \"%s\" returned a future that has not succeeded; wait for it inside the step, with %s"
              .formatted(step, result instanceof Future ? "get()" : "toCompletableFuture().get()"));
    }
    return result;
  }

  @Override
  public <T extends @Nullable Object> T poll(
      String name,
      Duration interval,
      Duration timeout,
      Callable<T> attempt,
      Predicate<? super T> until)
      throws Exception {
    Polling poll = new Polling(workload.clock(), steps.stepRecorder(), name, interval, timeout);
    Callable<T> loop = () -> poll.run(attempt, until, state::hasEnded);
    int count = state.isOwnThreadOrCall() ? 1 : 0;
    addPolls(count);
    try {
      return steps.step(name, SeriesKey.Kind.GROUP, loop);
    } finally {
      addPolls(-count);
    }
  }

  @Override
  public void recordRequest(String name, Duration took, @Nullable Throwable failure) {
    steps.recordRequest(name, steps.endedAgo(0, took.toNanos(), failure), StepReport.NONE);
  }

  @Override
  public void recordPhase(String request, String phase, Duration took) {
    steps.recordPhase(request, phase, steps.endedAgo(0, took.toNanos(), null));
  }

  @Override
  public <T extends @Nullable Object, E extends Exception> T userState(
      Object key, Factory<T, E> factory) throws E {
    return state.user().keep(key, factory);
  }

  @Override
  public <T extends @Nullable Object> T writeAndGet(Ledger ledger, WriteFunction<T> action)
      throws Exception {
    return client.writes().write(ledger, action);
  }

  @Override
  public boolean check(String name, boolean passed) {
    client.check(name, passed, steps.hasLatestRequestFailed(), () -> "");
    return passed;
  }

  @Override
  public void require(String name, boolean passed) {
    client.check(name, passed, /* withRequest= */ true, () -> "");
    if (!passed) {
      throw new RequirementException(name);
    }
  }

  @Override
  public void leave(String reason) {
    UserLeftException departure = new UserLeftException(reason);
    if (state.leave(departure) && !workload.schedule().hasArrivals()) {
      workload.counts().left(reason, state.user().tokens());
    }
    throw departure;
  }

  @Override
  public void pause(Duration duration) throws InterruptedException {
    Duration scaled = workload.schedule().pause(duration);
    long nanos = listener.pausing(scaled).toNanos();
    thinkTime.paused(nanos);
    steps.pause(nanos);
  }

  @Override
  public void count(String counter, long amount) {
    checkName("counter", counter);
    if (!state.hasEnded() && !workload.isWarmingUp()) {
      workload.count(counter, amount);
    }
    listener.happened(new IterationEvent.Count(counter, amount));
  }

  @Override
  public void record(String distribution, double value) {
    checkValue(distribution, value);
    record(new IterationEvent.Value(distribution, value, false));
  }

  @Override
  public void record(String share, boolean isHit) {
    checkName("share", share);
    record(new IterationEvent.Value(share, isHit ? 1 : 0, true));
  }

  private void record(IterationEvent.Value event) {
    if (client.counts(event.name())) {
      workload.value(event.name(), event.value(), event.isShare());
    }
    listener.happened(event);
  }
}
