package io.orcastrike.core.internal.verdict.model;

import io.orcastrike.core.internal.leader.RunResults;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.Reply;
import io.orcastrike.core.internal.recorder.MeasuredPeriod;
import io.orcastrike.core.internal.recorder.MetricsRecorder;
import io.orcastrike.core.internal.recorder.ScenarioRecorder;
import io.orcastrike.core.internal.recorder.StuckException;
import io.orcastrike.core.internal.recorder.WorkloadRecorder;
import io.orcastrike.core.internal.recorder.WorkloadRecorder.DropReason;
import io.orcastrike.core.internal.verdict.RunEnd;
import io.orcastrike.core.internal.verdict.RunEndBuilder;
import io.orcastrike.core.internal.verdict.Verified;
import io.orcastrike.core.internal.verdict.model.Design.Load;
import io.orcastrike.core.internal.verdict.model.History.Call;
import io.orcastrike.core.internal.verdict.model.History.Result;
import io.orcastrike.core.internal.verdict.model.History.Trip;
import io.orcastrike.core.internal.verdict.model.History.Type;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.IterationTotalsBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Plays a history through the real recorders, aggregation and evaluation, as drones and leader do.
 */
final class Replay {
  private static final double SNAPSHOT_DELAY = 0.02;
  private static final Map<Result, Throwable> FAILURES =
      Map.of(
          Result.REFUSED, new ConnectException("connection refused"),
          Result.ERROR, new IOException("status 500"),
          Result.TIMEOUT, new TimeoutException("no response"),
          Result.STUCK, new StuckException());

  static {
    FAILURES.values().forEach(failure -> failure.setStackTrace(new StackTraceElement[0]));
  }

  private final RunPlan plan;
  private final Design design;
  private final History history;
  private final Disturbance generator;

  private record Event(double time, Runnable record) {}

  private record Sent(double time, int drone, MetricsSnapshot snapshot, boolean isLast) {}

  Replay(RunPlan plan, Design design, History history, Disturbance generator) {
    this.plan = plan;
    this.design = design;
    this.history = history;
    this.generator = generator;
  }

  RunReport report() {
    return report(Double.POSITIVE_INFINITY);
  }

  /** Returns the report if the first drone sends nothing more after some time of the load. */
  RunReport report(double lostAt) {
    return report(lostAt, Comparator.comparingDouble(Sent::time));
  }

  /** Returns the report if each drone delivers some seconds after the previous one, or before. */
  RunReport reportWithSkew(double seconds) {
    return report(
        Double.POSITIVE_INFINITY,
        Comparator.comparingDouble(sent -> sent.time + seconds * sent.drone));
  }

  private RunReport report(double lostAt, Comparator<Sent> arrival) {
    boolean isLost = lostAt < design.end();
    int drones = design.drones();
    List<String> names = IntStream.rangeClosed(1, drones).mapToObj(i -> "drone-" + i).toList();
    RunResults results = new RunResults(() -> plan, names, Duration.ZERO, _ -> {});
    List<Drone> team = IntStream.range(0, drones).mapToObj(Drone::new).toList();
    PriorityQueue<Sent> inbox = new PriorityQueue<>(arrival);
    team.forEach(drone -> inbox.add(drone.next()));
    while (!inbox.isEmpty()) {
      Sent sent = inbox.poll();
      results.aggregation().add(sent.drone, sent.snapshot, true);
      if (sent.isLast || (sent.drone == 0 && sent.time >= lostAt)) {
        results.aggregation().finish(sent.drone);
      } else {
        inbox.add(team.get(sent.drone).next());
      }
    }
    results.aggregation().close();

    Map<String, IterationTotals> workloads = new LinkedHashMap<>();

    for (Load load : design.loads()) {
      workloads.put(
          load.name(), settled(results.aggregation().whole().totals(load.name()::equals, true)));
    }
    List<DroneResult> each =
        IntStream.range(0, drones)
            .<DroneResult>mapToObj(
                i ->
                    results
                        .drone(i)
                        .process("process")
                        .state(
                            isLost && i == 0
                                ? DroneResult.State.INCOMPLETE
                                : DroneResult.State.COMPLETE)
                        .iterationTotals(
                            settled(
                                results
                                    .aggregation()
                                    .drones()
                                    .get(i)
                                    .sums()
                                    .totals(_ -> true, true)))
                        .build())
            .toList();
    RunEnd end =
        RunEndBuilder.builder()
            .verified(Verified.NOTHING)
            .ending(Optional.empty())
            .failure(Optional.empty())
            .complete(!isLost)
            .lost(isLost ? List.of(each.getFirst()) : List.of())
            .workloads(workloads)
            .build();
    RunInfo info =
        RunInfoData.builder("run", "model").planned(plan.duration()).drones(names).build();
    return RunReportData.toBuilder(results.report(info, end, each))
        .elapsed(
            Duration.ofNanos(nanos(team.stream().mapToDouble(drone -> drone.end).max().orElse(0))))
        .build();
  }

  /** Counts the iterations that a lost drone left running as interrupted. */
  private static IterationTotals settled(IterationTotals totals) {
    return IterationTotalsBuilder.builder(totals)
        .interrupted(totals.started() - totals.succeeded() - totals.failed())
        .build();
  }

  static long nanos(double seconds) {
    return Math.round(seconds * 1e9);
  }

  /** Records a drone's share of the history, and makes a snapshot after each second. */
  private final class Drone {
    private final int index;
    private final MetricsRecorder recorder =
        new MetricsRecorder(0, plan.thresholdNames(), text -> text);
    private final PriorityQueue<Event> events =
        new PriorityQueue<>(Comparator.comparingDouble(Event::time));
    private final NavigableSet<Trip> running =
        new TreeSet<>(
            Comparator.comparingDouble(Trip::due)
                .thenComparing(trip -> trip.load().name())
                .thenComparingInt(Trip::user));
    private final RandomGenerator noise;
    private final double end;
    private double probeDue;
    private int second;

    Drone(int index) {
      this.index = index;
      this.noise = new SplittableRandom(index);
      this.probeDue = plan.measuredFrom();
      history.calls().stream().filter(call -> call.trip().drone() == index).forEach(this::schedule);
      history.drops().stream().filter(drop -> drop.drone() == index).forEach(this::schedule);
      history.pauses().stream().filter(it -> it.trip().drone() == index).forEach(this::schedule);
      double last = events.stream().mapToDouble(Event::time).max().orElse(0);
      this.end = generator.thawed(index, Math.max(last, design.end()) + 0.005);
    }

    Sent next() {
      double now = Math.min(end, generator.thawed(index, second + 1 + SNAPSHOT_DELAY));
      while (!events.isEmpty() && events.peek().time <= now) {
        events.poll().record.run();
      }
      probeUpTo(now);
      if (now == end) {
        return new Sent(
            now,
            index,
            recorder.cutAll((int) Math.max(second + 1, Math.ceil(now)), DroneHealthData.UNKNOWN),
            true);
      }
      second = (int) (now - SNAPSHOT_DELAY + 1e-9);
      long oldest = running.isEmpty() ? 0 : nanos(now - running.first().due()) / 1_000;
      return new Sent(
          now,
          index,
          recorder.cut(second, DroneHealthData.UNKNOWN, running.size(), running.size(), oldest),
          false);
    }

    private void probeUpTo(double now) {
      while (probeDue <= now) {
        double woke = generator.sleep(index, probeDue, noise);
        for (; probeDue <= Math.min(now, woke); probeDue += 0.01) {
          double late = Math.max(0, woke - probeDue - generator.tick()); // as TimerProbe does
          recorder.wakeUpLag(nanos(probeDue), nanos(late));
          recorder.stoodStill(nanos(generator.thawed(index, probeDue) - probeDue));
        }
      }
    }

    private void schedule(History.Drop drop) {
      boolean warm = drop.due() < drop.load().warmUpEnd();
      WorkloadRecorder counts = recorder.workload(drop.load().name());
      DropReason cause = drop.isAtLimit() ? DropReason.LIMIT : DropReason.GENERATOR;
      events.add(new Event(drop.time(), () -> counts.planned(warm, nanos(drop.due()))));
      events.add(new Event(drop.time(), () -> counts.dropped(warm, cause, nanos(drop.time()), 1)));
    }

    private void schedule(History.Pause pause) {
      Load load = pause.trip().load();
      WorkloadRecorder counts = recorder.workload(load.name());
      double woke = pause.to() + pause.late();
      if (pause.to() >= load.warmUpEnd() && pause.to() <= load.end()) {
        long late = nanos(Math.max(0, pause.late() - generator.tick()));
        events.add(new Event(woke, () -> counts.paused(late)));
      }
      if (pause.isAfterFailure()) {
        long lost = nanos(load.overlap(pause.from(), pause.to()));
        events.add(new Event(woke, () -> counts.lostToFailure(lost)));
      }
    }

    private void schedule(Call call) {
      if (call.type() == Type.ITERATION) {
        events.add(new Event(call.trip().start(), () -> begin(call.trip())));
      }
      if (call.type() == Type.ITERATION || call.result() != Result.CUT_OFF) {
        events.add(new Event(call.end(), () -> record(call)));
      }
    }

    private void begin(Trip trip) {
      running.add(trip);
      boolean warm = trip.due() < trip.load().warmUpEnd();
      WorkloadRecorder counts = recorder.workload(trip.load().name());
      counts.planned(warm, nanos(trip.due()));
      counts.started(warm, nanos(trip.start()));
      if (!warm && !trip.load().hasUsers()) {
        recorder.lag(nanos(trip.start()), nanos(trip.start() - trip.due()));
      }
    }

    private void record(Call call) {
      Trip trip = call.trip();
      Load load = trip.load();
      MeasuredPeriod period = new MeasuredPeriod(nanos(load.warmUpEnd()), nanos(load.end()), false);
      ScenarioRecorder scenario = recorder.scenario(load.name(), trip.journey().name(), period);
      ScenarioRecorder.Call recorded = recorded(call);
      switch (call.type()) {
        case REQUEST -> recordRequest(scenario, call);
        case UNTIMED -> {
          scenario.recordUntimed(recorded, call.isWarmUp());
          if (call.failed()) {
            String group = call.step().group();
            ScenarioRecorder.Step step = group.isEmpty() ? null : scenario.step(null, group, null);
            recordError(scenario, step, call);
          }
        }
        case GROUP -> scenario.recordGroup(scenario.step(null, call.name(), null), recorded);
        case ITERATION -> {
          running.remove(trip);
          scenario.ended(recorded, call.isWarmUp(), nanos(trip.start() - trip.due()));
          if (call.result() == Result.STUCK) {
            scenario.stuck();
          } else if (call.result() == Result.CUT_OFF) {
            scenario.interrupted(
                nanos(call.end() - call.lap()),
                trip.journey().loop() == Design.Loop.WHILE_ACTIVE,
                false);
          }
        }
      }
    }

    private void recordError(ScenarioRecorder scenario, ScenarioRecorder.Step step, Call call) {
      Throwable error = FAILURES.get(call.result());
      scenario.error(step, error, call.isWarmUp(), "", 0, call.trip().user(), List.of(), () -> 0);
    }

    private void recordRequest(ScenarioRecorder scenario, Call call) {
      Load load = call.trip().load();
      String group = call.step().group();
      ScenarioRecorder.Step step =
          scenario.step(
              group.isEmpty() ? null : scenario.step(null, group, null), call.name(), null);
      scenario.recordRequest(step, recorded(call), Reply.NONE);
      if (call.failed()) {
        recordError(scenario, step, call);
      }
      if (call.failed() && load.hasUsers()) {
        recorder.workload(load.name()).lostToFailure(nanos(load.overlap(call.begin(), call.end())));
      }
      if (call.isChecked()) {
        scenario.check(call.name(), nanos(call.end()), call.harm() != History.Harm.WRONG, false);
      }
    }
  }

  private static ScenarioRecorder.Call recorded(Call call) {
    IterationOutcome ended = call.failed() ? IterationOutcome.FAILED : IterationOutcome.SUCCEEDED;
    return new ScenarioRecorder.Call(
        call.result() == Result.CUT_OFF ? IterationOutcome.INTERRUPTED : ended,
        FAILURES.get(call.result()),
        nanos(call.begin()),
        nanos(call.end()),
        nanos(call.took()));
  }
}
