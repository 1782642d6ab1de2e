package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.DroneAggregator;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.protocol.ClockReading;
import io.orcastrike.core.internal.protocol.Effect;
import io.orcastrike.core.internal.protocol.LeaderStateMachine;
import io.orcastrike.core.internal.protocol.Loss;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.ProtocolTiming;
import io.orcastrike.core.internal.protocol.TeamMember;
import io.orcastrike.core.internal.verdict.MistakeFinder;
import io.orcastrike.core.internal.verdict.StopReason;
import io.orcastrike.core.internal.verdict.Verified;
import io.orcastrike.result.DroneLoss;
import io.orcastrike.result.Progress;
import io.orcastrike.result.internal.DroneLossData;
import io.orcastrike.result.internal.ProgressData;
import io.orcastrike.spi.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The state of a run from the start of its load on: the team, and all that it has sent. A live
 * leader and the replay of a journal fill it in the same way.
 *
 * <p>Used by one thread at a time.
 */
final class RunningLoad {
  private static final long SECOND = 1_000_000_000L;

  /** How much longer than its plan a run may take, with its cleanup, before it is aborted. */
  private static final long MAX_OVERDUE = ProtocolTiming.MAX_CLEANUP.plusMinutes(1).toNanos();

  private final TestLifecycle test;
  private final LeaderStateMachine machine;
  private final List<TeamMember> team;
  private final long t0;
  private final IntervalWriter intervals;
  private final RunResults results;
  private final MistakeFinder mistakes;
  private final Map<Integer, Message.FinalReport> finalReports = new HashMap<>();
  private final List<DroneLoss> lost = new ArrayList<>();
  private final LeaderLag lag = new LeaderLag();
  private RunPlan plan;

  /** The finished workloads that the plan takes into account. */
  private Map<String, Long> finished = Map.of();

  private Optional<Duration> stoppedAt = Optional.empty();

  RunningLoad(Effect.Go go, TestLifecycle test, LeaderStateMachine machine, JournalWriter journal) {
    this.test = test;
    this.machine = machine;
    this.team = go.team();
    this.t0 = go.t0();
    this.plan = test.plan();
    this.mistakes = new MistakeFinder(plan.plan());
    this.intervals = new IntervalWriter(journal, team);
    this.results = new RunResults(this::plan, names(), test.settings().maxLag(), intervals::swarm);
    if (test.settings().smokeFailures().isPresent()) {
      results.ignoreThresholdsDuringLoad();
    }
  }

  /** Adds a drone's batch. */
  void merge(Effect.Merge merge) {
    int drone = merge.drone();
    Message.Batch batch = merge.batch();
    if (batch.snapshot() != null) {
      if (batch.snapshot().isAfterLoad()) {
        results.aggregation().addAfterLoad(drone, batch.snapshot(), batch.closes());
        finish(drone);
      } else {
        MetricsSnapshot merged = results.aggregation().add(drone, batch.snapshot(), batch.closes());
        intervals.add(drone, batch, merged);
      }
      results.writes().add(drone, batch.snapshot().writes());
      mistakes.add(batch.snapshot());
    }
    if (batch.last() != null) {
      finalReports.put(drone, batch.last());
      finish(drone);
    }
  }

  private void finish(int drone) {
    intervals.finish(drone);
    results.aggregation().finish(drone);
  }

  /** Tells whether the load has ended on all drones. Their cleanup may still run. */
  boolean isOver() {
    return results.aggregation().drones().stream().allMatch(DroneAggregator::isFinished);
  }

  /** Stops waiting for a lost drone's data. Data that still arrives is merged. */
  void lose(Effect.Lost effect) {
    Loss loss = effect.loss();
    String name = team.get(loss.drone()).name();
    lost.add(new DroneLossData(name, Math.max(0, loss.instant()) / SECOND, effect.reason()));
    intervals.lost(loss.drone());
    results.aggregation().finish(loss.drone());
  }

  /** Returns the nanoseconds from the start of the load to a wall time; negative before it. */
  long sinceStart(long wallNanos) {
    return wallNanos - t0;
  }

  /** Returns the nanoseconds since the start of the load; 0 before it. */
  long elapsed(ClockReading now) {
    return Math.max(0, sinceStart(now.wall()));
  }

  /** Tells whether the plan still has iterations to start. */
  boolean isDue(ClockReading now) {
    return plan().waits() || elapsed(now) < plan().duration().toNanos();
  }

  /** Tells whether the load should have ended long ago. */
  boolean isOverdue(ClockReading now) {
    return elapsed(now) > plan().durationWithGrace().toNanos() + MAX_OVERDUE;
  }

  /**
   * Checks whether the leader keeps up.
   *
   * @param idleNanos how long it has waited for messages, in all
   */
  void updateLag(ClockReading now, long idleNanos) {
    Duration received = Duration.ofSeconds(results.aggregation().furthest());
    lag.update(Duration.ofNanos(elapsed(now)), received, idleNanos);
  }

  /** Returns a warning if the leader has been too slow to abort the run in time. */
  Optional<String> lagWarning() {
    return lag.warning(results.abortDemanded().isPresent());
  }

  boolean startsIterations(ClockReading now, boolean isStopped) {
    return isDue(now) && !isStopped && !isOver();
  }

  /** Returns the progress while iterations are running. */
  Progress progressOfLoad(String runId, ClockReading now, boolean isStopped) {
    if (startsIterations(now, isStopped)) {
      return progress(runId, now, Progress.State.RUNNING);
    }
    Progress progress = progress(runId, now, Progress.State.FINISHING);
    if (isStopped && stoppedAt.isEmpty()) {
      stoppedAt = Optional.of(progress.elapsed());
    }
    Duration left = plan().graceLeft(progress.elapsed(), stoppedAt);
    return ProgressData.toBuilder(progress).graceLeft(Optional.of(left)).build();
  }

  Progress progress(String runId, ClockReading now, Progress.State state) {
    long elapsed = elapsed(now);
    return results.progress(
        runId,
        Duration.ofNanos(elapsed),
        plan().duration(),
        state,
        lag.isBehind(),
        machine::isHeard,
        lost);
  }

  /** Writes the remaining partial intervals, once no more data will arrive. */
  void end() {
    results.aggregation().close();
    intervals.close();
  }

  /**
   * Verifies the ledgers and runs the final checks.
   *
   * @param endedEarly whether the load was stopped, so that no ledger is given time to settle
   * @param stopped once true, no more test code runs, and what is left is inconclusive
   * @param settling is told how long the leader still waits for a ledger to settle
   */
  Verified verify(
      String runId,
      Clock clock,
      boolean endedEarly,
      BooleanSupplier stopped,
      Consumer<Optional<Duration>> settling)
      throws InterruptedException {
    return new Verifier(test, runId, results.writes(), machine::isContiguous)
        .verify(clock, endedEarly, stopped, settling);
  }

  Instant startedAt() {
    return Instant.EPOCH.plusNanos(t0);
  }

  List<TeamMember> team() {
    return team;
  }

  List<String> names() {
    return team.stream().map(TeamMember::name).toList();
  }

  /** Returns the plan with the starts that are known by now. */
  RunPlan plan() {
    Map<String, Long> announced = machine.finished();
    if (!announced.equals(finished)) {
      finished = announced;
      plan = plan.with(announced);
    }
    return plan;
  }

  LeaderStateMachine machine() {
    return machine;
  }

  RunResults results() {
    return results;
  }

  /** Returns the final reports that have arrived, by the index of their drone. */
  Map<Integer, Message.FinalReport> finalReports() {
    return finalReports;
  }

  /** Returns the first mistake in the test that a drone has reported. */
  Optional<StopReason> mistake() {
    return mistakes.mistake();
  }

  /** Returns the drones that were lost, in order. */
  List<DroneLoss> lost() {
    return lost;
  }
}
