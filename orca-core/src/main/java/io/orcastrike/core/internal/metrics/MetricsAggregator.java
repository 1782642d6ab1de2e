package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.CheckResult;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.CustomValues;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RedirectResult;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.CustomValuesData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Sums of snapshots: of a second, a drone or the run. Adding is exact, so the order does not
 * matter.
 *
 * <p>Used by one thread at a time.
 */
public final class MetricsAggregator {
  /** The memory that times may take before they are merged. */
  private static final long MAX_UNMERGED_BYTES = 4 << 20;

  private final Map<SeriesKey, SeriesAggregator> series = new HashMap<>();
  private final Map<String, List<SeriesKey>> keysByStep = new HashMap<>();
  private final CountAggregator sums = new CountAggregator();
  private final Map<CheckKey, CheckResult> checks = new HashMap<>();
  private final Map<String, Long> counters = new TreeMap<>();
  private final Map<String, DistributionBuilder> values = new TreeMap<>();
  private final Set<String> shares = new HashSet<>();
  private final ErrorAggregator errors = new ErrorAggregator();
  private final ConnectionAggregator connections = new ConnectionAggregator();
  private final RedirectAggregator redirects = new RedirectAggregator();
  private final SlowIterationAggregator slow = new SlowIterationAggregator();
  private final Map<ScenarioKey, Long> longest = new HashMap<>();
  private final Map<ScenarioKey, Unfinished> unfinished = new HashMap<>();

  /** Deferred times, which are merged before any times are read. */
  private final Map<SeriesAggregator, List<Distribution>> unmerged = new HashMap<>();

  private long unmergedBytes;
  private DelayHistory.Delay delay = DelayHistory.Delay.NONE;
  private int to;

  private record ScenarioKey(String workload, String scenario) {}

  private record CheckKey(String scenario, String name) {}

  void add(MetricsSnapshot snapshot) {
    snapshot.series().forEach(part -> sum(part.key()).add(part));
    addRest(snapshot);
  }

  /**
   * Adds a snapshot, but merges its times later, with those of other drones. That needs more
   * memory, but keeps each sum in a processor's cache, and lets all processors share the work.
   */
  void addDeferred(MetricsSnapshot snapshot) {
    snapshot.series().forEach(this::addDeferred);
    if (unmergedBytes > MAX_UNMERGED_BYTES) {
      mergeTimes();
    }
    addRest(snapshot);
  }

  /** Adds the errors of a snapshot, which only the sums of the whole run need. */
  void addErrors(MetricsSnapshot snapshot) {
    errors.add(snapshot);
  }

  private void addRest(MetricsSnapshot snapshot) {
    sums.add(snapshot);
    snapshot.checks().forEach(this::add);
    snapshot
        .counters()
        .forEach(counter -> counters.merge(counter.name(), counter.amount(), Long::sum));
    snapshot.distributions().forEach(this::add);
    snapshot.connections().forEach(connections::add);
    snapshot.redirects().forEach(redirects::add);
    snapshot.slowest().forEach(slow::add);
    snapshot
        .longest()
        .forEach(
            each ->
                longest.merge(
                    new ScenarioKey(each.workload(), each.scenario()), each.micros(), Math::max));
    snapshot
        .unfinished()
        .forEach(
            each ->
                unfinished.merge(
                    new ScenarioKey(each.workload(), each.scenario()), each, Unfinished::plus));
    delay = delay.worst(DelayHistory.Delay.of(snapshot.drone()));
    to = Math.max(to, snapshot.to());
  }

  private void addDeferred(SeriesStats part) {
    SeriesAggregator sum = sum(part.key());
    sum.addCounts(part);
    unmerged.computeIfAbsent(sum, _ -> new ArrayList<>()).add(part.times());
    unmergedBytes += MetricsSnapshot.memoryBytes(part.times());
  }

  private void mergeTimes() {
    if (!unmerged.isEmpty()) {
      Parallel.forEach(
          unmerged.entrySet(),
          unmergedBytes,
          each -> each.getValue().forEach(each.getKey().times()::add));
      unmerged.clear();
      unmergedBytes = 0;
    }
  }

  /** Adds the series, the longest iterations and the custom distributions of another sum. */
  void addTotals(MetricsAggregator other) {
    other.series(_ -> true).forEach(part -> sum(part.key()).add(part));
    other.counts().forEach(sums::add);
    other.longest.forEach((key, micros) -> longest.merge(key, micros, Math::max));
    other.values.forEach(
        (name, its) -> values.computeIfAbsent(name, _ -> new DistributionBuilder()).add(its));
  }

  /** Returns the iterations that did not finish, for each scenario that has any. */
  public List<Unfinished> unfinished() {
    return List.copyOf(unfinished.values());
  }

  /** Returns the end of the latest snapshot, in seconds of the run. */
  public int to() {
    return to;
  }

  DelayHistory.Delay delay() {
    return delay;
  }

  /**
   * Returns the length of the longest successful iteration in microseconds, pauses included.
   *
   * @param selected tests the names of workload and scenario
   */
  public OptionalLong longestSuccess(BiPredicate<String, String> selected) {
    return longest.entrySet().stream()
        .filter(each -> selected.test(each.getKey().workload(), each.getKey().scenario()))
        .mapToLong(Map.Entry::getValue)
        .max();
  }

  /** Returns the series without their times. */
  public List<SeriesCount> counts() {
    return sums.series();
  }

  /**
   * Returns the iteration counts and the series, as a snapshot of those seconds. The rest is left
   * out, since it may have text from the target.
   */
  MetricsSnapshot snapshot(int from, int to, MetricsSnapshot.DroneStats drone) {
    return MetricsSnapshotBuilder.builder()
        .from(from)
        .to(to)
        .workloads(sums.loads())
        .series(series(_ -> true))
        .drone(drone)
        .build();
  }

  /** Hands the times of every series to an action, which must not change them. */
  void forEachSeries(BiConsumer<SeriesKey, DistributionBuilder> action) {
    mergeTimes();
    series.forEach((key, sum) -> action.accept(key, sum.times()));
  }

  /** Returns the errors, most frequent first. */
  public List<ErrorGroup> errors() {
    return errors.groups();
  }

  /** Returns the slowest iterations of each scenario, the slowest first. */
  public List<SlowIteration> slowest() {
    return slow.slowest();
  }

  /** Returns the times of one series, without searching all series. */
  public Distribution timesOf(SeriesKey key) {
    mergeTimes();
    SeriesAggregator found = series.get(key);
    return found == null ? Distribution.EMPTY : found.times().build();
  }

  /** Merges the times of the selected series. */
  public Distribution times(Predicate<SeriesKey> selected) {
    mergeTimes();
    DistributionBuilder sum = new DistributionBuilder();
    series.forEach(
        (key, part) -> {
          if (selected.test(key)) {
            sum.add(part.times());
          }
        });
    return sum.build();
  }

  /** Merges like {@link #times(Predicate)}, but looks only at the series of one step. */
  public Distribution times(String step, Predicate<SeriesKey> selected) {
    mergeTimes();
    DistributionBuilder all = new DistributionBuilder();
    keysByStep.getOrDefault(step, List.of()).stream()
        .filter(selected)
        .forEach(key -> all.add(sum(key).times()));
    return all.build();
  }

  /** Returns the time that counts both for a wait and for the steps of its trigger. */
  public long triggerMicros() {
    return series.values().stream().mapToLong(SeriesAggregator::triggerMicros).sum();
  }

  /** Returns how many iterations or steps ended in series. */
  public long count(Predicate<SeriesKey> selected) {
    return sums.count(selected);
  }

  /**
   * Counts like {@link #count(Predicate)}, but looks only at the series of one step.
   *
   * @param step empty for iterations and unnamed requests
   */
  public long count(String step, Predicate<SeriesKey> selected) {
    mergeTimes();
    return keysByStep.getOrDefault(step, List.of()).stream()
        .filter(selected)
        .mapToLong(key -> sum(key).times().count())
        .sum();
  }

  /** Tells whether a scenario's step has a name, or has run only within groups of that name. */
  public boolean isWithin(String scenario, String step, String name) {
    return isWithin(scenario, step, name, new HashSet<>());
  }

  private boolean isWithin(String scenario, String step, String name, Set<String> seen) {
    if (step.equals(name) || !seen.add(step)) {
      return true;
    }
    List<String> parents =
        keysByStep.getOrDefault(step, List.of()).stream()
            .filter(key -> key.scenario().equals(scenario))
            .map(SeriesKey::parent)
            .toList();
    return !step.isEmpty()
        && !parents.isEmpty()
        && parents.stream().allMatch(parent -> isWithin(scenario, parent, name, seen));
  }

  /** Tells whether only the logins of shared tokens have made the requests of a name. */
  public boolean isSharedLogin(String step) {
    mergeTimes();
    return keysByStep.getOrDefault(step, List.of()).stream()
        .filter(SeriesKey::isRequest)
        .map(this::sum)
        .allMatch(each -> each.sharedLogins() == each.times().count());
  }

  /** Returns the totals of the selected workloads, without unreached iterations. */
  public IterationTotals totals(Predicate<String> workload, boolean withWarmUp) {
    return sums.totals(workload, withWarmUp);
  }

  /** Returns a check's results over all scenarios. */
  public CheckResult check(String name) {
    return checks.values().stream()
        .filter(each -> each.name().equals(name))
        .reduce(new CheckResult("", name, 0, 0, 0), MetricsAggregator::plus);
  }

  /** Returns a check's results in one scenario, if it ran there. */
  public Optional<CheckResult> check(String scenario, String name) {
    return Optional.ofNullable(checks.get(new CheckKey(scenario, name)));
  }

  /** Returns the check results, in order. */
  public List<CheckResult> checks() {
    return checks.values().stream()
        .sorted(Comparator.comparing(CheckResult::scenario).thenComparing(CheckResult::name))
        .toList();
  }

  /** Returns the sockets and streams, by scenario and protocol, without their means. */
  public List<ConnectionResult> connections() {
    return connections.results();
  }

  /** Returns the sockets and streams of the run that has these figures. */
  public List<ConnectionResult> connections(Stats measured) {
    return connections.results(scenario -> measured.scenario(scenario).loadTime());
  }

  /** Returns the redirects of the run that has these figures. */
  public List<RedirectResult> redirects(Stats measured) {
    return redirects.results(measured);
  }

  /** Returns the custom counters. */
  public Map<String, Long> counters() {
    return Collections.unmodifiableMap(counters);
  }

  /**
   * Returns the {@linkplain CustomValuesData scaled} values of a name; empty if nothing was
   * recorded.
   */
  public Distribution distribution(String name) {
    DistributionBuilder recorded = values.get(name);
    return recorded == null ? Distribution.EMPTY : recorded.build();
  }

  /** Returns the custom distributions and shares. */
  public Map<String, CustomValues> distributions() {
    Map<String, CustomValues> result = new TreeMap<>();
    values.forEach((name, sum) -> result.put(name, values(name, sum.build())));
    return result;
  }

  /** A name that was also used for a distribution may have values that no share has. */
  private CustomValues values(String name, Distribution scaled) {
    boolean isShare = shares.contains(name) && CustomValuesData.value(scaled.max().orElse(0)) <= 1;
    return new CustomValuesData(isShare, scaled);
  }

  /** Returns the selected series, in order. */
  public List<SeriesStats> series(Predicate<SeriesKey> selected) {
    mergeTimes();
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
    checks.merge(new CheckKey(check.scenario(), check.name()), check, MetricsAggregator::plus);
  }

  private static CheckResult plus(CheckResult sum, CheckResult more) {
    return new CheckResult(
        sum.scenario(),
        sum.name(),
        sum.passed() + more.passed(),
        sum.failed() + more.failed(),
        sum.failedWithRequest().orElseThrow() + more.failedWithRequest().orElseThrow());
  }

  private SeriesAggregator sum(SeriesKey key) {
    return series.computeIfAbsent(
        key,
        _ -> {
          keysByStep.computeIfAbsent(key.step(), _ -> new ArrayList<>()).add(key);
          return new SeriesAggregator(key);
        });
  }

  private void add(MetricsSnapshot.CustomDistribution part) {
    values.computeIfAbsent(part.name(), _ -> new DistributionBuilder()).add(part.distribution());
    if (part.isShare()) {
      shares.add(part.name());
    }
  }
}
