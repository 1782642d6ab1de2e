package io.orcastrike.report.compare;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.GeneratorDelay;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesKey.Kind;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.TimeSeries;
import io.orcastrike.result.Totals;
import io.orcastrike.result.internal.SeriesStatsData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The measurements of a run, excluding warm-up. */
final class RunSamples {
  private static final double SECOND = 1e9;

  /** The maximum number of time spans for estimating the variance. */
  private static final int MAX_PIECES = 21;

  /** The significance threshold, in standard deviations. */
  static final double SURE = 3;

  private final RunReport report;
  private final GeneratorDelay delay;
  private final Map<SeriesKey, SeriesStats> series = new LinkedHashMap<>();
  private final Map<SeriesKey, List<TimeSeries.Point>> points = new HashMap<>();
  private final Map<SeriesKey, List<Distribution>> piecesByKey = new HashMap<>();

  RunSamples(RunReport report) {
    this.report = report;
    this.delay = GeneratorDelay.of(report.drones());
    SeriesStats.byName(report.series()).forEach(each -> series.put(each.key(), each));
    for (TimeSeries each : report.timeSeries()) {
      points.computeIfAbsent(each.key().byName(), key -> new ArrayList<>()).addAll(each.points());
    }
    points.values().forEach(its -> its.sort(Comparator.comparingInt(TimeSeries.Point::fromSecond)));
  }

  /**
   * Returns a key for the iterations of each scenario that measured iterations or requests, in the
   * order of the report.
   */
  static Set<SeriesKey> scenarios(RunReport report) {
    Set<SeriesKey> scenarios = new LinkedHashSet<>();
    for (SeriesStats each : report.series()) {
      SeriesKey key = each.key();
      if (key.hasResponseTimes()
          && !key.warmUp()
          && key.outcome() != IterationOutcome.INTERRUPTED) {
        scenarios.add(scenario(key));
      }
    }
    return scenarios;
  }

  /** Returns the key for the iterations of a series' scenario. */
  static SeriesKey scenario(SeriesKey key) {
    return key.withStep(Kind.ITERATION, "", "").with(IterationOutcome.SUCCEEDED, false);
  }

  /** Returns the key for all requests of a scenario. */
  static SeriesKey requests(SeriesKey scenario) {
    return scenario.withStep(Kind.ALL_REQUESTS, "", "");
  }

  /** Returns a key for each name of a scenario's steps. Phases never affect the outcome. */
  Set<SeriesKey> steps(SeriesKey scenario) {
    Set<SeriesKey> steps = new LinkedHashSet<>();
    for (SeriesKey key : series.keySet()) {
      if (key.isRequestOrGroup()
          && scenario(key).equals(scenario)
          && !key.step().equals(SeriesKey.OTHER)) {
        steps.add(key.with(IterationOutcome.SUCCEEDED, false));
      }
    }
    return steps;
  }

  /** Returns how many ended in one of the given ways, including warm-up. */
  double total(SeriesKey key, IterationOutcome... outcomes) {
    return withWarmUp(key, outcomes).mapToLong(SeriesStats::count).sum();
  }

  /** Returns how many ended in any way, including warm-up. */
  double total(SeriesKey key) {
    return total(key, IterationOutcome.values());
  }

  private Stream<SeriesStats> withWarmUp(SeriesKey key, IterationOutcome... outcomes) {
    return Stream.of(outcomes)
        .flatMap(outcome -> Stream.of(key.with(outcome, false), key.with(outcome, true)))
        .map(this::series);
  }

  /**
   * Tells whether a scenario's iterations last, on average, more than a share of the measured load.
   */
  boolean lastsLongerThan(double share, SeriesKey scenario) {
    double micros =
        withWarmUp(scenario, IterationOutcome.values())
            .mapToDouble(each -> each.service().sum() + each.pausedMicros())
            .filter(Double::isFinite)
            .sum();
    return micros / 1e6 > share * seconds(scenario.workload()) * total(scenario);
  }

  /** Tells whether more iterations were cut off than succeeded, as in an endless loop. */
  boolean isCutOff(SeriesKey scenario) {
    return total(scenario, IterationOutcome.INTERRUPTED)
        > total(scenario, IterationOutcome.SUCCEEDED);
  }

  /** Tells whether another run planned the same duration and warm-up. */
  boolean hasSameTiming(RunSamples other, String workload) {
    // A fixed number of iterations is measured for as long as the target needs.
    return report.info().planned().equals(other.report.info().planned())
        && (endedEarly()
            || other.endedEarly()
            || Math.abs(seconds(workload) - other.seconds(workload)) < 1);
  }

  private boolean endedEarly() {
    return report.elapsed().plusSeconds(1).compareTo(report.info().planned()) < 0;
  }

  private SeriesStats series(SeriesKey key) {
    return series.getOrDefault(
        key, new SeriesStatsData(key, Distribution.EMPTY, Distribution.EMPTY, 0));
  }

  boolean hasSucceeded(SeriesKey key) {
    return series(key).count() > 0;
  }

  private long failed(SeriesKey key) {
    return series(key.with(IterationOutcome.FAILED, false)).count();
  }

  EventShare errors(SeriesKey scenario) {
    return new EventShare(failed(scenario), failed(scenario) + series(scenario).count());
  }

  List<CheckResult> checks(SeriesKey scenario) {
    return report.checks().stream()
        .filter(check -> check.scenario().equals(scenario.scenario()))
        .toList();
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
  LatencySample times(SeriesKey key, double percent) {
    // A stored distribution is packed, and a comparison reads it hundreds of times.
    Distribution unpacked = new DistributionBuilder().add(series(key).judged()).build();
    return new LatencySample(unpacked, pieces(key), failed(key), delay(key, percent), 1);
  }

  /** Returns a percentile of the successes; NaN if there are none. */
  double millis(SeriesKey key, double percent) {
    return Formats.toMillis(series(key).judged().percentile(percent));
  }

  /** Returns p50 of the last third of the run, divided by that of the first. */
  double growth(SeriesKey key) {
    return atLast(key).percentile(50) / atFirst(key).percentile(50);
  }

  /** Returns the latencies of the first third of the run, for evaluating p50. */
  LatencySample atFirst(SeriesKey key) {
    List<Distribution> pieces = pieces(key);
    return part(key, pieces.subList(0, pieces.size() / 3));
  }

  /** Returns the latencies of the last third of the run, for evaluating p50. */
  LatencySample atLast(SeriesKey key) {
    List<Distribution> pieces = pieces(key);
    return part(key, pieces.subList(pieces.size() - pieces.size() / 3, pieces.size()));
  }

  private LatencySample part(SeriesKey key, List<Distribution> pieces) {
    Distribution values = pieces.stream().reduce(Distribution.EMPTY, Distribution::plus);
    return new LatencySample(values, pieces, 0, delay(key, 50), 1);
  }

  /**
   * Returns how many microseconds of a percentile may be due to the machine. This is twice the
   * drone's wait for a CPU, since a target on the same machine waits as well.
   */
  private double delay(SeriesKey key, double percent) {
    return 2.0 * delay.micros(series(key), percent, report.series());
  }

  /** Returns the latencies of each time span that has data. */
  private List<Distribution> pieces(SeriesKey key) {
    return piecesByKey.computeIfAbsent(key, this::cut);
  }

  private List<Distribution> cut(SeriesKey key) {
    List<TimeSeries.Point> blocks = points.getOrDefault(key, List.of());
    if (blocks.isEmpty()) {
      return List.of();
    }
    int from = blocks.getFirst().fromSecond();
    int length = blocks.getLast().toSecond() - from;
    int grain = blocks.getFirst().toSecond() - from;
    int max = Math.min(MAX_PIECES, length / grain);
    Map<Integer, DistributionBuilder> pieces = new TreeMap<>();
    for (TimeSeries.Point block : blocks) {
      pieces
          .computeIfAbsent(
              (block.fromSecond() - from) * max / length, piece -> new DistributionBuilder())
          .add(key.hasResponseTimes() ? block.response() : block.service());
    }
    return pieces.values().stream().map(DistributionBuilder::build).toList();
  }

  /** Returns the rate of the successes that ended during the measured load. */
  EventRate throughput(SeriesKey key) {
    return new EventRate(
        withWarmUp(key, IterationOutcome.SUCCEEDED).mapToDouble(SeriesStats::duringLoad).sum(),
        seconds(key.workload()));
  }

  /** Returns the rate of a workload's requests during the measured load, whatever their outcome. */
  EventRate requestRate(String workload) {
    double ended =
        series.values().stream()
            .filter(
                each ->
                    each.key().kind() == Kind.ALL_REQUESTS
                        && each.key().workload().equals(workload))
            .mapToDouble(SeriesStats::duringLoad)
            .sum();
    return new EventRate(ended, seconds(workload));
  }

  private double seconds(String workload) {
    return report.rates().workloadSeconds().getOrDefault(workload, 0.0);
  }

  /**
   * Tells whether another run planned the same load: the same arrival rate or, for workloads with
   * users, the same settings.
   */
  boolean hasLoadOf(RunSamples other, SeriesKey scenario) {
    if (!hasDueTimes(scenario) && !other.hasDueTimes(scenario)) {
      return SetupDifferences.sameOrders(report, other.report);
    }
    EventRate due = due(scenario);
    EventRate others = other.due(scenario);
    return !due.isAbove(others, SURE) && !others.isAbove(due, SURE);
  }

  boolean hasDueTimes(SeriesKey scenario) {
    return new OfferedLoad(report, scenario.workload()).hasDueTimes();
  }

  private EventRate due(SeriesKey scenario) {
    Totals totals = report.workloads().getOrDefault(scenario.workload(), Totals.ZERO);
    return new EventRate(totals.planned(), report.info().planned().toNanos() / SECOND);
  }
}
