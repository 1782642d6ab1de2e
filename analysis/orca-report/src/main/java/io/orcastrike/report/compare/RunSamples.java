package io.orcastrike.report.compare;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.report.internal.parameter.RunLoad;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.WorkloadResult;
import io.orcastrike.result.internal.CustomValuesData;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.period.ExcusedPeriods;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The measurements of a run, excluding warm-up. */
final class RunSamples {
  /** The significance threshold, in standard deviations. */
  static final double SURE = 3;

  /** The maximum number of time spans for estimating the variance. */
  static final int MAX_PIECES = 21;

  /** Arrival rates that differ by no more than this share allow throughputs to be compared. */
  private static final double SAME_RATE = 0.01;

  private final RunReport report;
  private final Distribution lateStarts;
  private final Distribution lateWakeUps;
  private final Map<Selector, Stats> selected = new HashMap<>();
  private final Map<Optional<String>, Map<String, Stats>> measuredSteps = new HashMap<>();
  private final Map<Optional<String>, Map<String, Stats>> warmUpSteps = new HashMap<>();
  private final Map<Selector, List<Distribution>> piecesByKey = new HashMap<>();

  RunSamples(RunReport report) {
    this(report, true);
  }

  RunSamples(RunReport report, boolean subtractsLag) {
    this.report = report;
    this.lateStarts = subtractsLag ? ofDrones(DroneResult::lagMicros) : Distribution.EMPTY;
    this.lateWakeUps = subtractsLag ? ofDrones(DroneResult::wakeUpLagMicros) : Distribution.EMPTY;
  }

  private Distribution ofDrones(Function<DroneResult, Distribution> times) {
    DistributionBuilder all = new DistributionBuilder();
    report.drones().stream().map(times).forEach(all::add);
    return all.build();
  }

  /** Returns the scenarios in which a measured request succeeded or failed, in the plan's order. */
  static Set<String> scenarios(RunReport report) {
    return report.measured().children().stream()
        .filter(each -> each.succeeded() + each.failed() > 0)
        .map(Stats::name)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** Returns a key for each name of a scenario's requests and groups. */
  List<Selector> steps(String scenario) {
    return Stream.of(report.measured(), report.warmUp())
        .flatMap(run -> Subjects.stepNames(run.scenario(scenario)))
        .distinct()
        .filter(name -> !name.equals(Stats.OTHER))
        .map(name -> Subjects.step(scenario, name))
        .toList();
  }

  /** Returns the figures that a threshold would judge. */
  Stats measured(Selector key) {
    return selected.computeIfAbsent(key, _ -> select(report.measured(), measuredSteps, key));
  }

  /** Finds all steps of a scenario at once, since a search for one visits all others. */
  private static Stats select(
      Stats run, Map<Optional<String>, Map<String, Stats>> stepsByScenario, Selector key) {
    if (key.scope() != Selector.Scope.STEP) {
      return StatsData.select(run, key);
    }
    Stats step =
        stepsByScenario
            .computeIfAbsent(
                key.scenario(), name -> StatsData.steps(name.map(run::scenario).orElse(run)))
            .get(key.step().orElseThrow());
    return step == null ? StatsData.select(run, key) : step;
  }

  /** Returns a figure of the measured load plus that of the warm-up. */
  double total(Selector key, ToDoubleFunction<Stats> figure) {
    return figure.applyAsDouble(measured(key))
        + figure.applyAsDouble(select(report.warmUp(), warmUpSteps, key));
  }

  /** Returns how many ended in any way, including warm-up. */
  double total(Selector key) {
    return total(key, Stats::count);
  }

  /** Tells whether it failed at least once and never succeeded, including warm-up. */
  boolean hasOnlyFailed(Selector key) {
    return total(key, Stats::failed) > 0 && total(key, Stats::succeeded) == 0;
  }

  /** Returns the mean length of a scenario's iterations, as a share of its measured load. */
  double relativeLength(String scenario) {
    Selector key = Subjects.iterations(scenario);
    double seconds =
        total(
            key,
            each ->
                (each.timesMicros().sum() + each.failureTimesMicros().sum()) / 1e6
                    + each.paused().toMillis() / 1e3);
    return seconds / total(key) / seconds(measured(Subjects.requests(scenario)));
  }

  /** Tells whether more iterations were cut off than succeeded, as in an endless loop. */
  boolean isCutOff(String scenario) {
    return total(Subjects.iterations(scenario), each -> each.interrupted() - each.succeeded()) > 0;
  }

  /** Tells whether another run planned the same duration and warm-up. */
  boolean hasSameTiming(RunSamples other, String scenario) {
    // A fixed number of iterations is measured for as long as the target needs.
    return report.info().planned().equals(other.report.info().planned())
        && (endedEarly()
            || other.endedEarly()
            || Math.abs(
                    seconds(measured(Subjects.requests(scenario)))
                        - other.seconds(other.measured(Subjects.requests(scenario))))
                < 1);
  }

  private boolean endedEarly() {
    return report.elapsed().plusSeconds(1).compareTo(report.info().planned()) < 0;
  }

  EventShare errors(Selector key) {
    return new EventShare(measured(key).failed(), measured(key).count());
  }

  List<CheckResult> checks(String scenario) {
    return report.checks().stream().filter(check -> check.scenario().equals(scenario)).toList();
  }

  /** Returns which share of the checks of that name failed. */
  EventShare failed(CheckResult like) {
    return report.checks().stream()
        .filter(check -> check.scenario().equals(like.scenario()))
        .filter(check -> check.name().equals(like.name()))
        .map(check -> new EventShare(check.failed(), check.failed() + check.passed()))
        .findFirst()
        .orElse(new EventShare(0, 0));
  }

  /** Returns the latencies for evaluating a percentile. */
  LatencySample times(Selector key, double percent) {
    // A stored distribution is packed, and a comparison reads it hundreds of times.
    Distribution unpacked = new DistributionBuilder().add(measured(key).timesMicros()).build();
    return new LatencySample(unpacked, pieces(key), measured(key).failed(), delay(percent), 1);
  }

  /**
   * Returns a custom distribution for evaluating a percentile, as if its unit were the millisecond.
   * Lag is subtracted only if it is.
   */
  LatencySample values(String name, double percent, boolean isMillis) {
    Distribution scaled =
        report.distributions().get(name) instanceof CustomValuesData values
            ? new DistributionBuilder().add(values.scaled()).build()
            : Distribution.EMPTY;
    return new LatencySample(
        scaled, List.of(), 0, isMillis ? delay(percent) : 0, 1e3 / CustomValuesData.SCALE, true);
  }

  /** Returns a percentile of the successes; NaN if there are none. */
  double millis(Selector key, double percent) {
    return Formats.toMillis(measured(key).timesMicros().percentile(percent));
  }

  /** Returns p50 of the last third of the run, divided by that of the first. */
  double growth(Selector key) {
    return atLast(key).percentile(50) / atFirst(key).percentile(50);
  }

  /** Returns the latencies of the first third of the run, for evaluating p50. */
  LatencySample atFirst(Selector key) {
    List<Distribution> pieces = pieces(key);
    return part(pieces.subList(0, pieces.size() / 3));
  }

  /** Returns the latencies of the last third of the run, for evaluating p50. */
  LatencySample atLast(Selector key) {
    List<Distribution> pieces = pieces(key);
    return part(pieces.subList(pieces.size() - pieces.size() / 3, pieces.size()));
  }

  private LatencySample part(List<Distribution> pieces) {
    Distribution values = pieces.stream().reduce(Distribution.EMPTY, Distribution::plus);
    return new LatencySample(values, pieces, 0, delay(50), 1);
  }

  /**
   * Returns how many microseconds of a percentile may be due to the machine. This is twice the
   * drone's wait for a CPU, since a target on the same machine waits as well.
   */
  private double delay(double percent) {
    return 2.0
        * (lateStarts.percentile(percent).orElse(0) + lateWakeUps.percentile(percent).orElse(0));
  }

  /** Returns the latencies of each time span that has data. */
  private List<Distribution> pieces(Selector key) {
    return piecesByKey.computeIfAbsent(key, this::cut);
  }

  private List<Distribution> cut(Selector key) {
    ExcusedPeriods excused = ExcusedPeriods.of(report);
    List<Stats.Point> blocks =
        measured(key).points().stream()
            .filter(point -> !point.timesMicros().isEmpty())
            .filter(point -> !excused.overlap(point.fromSecond(), point.toSecond()))
            .toList();
    if (blocks.isEmpty()) {
      return List.of();
    }
    int from = blocks.getFirst().fromSecond();
    int length = blocks.getLast().toSecond() - from;
    int grain = blocks.getFirst().toSecond() - from;
    int max = Math.min(MAX_PIECES, length / grain);
    Map<Integer, DistributionBuilder> pieces = new TreeMap<>();
    for (Stats.Point block : blocks) {
      pieces
          .computeIfAbsent(
              (block.fromSecond() - from) * max / length, _ -> new DistributionBuilder())
          .add(block.timesMicros());
    }
    return pieces.values().stream().map(DistributionBuilder::build).toList();
  }

  EventRate throughput(Selector key) {
    return new EventRate(measured(key).throughput().orElse(0), seconds(measured(key)));
  }

  /** Returns the rate of a workload's requests during the measured load, whatever their outcome. */
  EventRate requestRate(String workload) {
    Stats requests = report.measured().workload(workload);
    double seconds = seconds(requests);
    return new EventRate((requests.count() - requests.afterLoad()) / seconds, seconds);
  }

  /** Tells whether any of the load was measured. If not, the rates are unknown. */
  boolean hasRates() {
    return report.rates().loadTime().isPositive();
  }

  /** Returns the time behind a rate; that of the run for figures that have none. */
  private double seconds(Stats figures) {
    Duration time = figures.loadTime().isZero() ? report.rates().loadTime() : figures.loadTime();
    return Math.max(1, Durations.seconds(time));
  }

  /** Returns the planned share of each scenario of a workload. */
  Map<String, Double> shares(String workload) {
    return Optional.ofNullable(report.workloads().get(workload))
        .map(WorkloadResult::scenarioShares)
        .orElse(Map.of());
  }

  /** Returns a scenario's part of the loads of its workloads. */
  private double load(String scenario, Function<WorkloadResult, OptionalDouble> planned) {
    return report.workloads().values().stream()
        .mapToDouble(
            each ->
                planned.apply(each).orElse(0) * each.scenarioShares().getOrDefault(scenario, 0.0))
        .sum();
  }

  /**
   * Tells whether another run planned the same load: the same arrival rate and, for a scenario with
   * users, the same settings.
   */
  boolean hasLoadOf(RunSamples other, String scenario, Set<String> ignoredParameters) {
    double rate = load(scenario, WorkloadResult::plannedArrivalRate);
    double others = other.load(scenario, WorkloadResult::plannedArrivalRate);
    return Math.abs(rate - others) <= SAME_RATE * Math.max(rate, others)
        && ((hasOnlyArrivals(scenario) && other.hasOnlyArrivals(scenario))
            || RunLoad.isSame(report, other.report, ignoredParameters));
  }

  boolean hasOnlyArrivals(String scenario) {
    return load(scenario, WorkloadResult::plannedArrivalRate) > 0
        && load(scenario, WorkloadResult::plannedUsers) == 0;
  }
}
