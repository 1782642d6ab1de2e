package io.orcastrike.core.internal.engine;

import io.orcastrike.api.Ledger;
import io.orcastrike.core.internal.ledger.WriteRecorder;
import io.orcastrike.core.internal.load.Partition;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.recorder.MeasuredPeriod;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.core.internal.recorder.UnsentSteps;
import io.orcastrike.core.internal.recorder.WorkloadRecorder;
import io.orcastrike.spi.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The state shared by all iterations of a workload on one drone.
 *
 * <p>Safe for use by many threads.
 */
public final class WorkloadRun {
  private final Schedule schedule;
  private final Partition partition;
  private final Clock clock;
  private final Lease lease;
  private final long t0;
  private final MeasuredPeriod measured;
  private final MetricsRecorder recorder;
  private final Pauses pauses;
  private final WorkloadRecorder counts;
  private final List<ScenarioRecorder> scenarios;
  private final List<ThinkTime> thinkTimes;
  private final InFlight inFlight = new InFlight();
  private final LoadEnd loadEnd = new LoadEnd();
  private final Set<WarmConnection> warmConnections = ConcurrentHashMap.newKeySet();

  /** Set before the load starts, if at all. */
  private @Nullable RequestLog requestLog;

  /** Set before the load starts, if at all. */
  private Runnable ticker = () -> {};

  public WorkloadRun(
      Schedule schedule,
      Partition partition,
      Clock clock,
      Lease lease,
      long t0,
      MetricsRecorder recorder) {
    this(schedule, partition, clock, lease, t0, recorder, new Pauses(clock, new EventLoops()));
  }

  WorkloadRun(
      Schedule schedule,
      Partition partition,
      Clock clock,
      Lease lease,
      long t0,
      MetricsRecorder recorder,
      Pauses pauses) {
    this.pauses = pauses;
    this.schedule = schedule;
    this.partition = partition;
    this.clock = clock;
    this.lease = lease;
    this.t0 = t0;
    this.measured =
        new MeasuredPeriod(t0 + schedule.warmUpEnd(), t0 + schedule.end(), schedule.endsJourneys());
    this.recorder = recorder;
    this.counts = recorder.workload(schedule.name());
    this.scenarios =
        schedule.workload().scenarios().stream()
            .map(scenario -> recorder.scenario(schedule.name(), scenario.name(), measured))
            .toList();
    this.thinkTimes = scenarios.stream().map(_ -> new ThinkTime()).toList();
  }

  Schedule schedule() {
    return schedule;
  }

  Partition partition() {
    return partition;
  }

  Clock clock() {
    return clock;
  }

  long t0() {
    return t0;
  }

  /** Returns when the load starts. */
  long start() {
    return t0 + schedule.start();
  }

  /** Returns when the load ends at the latest. */
  long end() {
    return t0 + schedule.end();
  }

  WorkloadRecorder counts() {
    return counts;
  }

  /** Pauses from a time of the clock for a length in nanoseconds, and records how late it ends. */
  void pause(long begin, long length) throws InterruptedException {
    pauses.pause(begin, length);
    if (length > 0 && measured.contains(begin + length)) {
      counts.paused(Math.max(0, clock.nanos() - begin - length - WindowsTimer.TICK_NANOS));
    }
  }

  /**
   * Counts the time between two instants that a user spent in a failed request, waiting after a
   * failure, or away for good.
   */
  void lostToFailure(long begin, long end) {
    counts.lostToFailure(measured.overlap(begin, end));
  }

  /** Tells whether the load goes on for a user. */
  boolean isActive(User user, long now) {
    return schedule.isActive(user.number(), now - t0);
  }

  ThinkTime thinkTime(int scenario) {
    return thinkTimes.get(scenario);
  }

  void logTo(RequestLog log) {
    requestLog = log;
  }

  @Nullable RequestLog requestLog() {
    return requestLog;
  }

  void onTickNeeded(Runnable ticker) {
    this.ticker = ticker;
  }

  /** Asks for a tick at once, because the driver has stopped or has dismissed users. */
  void needsTick() {
    ticker.run();
  }

  LoadEnd loadEnd() {
    return loadEnd;
  }

  /** A connection that was opened in the warm-up. */
  interface WarmConnection {
    /** Counts the connection as opened if the warm-up is over, and tells whether it is. */
    boolean leaveWarmUp();
  }

  /** Returns the open connections from the warm-up that have not been counted yet. */
  Set<WarmConnection> warmConnections() {
    return warmConnections;
  }

  InFlight inFlight() {
    return inFlight;
  }

  ScenarioRecorder recorder(int scenario) {
    return scenarios.get(scenario);
  }

  boolean isWarmUp(long nanos) {
    return measured.isWarmUp(nanos);
  }

  boolean isWarmingUp() {
    return isWarmUp(clock.nanos());
  }

  /** Notes that no more iterations start. */
  void stopped(long now) {
    measured.endAt(now);
    recorder.stopped(schedule().name(), now);
  }

  /**
   * Counts an iteration as begun; from now on it can be cut.
   *
   * @param now the time
   * @return false if the load or the lease has ended, so the iteration must not run
   */
  boolean admit(User user, RunningIteration iteration, long now) {
    if (!lease.holds(now) || !inFlight.begin(user, iteration)) {
      return false;
    }
    counts.started(isWarmUp(iteration.due()), now);
    return true;
  }

  /** Records by how much the drone delayed the start of an arrival. */
  void lag(long start, long lag) {
    recorder.lag(start, lag);
  }

  void ended(IterationState iteration) {
    if (iteration.holds()) {
      loadEnd.forget(iteration.user().number());
    }
    iteration.user().ends();
  }

  /** Notes that an iteration failed because of a resource shortage on this drone. */
  void recordShortage(Shortage shortage) {
    recorder.recordShortage(shortage);
  }

  UnsentSteps unsent() {
    return recorder.unsent();
  }

  WriteRecorder.Log log(Ledger ledger) {
    return recorder.writes().log(ledger);
  }

  /** Returns the second of the run that contains a clock time. */
  int second(long nanos) {
    return recorder.second(nanos);
  }

  void count(String counter, long amount) {
    recorder.count(counter, clock.nanos(), amount);
  }

  void value(String name, double value, boolean isShare) {
    recorder.value(name, clock.nanos(), value, isShare);
  }
}
