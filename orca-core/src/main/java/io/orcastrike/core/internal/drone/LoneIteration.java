package io.orcastrike.core.internal.drone;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.ledger.WriteRecorder;
import io.orcastrike.core.internal.load.Partition;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.recorder.ErrorReader;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.spi.Clock;
import java.util.Optional;
import java.util.Set;

/**
 * A standalone iteration outside any load. It follows the same rules, but its metrics are
 * discarded.
 *
 * <p>Used by one thread at a time; its iteration as {@link Iteration} says.
 */
public final class LoneIteration implements AutoCloseable {
  private static final Plan NO_PLAN =
      Plan.named("none").load("none", LoadProfile.iterations(1)).scenario("none", it -> {}).build();

  private final User user;
  private final IterationRun iteration;

  private LoneIteration(Schedule schedule, long number, long userNumber, WriteRecorder writes) {
    Clock clock = Clock.system();
    long now = clock.nanos();
    MetricsRecorder recorder =
        new MetricsRecorder(now, Set.of(), new ErrorReader("", text -> text), writes);
    WorkloadRun workload =
        new WorkloadRun(schedule, new Partition(0, 1), clock, Lease.endless(clock), now, recorder);
    this.user = new User(userNumber);
    this.iteration = new IterationRun(workload, number, user, now);
  }

  /** Creates an iteration without a scenario or feeders. */
  public static LoneIteration of(long number) {
    RunPlan plan =
        RunPlan.of(
            NO_PLAN,
            new PlanOverrides(0, 1, Optional.empty()),
            LoneIteration.class.getClassLoader());
    return new LoneIteration(plan.schedules().get(0), number, number, WriteRecorder.NONE);
  }

  /** Creates the iteration of a workload that has this number, as the given user runs it. */
  public static LoneIteration of(Schedule schedule, long number, long user, WriteRecorder writes) {
    return new LoneIteration(schedule, number, user, writes);
  }

  /**
   * Creates the first iteration that a workload would run for a scenario.
   *
   * @param scenario its index in the workload's mix
   */
  public static LoneIteration first(Schedule schedule, int scenario, WriteRecorder writes) {
    long number = 0;
    while (schedule.scenarioOf(number) != scenario) {
      number++; // bounded by the sum of the weights
    }
    return new LoneIteration(schedule, number, number, writes);
  }

  /** Returns the iteration, for a scenario's body. */
  public Iteration iteration() {
    return iteration;
  }

  /** Ends the user and closes its resources. */
  @Override
  public void close() {
    user.end();
  }
}
