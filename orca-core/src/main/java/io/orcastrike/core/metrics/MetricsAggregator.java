package io.orcastrike.core.metrics;

import io.orcastrike.report.CheckResult;
import io.orcastrike.report.Distribution;
import io.orcastrike.report.DistributionBuilder;
import io.orcastrike.report.GeneratorDelay;
import io.orcastrike.report.SeriesKey;
import io.orcastrike.report.SeriesStats;
import io.orcastrike.report.SlowIteration;
import io.orcastrike.report.Totals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Sums of snapshots: of a second, a window, a drone or the run. Adding is exact, so the order does
 * not matter.
 *
 * <p>Used by one thread at a time.
 */
final class MetricsAggregator {
  private final Map<SeriesKey, SeriesAggregator> series = new HashMap<>();
  private final CountAggregator sums = new CountAggregator();
  private final Map<CheckKey, CheckResult> checks = new HashMap<>();
  private final Map<String, Long> counters = new TreeMap<>();
  private final Map<String, DistributionBuilder> values = new TreeMap<>();
  private final ErrorAggregator errors = new ErrorAggregator();
  private final SlowIterationAggregator slow = new SlowIterationAggregator();
  private final DistributionBuilder lag = new DistributionBuilder();
  private final DistributionBuilder wakeUps = new DistributionBuilder();

  private record CheckKey(String scenario, String name) {}

  void add(MetricsSnapshot snapshot) {
    snapshot.series().forEach(part -> sum(part.key()).add(part));
    sums.add(snapshot);
    snapshot
        .checks()
        .forEach(
            check ->
                add(
                    new CheckResult(
                        check.scenario(), check.name(), check.passed(), check.failed())));
    snapshot
        .counters()
        .forEach(counter -> counters.merge(counter.name(), counter.amount(), Long::sum));
    snapshot.distributions().forEach(part -> values(part.name()).add(part.distribution()));
    errors.add(snapshot);
    slow.add(snapshot);
    lag.add(snapshot.drone().lag());
    wakeUps.add(snapshot.drone().probe());
  }

  /** Adds another; its errors and slowest iterations are in the sum of the run already. */
  void add(MetricsAggregator other) {
    other.series.forEach((key, part) -> sum(key).add(part));
    sums.add(other.sums);
    other.checks.values().forEach(this::add);
    other.counters.forEach((name, amount) -> counters.merge(name, amount, Long::sum));
    other.values.forEach((name, part) -> values(name).add(part));
    lag.add(other.lag);
    wakeUps.add(other.wakeUps);
  }

  /** Returns all that this holds, as a snapshot of those seconds. */
  MetricsSnapshot snapshot(int from, int to, long inFlight) {
    return MetricsSnapshotBuilder.builder()
        .from(from)
        .to(to)
        .workloads(sums.loads())
        .series(series(key -> true))
        .checks(
            checks.values().stream()
                .map(
                    check ->
                        new CheckResult(
                            check.scenario(), check.name(), check.passed(), check.failed()))
                .toList())
        .counters(
            counters.entrySet().stream()
                .map(counter -> new MetricsSnapshot.Counter(counter.getKey(), counter.getValue()))
                .toList())
        .distributions(
            values.entrySet().stream()
                .map(
                    value ->
                        new MetricsSnapshot.CustomDistribution(
                            value.getKey(), value.getValue().build()))
                .toList())
        .errors(errors.failures())
        .slowest(slow.slowest())
        .drone(MetricsSnapshot.DroneStats.inFlight(inFlight))
        .build();
  }

  /** Adds every series to sums of others. */
  void addSeriesTo(Map<SeriesKey, SeriesAggregator> sums) {
    series.forEach((key, part) -> sums.computeIfAbsent(key, SeriesAggregator::new).add(part));
  }

  ErrorAggregator errors() {
    return errors;
  }

  List<SlowIteration> slowest() {
    return slow.slowest();
  }

  /** Returns only the data needed to evaluate windows, since it is kept for the longest window. */
  MetricsAggregator judged(ThresholdEvaluator judge) {
    MetricsAggregator judged = new MetricsAggregator();
    series.forEach(
        (key, part) -> {
          if (judge.appliesTo(key)) {
            judged.sum(key).addJudged(part);
          }
        });
    judged.sums.add(sums);
    judged.checks.putAll(checks);
    judged.counters.putAll(counters);
    judged.values.putAll(values);
    judged.lag.add(lag);
    judged.wakeUps.add(wakeUps);
    return judged;
  }

  /** Merges the selected series' times that latency thresholds evaluate. */
  Distribution judged(Predicate<SeriesKey> selected) {
    DistributionBuilder sum = new DistributionBuilder();
    series.forEach(
        (key, part) -> {
          if (selected.test(key)) {
            sum.add(part.judged());
          }
        });
    return sum.build();
  }

  /** Returns the sum of series' service times. */
  Distribution service(Predicate<SeriesKey> selected) {
    DistributionBuilder sum = new DistributionBuilder();
    series.forEach(
        (key, part) -> {
          if (selected.test(key)) {
            sum.add(part.build().service());
          }
        });
    return sum.build();
  }

  /** Returns by how much the drones themselves were late, excluding warm-up. */
  GeneratorDelay generatorDelay() {
    return new GeneratorDelay(lag.build(), wakeUps.build());
  }

  /** Returns the workloads in which iterations of a scenario ended. */
  Set<String> workloadsWith(String scenario) {
    return series.keySet().stream()
        .filter(key -> key.scenario().equals(scenario))
        .map(SeriesKey::workload)
        .collect(Collectors.toSet());
  }

  /** Returns how many iterations or steps ended in series. */
  long count(Predicate<SeriesKey> selected) {
    return sums.count(selected);
  }

  /** Returns the totals of the selected workloads, without unreached iterations. */
  Totals totals(Predicate<String> workload, boolean withWarmUp) {
    return sums.totals(workload, withWarmUp);
  }

  /** Returns a check's results over all scenarios. */
  CheckResult check(String name) {
    long passed = 0;
    long failed = 0;
    for (CheckResult check : checks.values()) {
      if (check.name().equals(name)) {
        passed += check.passed();
        failed += check.failed();
      }
    }
    return new CheckResult("", name, passed, failed);
  }

  List<CheckResult> checks() {
    return checks.values().stream()
        .sorted(Comparator.comparing(CheckResult::scenario).thenComparing(CheckResult::name))
        .toList();
  }

  Map<String, Long> counters() {
    return counters;
  }

  Map<String, Distribution> distributions() {
    Map<String, Distribution> result = new TreeMap<>();
    values.forEach((name, builder) -> result.put(name, builder.build()));
    return result;
  }

  List<SeriesStats> series(Predicate<SeriesKey> selected) {
    List<SeriesStats> result = new ArrayList<>();
    series.forEach(
        (key, sum) -> {
          if (selected.test(key)) {
            result.add(sum.build());
          }
        });
    result.sort(Comparator.comparing(SeriesStats::key, SeriesAggregator.ORDER));
    return result;
  }

  private void add(CheckResult check) {
    checks.merge(
        new CheckKey(check.scenario(), check.name()),
        check,
        (a, b) ->
            new CheckResult(
                a.scenario(), a.name(), a.passed() + b.passed(), a.failed() + b.failed()));
  }

  private SeriesAggregator sum(SeriesKey key) {
    return series.computeIfAbsent(key, SeriesAggregator::new);
  }

  private DistributionBuilder values(String name) {
    return values.computeIfAbsent(name, key -> new DistributionBuilder());
  }
}
