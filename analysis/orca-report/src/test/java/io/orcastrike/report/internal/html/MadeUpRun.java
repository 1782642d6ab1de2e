package io.orcastrike.report.internal.html;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Interval;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.DroneResultData;
import io.orcastrike.result.internal.ErrorGroupData;
import io.orcastrike.result.internal.FailurePeriodData;
import io.orcastrike.result.internal.IntervalDataBuilder;
import io.orcastrike.result.internal.IterationTotalsBuilder;
import io.orcastrike.result.internal.LoadPeriod;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.SlowIterationDataBuilder;
import io.orcastrike.result.internal.SlowStepData;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.testkit.SampleReports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A deterministic, made-up run with log-normal latencies and a stall in the middle.
 *
 * <p>Used by one thread at a time.
 */
public final class MadeUpRun {
  private static final int[] GRAINS = {1, 5, 10, 30, 60, 300, 900, 3600};

  private final int seconds;
  private final List<String> names;
  private final int stepsEach;
  private final int valuesEach;
  private final double slowness;
  private final int grain;
  private final int cell;
  private final DistributionBuilder[] cells;

  private MadeUpRun(
      int seconds, List<String> names, int stepsEach, int valuesEach, double slowness) {
    this.seconds = seconds;
    this.names = names;
    this.stepsEach = stepsEach;
    this.valuesEach = valuesEach;
    this.slowness = slowness;
    this.grain = IntStream.of(GRAINS).filter(any -> any * 120 >= seconds).findFirst().orElse(3600);
    this.cell = (seconds + 599) / 600;
    this.cells = builders((seconds + cell - 1) / cell);
  }

  /** Returns a run of two scenarios with three steps each. */
  public static RunReport of(int seconds) {
    return of(seconds, List.of("browse", "checkout"), 3, 60, 1);
  }

  /** Returns a run of the same plan as {@link #of(int)}, so many times as slow. */
  static RunReport slower(int seconds, double slowness) {
    return of(seconds, List.of("browse", "checkout"), 3, 60, slowness);
  }

  /** Returns a run with a scenario for each name, from which all other names are made. */
  static RunReport of(
      int seconds, List<String> names, int stepsEach, int valuesEach, double slowness) {
    return new MadeUpRun(seconds, names, stepsEach, valuesEach, slowness).report();
  }

  private static DistributionBuilder[] builders(int many) {
    return IntStream.range(0, many)
        .mapToObj(_ -> new DistributionBuilder())
        .toArray(DistributionBuilder[]::new);
  }

  private RunReport report() {
    Stats run = StatsData.run(IntStream.range(0, names.size()).mapToObj(this::scenario).toList());
    long succeeded = run.iterations().succeeded();
    long failed = run.iterations().failed();
    Distribution lag = run.children().getFirst().step(stepName(0, stepsEach - 1)).timesMicros();
    IterationTotals totals =
        IterationTotalsBuilder.builder()
            .planned(succeeded + failed + 7)
            .started(succeeded + failed)
            .succeeded(succeeded)
            .failed(failed)
            .dropped(new IterationTotals.Dropped(7, 0, 0))
            .build();
    String any = names.get(0);
    RunReport sample = SampleReports.named(any);
    return RunReportData.toBuilder(sample)
        .info(RunInfoData.toBuilder(sample.info()).planned(Duration.ofSeconds(seconds)).build())
        .faults(
            List.of(
                new Fault.ThresholdNotPassed(thresholds(any).getFirst()),
                new Fault.Message(Fault.Topic.TEST, any)))
        .elapsed(Duration.ofMillis(seconds * 1_000L + 7))
        .iterationTotals(totals)
        .workloadTotals(Map.of("load", totals))
        .measured(run)
        .thresholds(thresholds(any))
        .errors(names.stream().limit(100).map(this::error).toList())
        .slowest(names.stream().limit(200).map(this::slow).toList())
        .slowestTraced(names.stream().limit(200).map(this::slow).toList())
        .drones(sample.drones().stream().map(drone -> late(drone, lag)).toList())
        .timeline(timeline())
        .build();
  }

  private Stats scenario(int number) {
    List<Stats> parts = new ArrayList<>(List.of(node(Stats.Kind.ITERATIONS, "", number, true)));
    for (int step = 0; step < stepsEach; step++) {
      parts.add(node(Stats.Kind.REQUEST, stepName(number, step), number + step, step == 0));
    }
    return StatsData.scenario(names.get(number), parts);
  }

  private String stepName(int scenario, int step) {
    return stepsEach == 1 ? names.get(scenario) : names.get(scenario) + " " + step;
  }

  private static DroneResult late(DroneResult drone, Distribution lag) {
    return DroneResultData.toBuilder(drone).lagMicros(lag).build();
  }

  /** Returns a node. Of iterations, one fails in each point. */
  private Stats node(Stats.Kind kind, String name, int number, boolean waits) {
    SplittableRandom random = new SplittableRandom(31L * number);
    boolean isIteration = kind == Stats.Kind.ITERATIONS;
    DistributionBuilder all = new DistributionBuilder();
    List<Stats.Point> points = new ArrayList<>();
    for (int from = 0; from < seconds; from += grain) {
      int to = Math.min(from + grain, seconds);
      DistributionBuilder times = new DistributionBuilder();
      int values = Math.max(1, Math.min(valuesEach * (to - from), 6 * valuesEach));
      for (int i = 0; i < values; i++) {
        double at = from + (double) i * (to - from) / values;
        double micros = (isIteration ? 3 : 1) * (4_000 + 1_500 * (number % 7)) * slowness;
        long took =
            (long) (micros * Math.exp(0.35 * random.nextGaussian())) + (waits ? waited(at) : 0);
        times.record(took);
        if (isIteration) {
          cells[Math.min(cells.length - 1, (int) at / cell)].record(took);
        }
      }
      points.add(new Stats.Point(from, to, values, isIteration ? 1 : 0, times.build()));
      all.add(times);
    }
    return StatsData.builder(kind, name)
        .succeeded(all.count())
        .failed(isIteration ? points.size() : 0)
        .served(OptionalLong.of(all.count()))
        .periods(List.of(new LoadPeriod("load", 0, seconds)))
        .timesMicros(all.build())
        .points(points)
        .build();
  }

  /** Around the middle of the run the target stands still for a twentieth of it. */
  private long waited(double at) {
    double since = at - seconds / 2.0;
    double stall = seconds / 20.0;
    return since >= 0 && since < stall ? (long) (1e6 * Math.min(2, stall - since)) : 0;
  }

  private List<Interval> timeline() {
    List<Interval> intervals = new ArrayList<>();
    for (int i = 0; i < cells.length; i++) {
      long ended = cells[i].count();
      intervals.add(
          IntervalDataBuilder.builder()
              .fromSecond(i * cell)
              .toSecond(Math.min((i + 1) * cell, seconds))
              .dueIterations(ended + 2)
              .startedIterations(ended + 1)
              .succeededIterations(ended)
              .failedIterations(i % 9 == 0 ? names.size() : 0)
              .droppedIterations(i % 50 == 0 ? 1 : 0)
              .users(i % 20)
              .iterationTimesMicros(cells[i].build())
              .succeededRequests(ended)
              .requestTimesMicros(cells[i].build())
              .failedRequests(i % 9 == 0 ? names.size() : 0)
              .build());
    }
    return intervals;
  }

  private static List<ThresholdResult> thresholds(String any) {
    return List.of(
        ThresholdResultData.builder(
                Metric.p99().scenario(any).below(Duration.ofMillis(100)), Origin.PLAN, State.FAILED)
            .observed(OptionalDouble.of(1_870))
            .period(
                Optional.of(
                    new FailurePeriodData(
                        Duration.ofSeconds(30), Optional.empty(), 0, 0, false, false, List.of())))
            .remark(new Remark.Quoted(any))
            .build(),
        ThresholdResultData.builder(Threshold.parse("errorRate < 5%"), Origin.PLAN, State.PASSED)
            .observed(OptionalDouble.of(0.011))
            .build(),
        ThresholdResultData.builder(
                Threshold.parse("p95(step export) < 1 s"), Origin.PLAN, State.NO_DATA)
            .remark(new Remark.Quoted("no measurements for this threshold's metric"))
            .build());
  }

  private ErrorGroup error(String name) {
    return new ErrorGroupData(
        new ErrorKey(name, name, "java.io.IOException", 503, name),
        3,
        2,
        seconds - 2,
        List.of("refused: " + name, name + " 1", name + " 2"),
        "HTTP/1.1 503 Service Unavailable\n" + name,
        List.of(),
        List.of(),
        List.of(
            new ErrorGroup.Example(
                name,
                48_213,
                13,
                name.substring(0, Math.min(name.length(), SlowIteration.MAX_TEXT_LENGTH)))));
  }

  private SlowIteration slow(String name) {
    String text = name.substring(0, Math.min(name.length(), SlowIteration.MAX_TEXT_LENGTH));
    SlowIteration.Step step =
        new SlowStepData(text, false, IterationOutcome.FAILED, 1_000, 1_869_000);
    return SlowIterationDataBuilder.builder()
        .workload("load")
        .scenario(name)
        .number(names.indexOf(name))
        .user(7)
        .drone(1)
        .beganMicros(seconds * 500_000L)
        .tookMicros(1_870_000 - names.indexOf(name))
        .outcome(IterationOutcome.FAILED)
        .trace(text)
        .steps(Collections.nCopies(SlowIteration.MAX_STEPS, step))
        .moreSteps(3)
        .build();
  }
}
