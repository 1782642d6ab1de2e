package io.orcastrike.core.internal.recorder;

import io.orcastrike.api.internal.PathIds;
import io.orcastrike.core.internal.ledger.WriteRecorder;
import io.orcastrike.core.internal.metrics.ConnectionAggregator;
import io.orcastrike.core.internal.metrics.ConnectionLimit;
import io.orcastrike.core.internal.metrics.Departures;
import io.orcastrike.core.internal.metrics.DroneStatsBuilder;
import io.orcastrike.core.internal.metrics.MetricLimits;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.MetricsSnapshotBuilder;
import io.orcastrike.core.internal.metrics.NameLimit;
import io.orcastrike.core.internal.metrics.PauseSums;
import io.orcastrike.core.internal.metrics.Redirect;
import io.orcastrike.core.internal.metrics.RedirectAggregator;
import io.orcastrike.core.internal.metrics.RedirectLimit;
import io.orcastrike.core.internal.metrics.Reply;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.metrics.Shortage;
import io.orcastrike.core.internal.metrics.StepNameLimit;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.IterationEvent.Connection;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.CustomValuesData;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records one drone's metrics for a run and produces snapshots. Secrets are masked in all names,
 * and names that differ only in a secret are counted as one.
 *
 * <p>Safe for use by many threads; {@link #cut} by one.
 */
public final class MetricsRecorder {
  private static final long SECOND = 1_000_000_000L;

  private final long t0;
  private final Set<String> reserved;
  private final StepNameLimit stepNames;
  private final NameLimit checkNames;
  private final NameLimit counterNames;
  private final NameLimit valueNames;
  private final NameLimit statuses = new NameLimit(SeriesStats.MAX_STATUSES, Set.of());
  private final Set<String> shares = ConcurrentHashMap.newKeySet();
  private final Map<SeriesKey, SeriesRecorder> cells = new ConcurrentHashMap<>();
  private final Map<String, WorkloadRecorder> workloads = new ConcurrentHashMap<>();
  private final Map<CheckKey, CheckCell> checks = new ConcurrentHashMap<>();
  private final Map<String, SecondCounter> counters = new ConcurrentHashMap<>();
  private final Map<String, SeriesRecorder> values = new ConcurrentHashMap<>();
  private final Map<ScenarioKey, ScenarioRecorder> scenarios = new ConcurrentHashMap<>();
  private final UnsentSteps unsent = new UnsentSteps();
  private final ConnectionLimit connectionNames = new ConnectionLimit(1);
  private final ConnectionAggregator connections = new ConnectionAggregator();
  private final RedirectLimit redirectPaths = new RedirectLimit(1);
  private final RedirectAggregator redirects = new RedirectAggregator();
  private final ErrorReader reader;
  private final ErrorRecorder errors;
  private final ExchangeLog exchanges;
  private final WriteRecorder writes;
  private final Map<Shortage, LongAdder> shortageCounts = new ConcurrentHashMap<>();
  private final Map<String, Long> stoppedMicros = new ConcurrentHashMap<>();
  private final SeriesRecorder lag = ownCell("lag");
  private final SeriesRecorder wakeUpLag = ownCell("wakeUpLag");
  private final AtomicLong standstillMicros = new AtomicLong();
  private int from;

  private record ScenarioKey(String workload, String scenario) {}

  private record CheckKey(String scenario, String name) {}

  private record CheckCell(
      SecondCounter passed, SecondCounter failedAlone, SecondCounter failedWithRequest) {}

  /**
   * Creates a recorder for code without a test class, such as a warm-up. It logs no exchanges: they
   * are not the test's, but may have its secret headers.
   *
   * @param mask masks secrets in names and error details
   */
  public MetricsRecorder(long t0, Set<String> reserved, UnaryOperator<String> mask) {
    this(t0, reserved, new ErrorReader("", mask), WriteRecorder.NONE, false);
  }

  /**
   * Creates a recorder.
   *
   * @param t0 the start of the run, in nanoseconds of its clock
   * @param reserved names that are always kept: those of thresholds
   * @param errors reads what the test throws
   */
  public MetricsRecorder(long t0, Set<String> reserved, ErrorReader errors, WriteRecorder writes) {
    this(t0, reserved, errors, writes, true);
  }

  private MetricsRecorder(
      long t0,
      Set<String> reserved,
      ErrorReader errors,
      WriteRecorder writes,
      boolean logsExchanges) {
    this.t0 = t0;
    this.reserved = Set.copyOf(reserved);
    this.reader = errors;
    this.writes = writes;
    this.errors = new ErrorRecorder(errors, t0);
    this.exchanges = new ExchangeLog(errors, logsExchanges);
    this.stepNames = new StepNameLimit(MetricLimits.MAX_NAMES, reserved);
    this.checkNames = new NameLimit(MetricLimits.MAX_NAMES, reserved);
    this.counterNames = new NameLimit(MetricLimits.MAX_NAMES, reserved);
    this.valueNames = new NameLimit(MetricLimits.MAX_NAMES, reserved);
  }

  /** Returns the second of the run that contains an instant, or 0 before the start. */
  static int second(long t0, long nanos) {
    return (int) Math.max(0, (nanos - t0) / SECOND);
  }

  /** Returns the second of the run that contains an instant. */
  public int second(long nanos) {
    return second(t0, nanos);
  }

  /** Returns the recorder for a workload. */
  public WorkloadRecorder workload(String name) {
    return workloads.computeIfAbsent(name, key -> new WorkloadRecorder(key, t0, reader));
  }

  /** Returns the recorder for a scenario. Callers should cache it. */
  public ScenarioRecorder scenario(String workload, String scenario, MeasuredPeriod period) {
    return scenarios.computeIfAbsent(
        new ScenarioKey(workload, scenario),
        _ -> new ScenarioRecorder(this, workload, scenario, period));
  }

  /** Returns the recorder for writes to ledgers. */
  public WriteRecorder writes() {
    return writes;
  }

  /** Returns the steps of the whole run that were never sent. They are in no snapshot. */
  public UnsentSteps unsent() {
    return unsent;
  }

  /** Records the start delay caused by the drone. */
  public void lag(long startNanos, long lagNanos) {
    lag.record(second(startNanos), lagNanos / 1_000);
  }

  /** Records by how much a thread woke late, in the second in which it was due. */
  public void wakeUpLag(long dueNanos, long lateNanos) {
    wakeUpLag.record(second(dueNanos), lateNanos / 1_000);
  }

  /** Records for how long the whole process did not run. */
  public void stoodStill(long nanos) {
    standstillMicros.accumulateAndGet(nanos / 1_000, Math::max);
  }

  /** Records an iteration that failed because of a resource shortage on this drone. */
  public void recordShortage(Shortage shortage) {
    shortageCounts.computeIfAbsent(shortage, _ -> new LongAdder()).increment();
  }

  /** Notes that a workload has stopped starting iterations. */
  public void stopped(String workload, long nowNanos) {
    stoppedMicros.put(workload, Math.max(0, nowNanos - t0) / 1_000);
  }

  /** Adds to a custom counter. */
  public void count(String given, long nowNanos, long amount) {
    String name = name(given);
    SecondCounter counter = counters.get(name);
    if (counter == null) {
      counter = counters.computeIfAbsent(counterNames.admit(name), _ -> new SecondCounter());
    }
    counter.add(second(nowNanos), amount);
  }

  /** Records a value in a custom distribution, or 1 or 0 in a share. */
  public void value(String given, long nowNanos, double value, boolean isShare) {
    String name = name(given);
    SeriesRecorder cell = values.get(name);
    if (cell == null) {
      String admitted = valueNames.admit(name);
      if (isShare && !admitted.equals(Stats.OTHER)) {
        shares.add(admitted);
      }
      cell = values.computeIfAbsent(admitted, MetricsRecorder::ownCell);
    }
    cell.record(second(nowNanos), CustomValuesData.scale(value));
  }

  /**
   * Takes what was recorded since the last cut.
   *
   * @param to the second after the last of the snapshot
   */
  public MetricsSnapshot cut(
      int to, DroneHealth health, long inFlight, long users, long oldestMicros) {
    return cut(to, false, health, inFlight, users, oldestMicros);
  }

  /** Takes everything that is left, whatever its second, once the load is over. */
  public MetricsSnapshot cutAll(int to, DroneHealth health) {
    return cut(to, true, health, 0, 0, 0);
  }

  private MetricsSnapshot cut(
      int to, boolean all, DroneHealth health, long inFlight, long users, long oldestMicros) {
    int second = all ? Integer.MAX_VALUE : to;
    List<MetricsSnapshot.WorkloadCounts> loads = new ArrayList<>();
    for (WorkloadRecorder workload : workloads.values()) {
      loads.add(workload.cut(false, second));
      loads.add(workload.cut(true, second));
    }
    List<SeriesStats> series = new ArrayList<>();
    for (SeriesRecorder cell : cells.values()) {
      SeriesStats part = cell.cut(second);
      if (part.count() > 0) {
        series.add(part);
      }
    }
    cut(scenario -> scenario.cutOpenTimes(t0 + to * SECOND)).forEach(connections::add);
    MetricsSnapshot snapshot =
        MetricsSnapshotBuilder.builder()
            .from(from)
            .to(to)
            .workloads(loads)
            .series(series)
            .longest(cut(ScenarioRecorder::cutLongest))
            .unfinished(cut(ScenarioRecorder::cutUnfinished))
            .journeys(cut(ScenarioRecorder::cutJourney))
            .checks(cutChecks(second))
            .connections(connections.cut())
            .redirects(redirects.cut())
            .counters(cutCounters(second))
            .distributions(cutValues(second))
            .errors(errors.cut(second))
            .slowest(cut(ScenarioRecorder::cutSlowest))
            .writes(writes.cut(all))
            .drone(
                DroneStatsBuilder.builder()
                    .lag(lag.cut(second).times())
                    .wakeUpLag(wakeUpLag.cut(second).times())
                    .standstillMicros(standstillMicros.get())
                    .health(health)
                    .inFlight(inFlight)
                    .users(users)
                    .oldestMicros(oldestMicros)
                    .shortages(shortages())
                    .pauses(byWorkload(WorkloadRecorder::pauses, PauseSums.NONE))
                    .stoppedMicros(stoppedMicros)
                    .departures(byWorkload(WorkloadRecorder::departures, Departures.NONE))
                    .looped(cut(ScenarioRecorder::looped))
                    .mergedNames(mergedNames())
                    .build())
            .build();
    from = to;
    return snapshot;
  }

  private <T> List<T> cut(Function<ScenarioRecorder, List<T>> part) {
    return scenarios.values().stream().flatMap(each -> part.apply(each).stream()).toList();
  }

  private List<String> mergedNames() {
    return Stream.of(
            stepNames.merged(), checkNames.merged(), counterNames.merged(), valueNames.merged())
        .flatMap(names -> names)
        .limit(MetricLimits.MAX_EXAMPLES)
        .toList();
  }

  /** Returns a figure of each workload that has one. */
  private <T> Map<String, T> byWorkload(Function<WorkloadRecorder, T> figure, T none) {
    Map<String, T> figures = new HashMap<>();
    workloads.forEach((name, workload) -> figures.put(name, figure.apply(workload)));
    figures.values().removeIf(none::equals);
    return figures;
  }

  /** Returns how many iterations have failed because of each shortage. */
  public Map<Shortage, Long> shortages() {
    Map<Shortage, Long> shortages = new EnumMap<>(Shortage.class);
    shortageCounts.forEach((shortage, times) -> shortages.put(shortage, times.sum()));
    return shortages;
  }

  SeriesRecorder cell(SeriesKey key) {
    return cells.computeIfAbsent(key, SeriesRecorder::new);
  }

  /** Completes a client's report with what a failure tells, and limits the distinct statuses. */
  Reply reply(Reply reported, @Nullable Throwable failure) {
    int ofFailure = failure == null || !reported.status().isEmpty() ? 0 : reader.status(failure);
    String status = ofFailure == 0 ? reported.status() : Integer.toString(ofFailure);
    return new Reply(
        status.isEmpty() ? "" : statuses.admit(withoutSecrets(status)),
        Math.max(0, reported.sentBytes()),
        Math.max(0, reported.receivedBytes()),
        failure != null && ErrorReader.isTimeout(failure),
        null,
        reported.triggerMicros(),
        reported.isSharedLogin());
  }

  ExchangeLog exchanges() {
    return exchanges;
  }

  ErrorRecorder errors() {
    return errors;
  }

  StepNameLimit stepNames() {
    return stepNames;
  }

  void check(String scenario, String name, long nowNanos, boolean passed, boolean withRequest) {
    CheckCell cell =
        checks.computeIfAbsent(
            new CheckKey(scenario, checkNames.admit(name(name))),
            _ -> new CheckCell(new SecondCounter(), new SecondCounter(), new SecondCounter()));
    SecondCounter failures = withRequest ? cell.failedWithRequest : cell.failedAlone;
    (passed ? cell.passed : failures).add(second(nowNanos), 1);
  }

  void connection(String scenario, Connection event, List<String> tokens) {
    Connection masked =
        new Connection(
            withoutSecrets(event.protocol()),
            event.state(),
            reader.with(tokens).clipped(event.reason()));
    connections.add(new MetricsSnapshot.Connections(scenario, connectionNames.admit(0, masked), 1));
  }

  /** Returns the name under which a protocol's connections are counted. */
  String protocol(String given) {
    return connectionNames.protocol(0, withoutSecrets(given));
  }

  void redirect(String scenario, String request, Redirect to) {
    Redirect masked = to.withPath(PathIds.fold(reader.clipped(to.path())));
    redirects.add(
        new MetricsSnapshot.Redirects(
            scenario, request, redirectPaths.admit(0, request, masked), 1));
  }

  /** Returns the microseconds from the start of the run to an instant. */
  long micros(long nanos) {
    return Math.max(0, (nanos - t0) / 1_000);
  }

  /** Masks a name, unless a threshold has it: there it can match a secret only by chance. */
  String name(String given) {
    String masked = withoutSecrets(given);
    return masked.equals(given) || reserved.contains(given) ? given : masked;
  }

  String withoutSecrets(String text) {
    return reader.withoutSecrets(text);
  }

  private List<CheckResult> cutChecks(int second) {
    List<CheckResult> result = new ArrayList<>();
    checks.forEach(
        (key, cell) -> {
          long passed = cell.passed.cut(second);
          long withRequest = cell.failedWithRequest.cut(second);
          long failed = cell.failedAlone.cut(second) + withRequest;
          if (passed + failed > 0) {
            result.add(new CheckResult(key.scenario, key.name, passed, failed, withRequest));
          }
        });
    return result;
  }

  private List<MetricsSnapshot.Counter> cutCounters(int second) {
    List<MetricsSnapshot.Counter> result = new ArrayList<>();
    counters.forEach(
        (name, counter) -> {
          long amount = counter.cut(second);
          if (amount != 0) {
            result.add(new MetricsSnapshot.Counter(name, amount));
          }
        });
    return result;
  }

  private List<MetricsSnapshot.CustomDistribution> cutValues(int second) {
    List<MetricsSnapshot.CustomDistribution> result = new ArrayList<>();
    values.forEach(
        (name, cell) -> {
          Distribution distribution = cell.cut(second).times();
          if (!distribution.isEmpty()) {
            result.add(
                new MetricsSnapshot.CustomDistribution(name, shares.contains(name), distribution));
          }
        });
    return result;
  }

  /** Creates a recorder for values that are not a series of the test. */
  private static SeriesRecorder ownCell(String name) {
    return new SeriesRecorder(new SeriesKey("", "", name, IterationOutcome.SUCCEEDED, false));
  }
}
