package io.orcastrike.core.internal.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.engine.DroneLoad;
import io.orcastrike.core.internal.engine.Lease;
import io.orcastrike.core.internal.engine.RequestLog;
import io.orcastrike.core.internal.load.DisruptionEvent;
import io.orcastrike.core.internal.load.LoadDescription;
import io.orcastrike.core.internal.load.Partition;
import io.orcastrike.core.internal.load.PlanOverrides;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.CountAggregator;
import io.orcastrike.core.internal.metrics.DroneAggregator;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.RunAggregator;
import io.orcastrike.core.internal.protocol.FinalReportBuilder;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.recorder.ErrorReader;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.core.internal.verdict.RunEnd;
import io.orcastrike.core.internal.verdict.RunEndBuilder;
import io.orcastrike.core.internal.verdict.Verified;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.spi.Clock;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;

/**
 * Runs a plan through the real engine, recorders and evaluation, in simulated time. The time jumps
 * to the next event once all threads wait, so a busy machine does not change the result.
 *
 * <p>A scenario may wait only in {@link #sleep} and in its pauses. Workloads cannot follow each
 * other. The test's time limit bounds all waits.
 */
public final class SimulatedRun {
  private static final long MILLI = 1_000_000L;
  private static final long SECOND = 1_000 * MILLI;
  private static final long TICK = 100 * MILLI;
  private static final long T0 = SECOND;

  private final AtomicLong time = new AtomicLong();
  private final InheritableThreadLocal<Clock> clockOfDrone = new InheritableThreadLocal<>();

  /** Returns when the drones next run, from a time on. */
  private LongUnaryOperator thawed = nanos -> nanos;

  private Optional<Consumer<Progress>> watcher = Optional.empty();
  private Optional<Path> logFolder = Optional.empty();
  private boolean endsWhenIdle = true;
  private long abortMillis = Long.MAX_VALUE;
  private Duration codeTime = Duration.ofMillis(800);

  /** Sets how long the code of each disruption takes. */
  public void codeTakes(Duration given) {
    codeTime = given;
  }

  /** Lets the run last until its planned end, even if all its users have left. */
  public void neverEndEarly() {
    endsWhenIdle = false;
  }

  /** Writes request logs, in which the run starts at the epoch. */
  public void requestLog(Path folder) {
    logFolder = Optional.of(folder);
  }

  /** Shows the progress to a watcher at each tick. */
  public void watch(Consumer<Progress> given) {
    watcher = Optional.of(given);
  }

  /** Returns when a threshold first demanded the end of the run, which goes on all the same. */
  public long abortMillis() {
    return abortMillis;
  }

  /** Returns the milliseconds since the start of the run. */
  public long millis() {
    return (time.get() - T0) / MILLI;
  }

  /** Lets a scenario wait, as for an answer. */
  public void sleep(long millis) throws InterruptedException {
    clockOfDrone.get().sleepUntil(time.get() + millis * MILLI);
  }

  /** Freezes all drones again and again, from the start until a time. Several calls add up. */
  public void throttle(Duration frozen, Duration running, Duration until) {
    long cycle = frozen.plus(running).toNanos();
    thawed =
        thawed.andThen(
            nanos -> {
              long phase = (nanos - T0) % cycle;
              return phase < running.toNanos() || nanos - phase - T0 >= until.toNanos()
                  ? nanos
                  : nanos - phase + cycle;
            });
  }

  /** Runs a plan. Call once. */
  public RunReport run(Plan given, int drones) throws Exception {
    RunPlan plan =
        RunPlan.of(
            given, new PlanOverrides(0, 1, Optional.empty()), SimulatedRun.class.getClassLoader());
    List<String> names = IntStream.rangeClosed(1, drones).mapToObj(i -> "drone-" + i).toList();
    RunResults results = new RunResults(() -> plan, names, Duration.ZERO, _ -> {});
    for (Inspection.PlannedDisruption each : plan.disruptions()) { // the scenarios play their part
      for (var state :
          List.of(DisruptionResult.State.UNFINISHED, DisruptionResult.State.RETURNED)) {
        results.add(
            new DisruptionEvent(
                each.name(),
                state,
                each.start()
                    .plus(state == DisruptionResult.State.RETURNED ? codeTime : Duration.ZERO),
                ""));
      }
    }
    Map<Integer, Message.FinalReport> lasts = new HashMap<>();
    List<Drone> team = new ArrayList<>();
    try {
      for (int i = 0; i < drones; i++) {
        team.add(new Drone(plan, i, drones));
      }
      for (long tick = T0; lasts.size() < drones; tick = (time.get() / TICK + 1) * TICK) {
        advanceTo(tick, team);
        watcher.ifPresent(each -> each.accept(progress(plan, results)));
        if (results.abortDemanded().isPresent()) {
          abortMillis = Math.min(abortMillis, millis());
        }
        if (endsWhenIdle && results.cutShortIfIdle()) {
          team.forEach(drone -> drone.load.stop());
        }
        for (Drone drone : team) {
          if (!lasts.containsKey(drone.number)) {
            drone.tick(results.aggregation()).ifPresent(last -> lasts.put(drone.number, last));
          }
        }
      }
    } finally {
      clockOfDrone.remove();
      for (Drone drone : team) {
        drone.load.abort();
        drone.load.tick(time.get());
        if (drone.log.isPresent()) {
          assertThat(drone.log.get().close()).isEmpty();
        }
      }
    }
    results.aggregation().close();
    return report(plan, names, results, lasts);
  }

  private Progress progress(RunPlan plan, RunResults results) {
    return results.progress(
        "run",
        Duration.ofMillis(millis()),
        plan.duration(),
        Progress.State.RUNNING,
        false,
        _ -> true,
        List.of());
  }

  private void advanceTo(long tick, List<Drone> team) throws InterruptedException {
    while (time.get() < tick) {
      time.set(
          thawed.applyAsLong(
              team.stream().mapToLong(drone -> drone.clock.nextDue()).reduce(tick, Math::min)));
      for (Drone drone : team) {
        drone.clock.catchUp(drone.load);
      }
    }
  }

  private static RunReport report(
      RunPlan plan,
      List<String> names,
      RunResults results,
      Map<Integer, Message.FinalReport> lasts) {
    IterationBalance balance =
        new IterationBalance(
            plan,
            results.aggregation().drones().stream().map(DroneAggregator::sums).toList(),
            _ -> true,
            lasts,
            List.of());

    List<DroneResult> drones = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {

      drones.add(
          results
              .drone(i)
              .process("process")
              .state(DroneResult.State.COMPLETE)
              .iterationTotals(balance.drone(i))
              .build());
    }
    RunEnd end =
        RunEndBuilder.builder()
            .verified(Verified.NOTHING)
            .ending(Optional.empty())
            .failure(Optional.empty())
            .complete(true)
            .workloads(balance.workloads())
            .build();
    RunInfo info =
        RunInfoData.builder("run", plan.plan().name())
            .load(LoadDescription.of(plan))
            .peak(LoadDescription.peak(plan))
            .planned(plan.duration())
            .drones(names)
            .build();
    return results.report(info, end, drones);
  }

  private final class Drone {
    private final SimulatedClock clock = new SimulatedClock(time);
    private final CountAggregator sums = new CountAggregator();
    private final int number;
    private final MetricsRecorder recorder;
    private final DroneLoad load;
    private final Optional<RequestLog> log;
    private long probeDue;
    private int cut;

    Drone(RunPlan plan, int number, int of) throws Exception {
      clockOfDrone.set(clock);
      this.number = number;
      this.recorder = new MetricsRecorder(T0, plan.thresholdNames(), text -> text);
      this.load =
          new DroneLoad(plan, new Partition(number, of), clock, Lease.endless(clock), T0, recorder);
      // The drone's own probe would use a real pipe 100 times in each simulated second, so tick()
      // records the lag instead.
      Object probe = field(load, "probe").get(load);
      this.probeDue = field(probe, "next").getLong(probe);
      field(probe, "next").setLong(probe, Long.MAX_VALUE);
      field(probe, "awaited").setLong(probe, Long.MAX_VALUE);
      field(probe, "from").setLong(probe, Long.MAX_VALUE);
      this.log =
          logFolder
              .map(folder -> RequestLog.path(folder, "run", number))
              .map(
                  path ->
                      new RequestLog(
                          path,
                          "drone-" + (number + 1),
                          new ErrorReader("", text -> text),
                          load.users(),
                          -T0));
      log.ifPresent(load::logTo);
      load.start();
      clock.awaitDrivers(load);
    }

    /** Sends the snapshot that is due, and returns the final report if the load is over. */
    Optional<Message.FinalReport> tick(RunAggregator leader) throws InterruptedException {
      long now = time.get();
      for (; probeDue < now; probeDue += 10 * MILLI) {
        long late = thawed.applyAsLong(probeDue) - probeDue;
        recorder.wakeUpLag(probeDue, late);
        recorder.stoodStill(late);
      }
      load.tick(now);
      clock.catchUp(load);
      int second = (int) ((now - T0) / SECOND);
      if (load.isDone()) {
        send(leader, recorder.cutAll(second + 1, DroneHealthData.UNKNOWN));
        leader.finish(number);
        assertThat(load.failure()).isEmpty();
        return Optional.of(
            FinalReportBuilder.builder()
                .failure("")
                .sums(sums.build())
                .notReached(load.notReached())
                .build());
      }
      if (second > cut) {
        cut = second;
        send(
            leader,
            recorder.cut(
                second,
                DroneHealthData.UNKNOWN,
                load.inFlight(),
                load.activeUsers(),
                load.oldestMicros(now)));
      }
      return Optional.empty();
    }

    private void send(RunAggregator leader, MetricsSnapshot snapshot) {
      sums.add(snapshot);
      leader.add(number, snapshot, true);
    }
  }

  private static Field field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
