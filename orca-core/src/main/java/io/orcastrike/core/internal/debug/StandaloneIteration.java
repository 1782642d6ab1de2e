package io.orcastrike.core.internal.debug;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.core.internal.engine.IterationRun;
import io.orcastrike.core.internal.engine.Lease;
import io.orcastrike.core.internal.engine.User;
import io.orcastrike.core.internal.engine.WorkloadRun;
import io.orcastrike.core.internal.ledger.WriteRecorder;
import io.orcastrike.core.internal.load.FeederFiles;
import io.orcastrike.core.internal.load.Partition;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.recorder.ErrorReader;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.core.internal.recorder.UnsentSteps;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Owns an iteration and its user outside of any load. The iteration is the one that a drone runs,
 * but it skips think time, its events are listed, and its metrics are discarded.
 *
 * <p>Used by one thread at a time; its iteration as {@link Iteration} says.
 */
public final class StandaloneIteration implements AutoCloseable {
  private static final Plan NO_PLAN =
      Plan.named("none").load("none", LoadProfile.iterations(1)).scenario("none", _ -> {}).build();

  private final Clock clock = Clock.system();
  private final EventLog log = new EventLog();
  private final WeightedScenario scenario;
  private final User user;
  private final IterationRun iteration;
  private final UnsentSteps unsent;

  /** Creates the iteration of a workload that has this number, as the given user runs it. */
  public StandaloneIteration(Schedule schedule, long number, long user, WriteRecorder writes) {
    long now = clock.nanos();
    MetricsRecorder recorder =
        new MetricsRecorder(now, Set.of(), new ErrorReader("", text -> text), writes);
    WorkloadRun workload =
        new WorkloadRun(schedule, new Partition(0, 1), clock, Lease.endless(clock), now, recorder);
    this.scenario = schedule.scenario(schedule.scenarioOf(number));
    this.unsent = recorder.unsent();
    this.user = new User(user);
    this.iteration = new IterationRun(workload, number, this.user, now, log);
  }

  /**
   * Creates the first iteration that a workload would run for a scenario.
   *
   * @param scenario its index in the workload's mix
   */
  public static StandaloneIteration first(Schedule schedule, int scenario, WriteRecorder writes) {
    long number = 0;
    while (schedule.scenarioOf(number) != scenario) {
      number++; // bounded by the sum of the weights
    }
    return new StandaloneIteration(schedule, number, number, writes);
  }

  /** Creates an iteration whose scenario is empty, and which may write to any ledger. */
  public static StandaloneIteration withoutPlan(long number) {
    RunPlan plan =
        RunPlan.of(
            NO_PLAN,
            new PlanOverrides(0, 1, Optional.empty()),
            StandaloneIteration.class.getClassLoader());
    WriteRecorder writes = WriteRecorder.forAnyLedger(number);
    return new StandaloneIteration(plan.schedules().getFirst(), number, number, writes);
  }

  public Iteration iteration() {
    return iteration.context();
  }

  /** Returns the user's tokens, which its events and failures may quote. */
  public List<String> tokens() {
    return user.tokens();
  }

  public WeightedScenario scenario() {
    return scenario;
  }

  /** Returns what has happened up to now, in order. A step comes before its checks and counts. */
  public List<IterationEvent> events() {
    return log.events();
  }

  /** Returns the steps that the body built but never sent, once it has run. */
  public UnsentSteps unsent() {
    return unsent;
  }

  /** Ends a loop without a failure once its pauses exceed this time. */
  public void limitTo(Duration time) {
    log.limitTo(time);
  }

  /** Tells whether that has happened. */
  public boolean wasCutOff() {
    return log.wasCutOff();
  }

  /** Runs the scenario's body and its end actions, and throws the first failure. */
  public void run() throws Exception {
    Throwable failure = iteration.run(clock.nanos());
    rethrow(log.wasCutOff() ? null : failure);
  }

  private static void rethrow(@Nullable Throwable failure) throws Exception {
    if (failure instanceof Error error) {
      throw error;
    }
    if (failure != null) {
      throw (Exception) failure;
    }
  }

  /**
   * Returns the row with the iteration's number, of a feeder that no plan declares.
   *
   * @param tests where the feeder finds its file
   */
  @SuppressWarnings("unchecked") // a feeder's rows are of its type
  public <T> T row(Feeder<T> feeder, ClassLoader tests) {
    List<?> rows = FeederFiles.rows(feeder, tests);
    return (T) rows.get((int) (iteration().number() % rows.size()));
  }

  /** Lists a pause without waiting, even within a step. */
  public void skip(Duration pause) {
    log.happened(new IterationEvent.Pause(pause, true));
  }

  /** Sets how long the load lasts once a client waits for its end; one second by default. */
  public void holdFor(Duration duration) {
    log.holdFor(duration);
  }

  /** Ends the load now. Any thread may call it. */
  public void endLoad() {
    log.endLoad();
  }

  /** Ends the user and closes its state, and throws the first failure. */
  public void endUser() throws Exception {
    rethrow(user.end());
  }

  /** Runs any remaining end actions, ends the user and closes its state. */
  @Override
  public void close() {
    Throwable failure = iteration.runEndActions();
    Throwable unclosed = user.end();
    if (failure != null) {
      throw new IllegalStateException("the iteration failed at its end", failure);
    }
    if (unclosed != null) {
      throw new IllegalStateException("closing the user's state failed", unclosed);
    }
  }
}
