package io.orcastrike.report.compare;

import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.GeneratorDelay;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.TimeSeries;
import io.orcastrike.result.Totals;
import io.orcastrike.result.internal.SeriesStatsData;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The measurements of a run, excluding warm-up. */
final class RunSamples {
  private static final double SECOND = 1e9;

  /** The maximum number of time spans for estimating the variance. */
  private static final int MAX_PIECES = 21;

  /** The significance threshold, in standard deviations. */
  static final double SURE = 3;

  private final RunReport report;
  private final GeneratorDelay delay;
  private final Map<SeriesKey, SeriesStats> series = new HashMap<>();
  private final Map<SeriesKey, TimeSeries> timeSeries = new HashMap<>();
  private final Map<SeriesKey, List<Distribution>> piecesByKey = new HashMap<>();

  RunSamples(RunReport report) {
    this.report = report;
    this.delay = GeneratorDelay.of(report.drones());
    report.series().forEach(each -> series.put(each.key(), each));
    report.timeSeries().forEach(each -> timeSeries.put(each.key(), each));
  }

  /** Returns a key for the iterations of each scenario, in the order of the report. */
  static Set<SeriesKey> scenarios(RunReport report) {
    Set<SeriesKey> scenarios = new LinkedHashSet<>();
    for (SeriesStats each : report.series()) {
      SeriesKey key = each.key();
      if (key.isIteration() && !key.warmUp() && key.outcome() != IterationOutcome.INTERRUPTED) {
        scenarios.add(key.with(IterationOutcome.SUCCEEDED, false));
      }
    }
    return scenarios;
  }

  /** Returns the steps of a scenario, without sub-steps: those never affect the outcome. */
  Set<SeriesKey> steps(SeriesKey scenario) {
    Set<SeriesKey> steps = new LinkedHashSet<>();
    for (SeriesStats each : report.series()) {
      SeriesKey key = each.key().with(IterationOutcome.SUCCEEDED, false);
      if (key.workload().equals(scenario.workload())
          && key.scenario().equals(scenario.scenario())
          && !key.isIteration()
          && (key.isIteration() || key.isStep())
          && !key.step().equals(SeriesKey.OTHER)
          && !key.step().equals(SeriesKey.WAITING)) {
        steps.add(key);
      }
    }
    return steps;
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
    return new LatencySample(
        series(key).judged(), pieces(key), failed(key), delay(key, percent), 1);
  }

  /** Returns a percentile of the successes; NaN if there are none. */
  double millis(SeriesKey key, double percent) {
    return hasSucceeded(key) ? series(key).judged().percentile(percent) / 1e3 : Double.NaN;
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
    TimeSeries overTime = timeSeries.get(key);
    if (overTime == null || overTime.points().isEmpty()) {
      return List.of();
    }
    List<TimeSeries.Point> blocks = overTime.points();
    int from = blocks.getFirst().fromSecond();
    int length = blocks.getLast().toSecond() - from;
    int grain = blocks.getFirst().toSecond() - from;
    int max = Math.min(MAX_PIECES, length / grain);
    Map<Integer, DistributionBuilder> pieces = new TreeMap<>();
    for (TimeSeries.Point block : blocks) {
      pieces
          .computeIfAbsent(
              (block.fromSecond() - from) * max / length, piece -> new DistributionBuilder())
          .add(overTime.judged(block));
    }
    return pieces.values().stream().map(DistributionBuilder::build).toList();
  }

  /**
   * Returns the rate of successful iterations within the planned duration, or until the run ended
   * if that was earlier. Later responses do not count; warm-up does.
   */
  EventRate throughput(SeriesKey scenario) {
    Duration planned = report.info().planned();
    Duration time = report.elapsed().compareTo(planned) < 0 ? report.elapsed() : planned;
    double seconds = time.toNanos() / SECOND;
    SeriesKey warmUp = scenario.with(IterationOutcome.SUCCEEDED, true);
    return new EventRate(endedBy(seconds, scenario) + endedBy(seconds, warmUp), seconds);
  }

  private double endedBy(double second, SeriesKey key) {
    double count = 0;
    for (TimeSeries.Point block : blocks(key)) {
      double length = block.toSecond() - block.fromSecond();
      count += block.count() * Math.clamp((second - block.fromSecond()) / length, 0.0, 1.0);
    }
    return count;
  }

  private List<TimeSeries.Point> blocks(SeriesKey key) {
    TimeSeries overTime = timeSeries.get(key);
    return overTime == null ? List.of() : overTime.points();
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

  private boolean hasDueTimes(SeriesKey scenario) {
    return new OfferedLoad(report, scenario.workload()).hasDueTimes();
  }

  private EventRate due(SeriesKey scenario) {
    Totals totals = report.workloads().getOrDefault(scenario.workload(), Totals.ZERO);
    return new EventRate(totals.planned(), report.info().planned().toNanos() / SECOND);
  }
}
