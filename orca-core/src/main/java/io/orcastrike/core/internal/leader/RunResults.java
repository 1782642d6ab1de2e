package io.orcastrike.core.internal.leader;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Inspection.PlannedDisruption;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.LeakNames;
import io.orcastrike.core.internal.ledger.WriteHistory;
import io.orcastrike.core.internal.load.DisruptionEvent;
import io.orcastrike.core.internal.load.Partition;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.DroneAggregator;
import io.orcastrike.core.internal.metrics.IndexedStats;
import io.orcastrike.core.internal.metrics.JudgedSnapshots;
import io.orcastrike.core.internal.metrics.RunAggregator;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.metrics.StatsTree;
import io.orcastrike.core.internal.probe.CostHistory;
import io.orcastrike.core.internal.probe.ProbeBatch;
import io.orcastrike.core.internal.probe.ProbeTotals;
import io.orcastrike.core.internal.probe.TargetHistory;
import io.orcastrike.core.internal.verdict.Evaluation;
import io.orcastrike.core.internal.verdict.IdleWorkloads;
import io.orcastrike.core.internal.verdict.LoadPeriods;
import io.orcastrike.core.internal.verdict.Measurements;
import io.orcastrike.core.internal.verdict.Recoveries;
import io.orcastrike.core.internal.verdict.RunEnd;
import io.orcastrike.core.internal.verdict.RunEvaluator;
import io.orcastrike.core.internal.verdict.ThresholdParts;
import io.orcastrike.core.internal.verdict.Verified;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DroneLoss;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.Interval;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.DroneResultDataBuilder;
import io.orcastrike.result.internal.DroneStatusData;
import io.orcastrike.result.internal.ProgressDataBuilder;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.period.ExcusedPeriods;
import io.orcastrike.result.internal.wording.FaultWording;
import io.orcastrike.result.internal.wording.TestFault;
import io.orcastrike.spi.Analysis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Merges what the drones send, hands each second to the evaluation, and converts both into the
 * records of a result.
 *
 * <p>Used by one thread at a time.
 */
public final class RunResults {
  private static final int SHOWN_SECONDS = 60;

  private final Supplier<RunPlan> plan;
  private final List<String> names;
  private final Consumer<Interval> seconds;
  private final RunAggregator aggregation;

  /** The aggregation without the excused periods; the same object if there are none. */
  private final RunAggregator judged;

  /** The measurements of the excused periods, by the names of their disruptions. */
  private final Map<String, Supplier<Measurements>> excused = new HashMap<>();

  /**
   * The aggregations that thresholds with {@code during} judge, which go on while the code runs.
   */
  private final Map<String, RunAggregator> during = new HashMap<>();

  private final RunEvaluator evaluator;

  private final Recoveries recoveries;
  private final WriteHistory writes;
  private final TargetHistory target;
  private final ThresholdParts parts;
  private final CostHistory costs;
  private ProbeTotals probed = ProbeTotals.none();
  private List<String> cutShort = List.of();
  private boolean seeksLeaks;
  private boolean watchesThresholds = true;

  /** How many disruptions have begun or still may. The others excuse nothing. */
  private int disruptions;

  /**
   * Creates the results of a run.
   *
   * @param plan returns the plan with the starts that are known by now
   * @param names of the drones, in the order of the team
   * @param maxLag delays of the drones up to this are ignored
   * @param seconds receives each second of all drones together
   */
  public RunResults(
      Supplier<RunPlan> plan, List<String> names, Duration maxLag, Consumer<Interval> seconds) {
    this.plan = () -> plan.get().withDisruptions(disruptions);
    this.disruptions = plan.get().disruptions().size();
    this.names = List.copyOf(names);
    this.seconds = seconds;
    this.evaluator = new RunEvaluator(plan.get(), maxLag, this::during);
    this.target = new TargetHistory(plan.get().targetMetrics(), plan.get().measuredFrom());
    this.parts = new ThresholdParts(plan.get().thresholds());
    this.costs = new CostHistory(target, plan.get().measuredFrom(), plan.get().excused());
    this.recoveries = new Recoveries(plan.get(), maxLag);
    this.writes =
        new WriteHistory(
            Inspection.ledgers(plan.get().plan()), names.size(), Runtime.getRuntime().maxMemory());
    this.aggregation = new RunAggregator(names.size(), plan.get().thresholdNames(), this::covered);
    if (plan.get().disruptions().isEmpty()) {
      this.judged = aggregation;
    } else {
      this.judged = follower(this::judge, new JudgedSnapshots(() -> this.plan.get().excused())::of);
      plan.get().disruptions().forEach(this::aggregateExcusedPeriod);
    }
  }

  private void aggregateExcusedPeriod(PlannedDisruption disruption) {
    String name = disruption.name();
    int index = excused.size();
    ExcusedPeriods.Span span = plan.get().excused().spans().get(index);
    RunAggregator of =
        follower(
            (_, _) -> {}, (_, all) -> JudgedSnapshots.excused(plan.get().excused(), index, all));
    excused.put(name, () -> measurements(of, periods(of, plan.get().during(span))));
    if (plan.get().thresholds().stream().anyMatch(it -> it.during().equals(Optional.of(name)))) {
      during.put(
          name,
          follower(
              (second, _) -> evaluator.addDuring(name, periodsDuring(name), second),
              (_, all) ->
                  JudgedSnapshots.excused(
                      new ExcusedPeriods(List.of(recoveries.during(name))), 0, all)));
    }
  }

  private RunAggregator follower(RunAggregator.Listener listener, RunAggregator.Part part) {
    RunAggregator follower = new RunAggregator(names.size(), plan.get().thresholdNames(), listener);
    aggregation.forwardTo(follower, part);
    return follower;
  }

  private void judge(Second second, Interval unused) {
    evaluator.add(periods(judged), second);
  }

  private void covered(Second second, Interval interval) {
    if (judged == aggregation) {
      judge(second, interval);
    } else {
      recoveries.add(periods(aggregation), second);
    }
    target.add(
        interval,
        second.counts().times(key -> key.kind() == SeriesKey.Kind.REQUEST),
        second.counts().triggerMicros(),
        target.hasSeries() ? parts.times(second) : Map.of());
    seconds.accept(interval);
  }

  /** Returns the aggregation, which takes the drones' snapshots. */
  public RunAggregator aggregation() {
    return aggregation;
  }

  /** Returns the history, which takes the writes in the drones' snapshots. */
  public WriteHistory writes() {
    return writes;
  }

  /** Adds what the probes have recorded. */
  public void add(ProbeBatch batch) {
    target.add(batch);
    costs.add(batch);
  }

  /** Notes what the code of a disruption has done. */
  public void add(DisruptionEvent event) {
    recoveries.add(event);
    if (event.state() == DisruptionResult.State.NOT_BEGUN) {
      disruptions--;
    }
  }

  /** Adds what the probes hand over at the end. */
  public void add(ProbeTotals totals) {
    probed = totals;
    target.add(totals);
  }

  /** Keeps thresholds from ending the run, and out of its progress. */
  void ignoreThresholdsDuringLoad() {
    watchesThresholds = false;
  }

  /** Returns the first threshold that demands the run to end now. */
  public Optional<Threshold> abortDemanded() {
    return watchesThresholds ? evaluator.abortDemanded() : Optional.empty();
  }

  /**
   * Gives up the rest of the run if all its users have left.
   *
   * @return true, at most once, if the caller must now stop the drones
   */
  boolean cutShortIfIdle() {
    if (!cutShort.isEmpty()) {
      return false;
    }
    cutShort = new IdleWorkloads(plan.get(), aggregation.drones()).find();
    return !cutShort.isEmpty();
  }

  /**
   * Returns the run's progress.
   *
   * @param heard tells whether a drone's heartbeats arrive
   * @param losses drones that were lost
   */
  public Progress progress(
      String runId,
      Duration elapsed,
      Duration planned,
      Progress.State state,
      boolean isLeaderBehind,
      IntPredicate heard,
      List<DroneLoss> losses) {
    List<Progress.DroneStatus> drones = new ArrayList<>();
    long oldestMicros = 0;
    for (int i = 0; i < names.size(); i++) {
      DroneAggregator sum = aggregation.drones().get(i);
      oldestMicros = Math.max(oldestMicros, sum.isFinished() ? 0 : sum.last().oldestMicros());
      drones.add(
          new DroneStatusData(
              names.get(i),
              heard.test(i),
              !isLeaderBehind && !sum.isFinished() && sum.covered() + 3 < elapsed.toSeconds(),
              sum.isFinished() ? 0 : sum.last().inFlight(),
              DroneHealthData.ifKnown(sum.last().health()),
              LongStream.concat(
                      sum.lag().percentile(99).stream(), sum.wakeUpLag().percentile(99).stream())
                  .max()));
    }
    Measurements run = measurements(judged);
    Stream<ThresholdResult> thresholds =
        Stream.concat(
            recoveries.thresholdsSoFar(() -> measurements(aggregation)).stream(),
            watchesThresholds ? evaluator.thresholds(run).stream() : Stream.empty());
    return ProgressDataBuilder.builder()
        .runId(runId)
        .elapsed(elapsed)
        .planned(planned)
        .hasOnlyUsers(!plan.get().hasArrivals())
        .state(state)
        .isLeaderBehind(isLeaderBehind)
        .isWarmingUp(
            state == Progress.State.RUNNING && elapsed.toSeconds() < plan.get().measuredFrom())
        .iterationTotals(aggregation.whole().totals(_ -> true, true))
        .rates(new MeasuredRates(run).rates())
        .measured(run.measured())
        .recent(aggregation.recent())
        .targetSeries(target.series(target.seconds() - SHOWN_SECONDS))
        .oldestRunning(Duration.ofNanos(oldestMicros * 1_000))
        .thresholds(thresholds.toList())
        .disruptions(recoveries.results(run.periods(), this::excused, order()::checks))
        .errors(aggregation.whole().errors())
        .checks(order().checks(run.whole().checks()))
        .counters(judged.counters())
        .distributions(run.whole().distributions())
        .drones(drones)
        .losses(losses)
        .invalid(
            evaluator.invalid(run).stream()
                .map(new FaultWording(names.size())::sentence)
                // Without advice: the next step depends on the verdict, so the answer gives it.
                .map(FaultWording.Words::text)
                .toList())
        .build();
  }

  /** Evaluates only the thresholds of ledgers and final checks, for iterations outside of a run. */
  public List<ThresholdResult> finalThresholds(Verified verified) {
    return evaluator.finalThresholds(measurements(judged), verified);
  }

  /** Begins a drone's result with what the drone measured. */
  public DroneResultDataBuilder drone(int drone) {
    DroneAggregator sum = judged.drones().get(drone);
    return DroneResultDataBuilder.builder()
        .number(drone)
        .name(names.get(drone))
        .requests(sum.requests())
        .failedRequests(sum.failedRequests())
        .requestTimesMicros(sum.requestTimes().packed())
        .lagMicros(sum.lag())
        .wakeUpLagMicros(sum.wakeUpLag())
        .health(DroneHealthData.ifKnown(sum.worst()));
  }

  /** Evaluates a run that has ended, and returns a report of what was measured. */
  public RunReport report(RunInfo info, RunEnd end, List<DroneResult> drones) {
    costs.end();
    seeksLeaks = drones.stream().anyMatch(drone -> drone.setup().containsKey(LeakNames.SETUP));
    StatsTree tree = new StatsTree(order().series(aggregation.series()), aggregation.points());
    Measurements run =
        measurements(
            judged, periods(judged), judged == aggregation ? tree : withJudgedSeries(tree));
    Stats warmUp = tree.warmUp(run.periods()::warmUp);
    Evaluation evaluation =
        evaluator.evaluate(
            run,
            warmUp,
            end,
            aggregation.mergedNames(),
            recoveries.thresholds(() -> measurements(aggregation), end),
            recoveries::withoutBlame);
    Analysis.Result diagnosis =
        probed
            .analyses()
            .analyze(
                new Analysis.Run(
                    target.load(run.plan().measuredFrom()),
                    target.series(0),
                    parts.failed(evaluation.thresholds()),
                    waits(),
                    run.costs(),
                    costs.countedUntil()));

    RunReport report =
        RunReportData.builder(info, evaluation.verdict())
            .validity(evaluation.validity())
            .faults(
                Stream.concat(evaluation.faults().stream(), diagnosis.faults().stream()).toList())
            .elapsed(end.loadTime().orElse(Duration.ofSeconds(aggregation.covered())))
            .iterationTotals(end.totals())
            .workloadTotals(end.workloads())
            .rates(new MeasuredRates(run).rates())
            .measured(run.measured())
            .warmUp(warmUp)
            .thresholds(evaluation.thresholds())
            .disruptions(recoveries.results(run.periods(), this::excused, order()::checks))
            .errors(aggregation.whole().errors())
            .slowest(aggregation.whole().slowest())
            .slowestTraced(aggregation.slowestTraced())
            .checks(order().checks(run.whole().checks()))
            .connections(run.whole().connections(run.measured()))
            .redirects(run.whole().redirects(run.measured()))
            .counters(judged.counters())
            .distributions(run.whole().distributions())
            .drones(drones)
            .timeline(aggregation.intervals())
            .probes(probed.probes())
            .costs(run.costs())
            .statements(diagnosis.statements())
            .targetSeries(target.thinned())
            .findings(diagnosis.findings())
            .requestLocations(diagnosis.requestLocations())
            .profiles(diagnosis.profiles())
            .ledgers(end.verified().ledgers())
            .losses(end.losses())
            .build();
    return report.verdict() == Verdict.FAILED && TestFault.explainAll(report)
        ? RunReportData.toBuilder(report).verdict(Verdict.INCONCLUSIVE).build()
        : report;
  }

  private Set<String> waits() {
    return aggregation.series().stream()
        .filter(each -> each.waits() > 0)
        .map(each -> each.key().step())
        .collect(Collectors.toSet());
  }

  private PlanOrder order() {
    return PlanOrder.of(plan.get().plan(), aggregation.journeyOrder());
  }

  /** Keeps all series of a tree, so that the points of the excused periods can still be drawn. */
  private StatsTree withJudgedSeries(StatsTree all) {
    Map<SeriesKey, SeriesStats> byKey =
        judged.series().stream().collect(Collectors.toMap(SeriesStats::key, each -> each));
    return new StatsTree(
        all.series().stream()
            .map(it -> byKey.getOrDefault(it.key(), new SeriesStats(it.key(), Distribution.EMPTY)))
            .toList(),
        all.points());
  }

  private Measurements measurements(RunAggregator of) {
    return measurements(of, periods(of));
  }

  private Measurements measurements(RunAggregator of, LoadPeriods periods) {
    return measurements(of, periods, new StatsTree(order().series(of.series())));
  }

  /** Returns the measurements of a disruption's excused period. */
  private Measurements excused(String disruption) {
    return Objects.requireNonNull(excused.get(disruption)).get();
  }

  private Measurements during(String disruption) {
    return measurements(Objects.requireNonNull(during.get(disruption)), periodsDuring(disruption));
  }

  private LoadPeriods periodsDuring(String disruption) {
    RunPlan seen = plan.get().during(recoveries.during(disruption));
    return periods(Objects.requireNonNull(during.get(disruption)), seen);
  }

  private LoadPeriods periods(RunAggregator of) {
    return periods(of, plan.get());
  }

  private LoadPeriods periods(RunAggregator of, RunPlan seen) {
    Map<String, Double> stopped = new HashMap<>();
    return new LoadPeriods(seen, name -> stopped.computeIfAbsent(name, _ -> stopped(of, name)));
  }

  /** Returns the second at which the last drone stopped a workload, or else the present one. */
  private double stopped(RunAggregator of, String workload) {
    Schedule schedule = plan.get().schedule(workload);
    double last = 0;
    for (int i = 0; i < names.size(); i++) {
      DroneAggregator drone = of.drones().get(i);
      Long micros = drone.last().stoppedMicros().get(workload);
      if (micros != null) {
        last = Math.max(last, micros / 1e6);
      } else if (schedule.includes(new Partition(i, names.size()))) {
        last = Math.max(last, drone.isFinished() ? drone.covered() : of.covered());
      }
    }
    return last;
  }

  private Measurements measurements(RunAggregator of, LoadPeriods periods, StatsTree tree) {
    ExcusedPeriods without = of == aggregation ? ExcusedPeriods.NONE : periods.plan().excused();
    return new Measurements(
        periods,
        new IndexedStats(tree.measured(periods::measured, without)),
        of.whole(),
        of.drones(),
        names,
        target,
        costs.results(probed),
        cutShort,
        seeksLeaks);
  }
}
