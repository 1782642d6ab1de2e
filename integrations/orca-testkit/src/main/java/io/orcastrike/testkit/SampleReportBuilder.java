package io.orcastrike.testkit;

import io.orcastrike.api.Experimental;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.SeriesKey.Kind;
import io.orcastrike.core.internal.metrics.SeriesStats;
import io.orcastrike.core.internal.metrics.StatsTree;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Load;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.ErrorGroupData;
import io.orcastrike.result.internal.IterationTotalsBuilder;
import io.orcastrike.result.internal.RatesDataBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.ThresholdResultData;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * Builds a report with chosen contents, for testing code that reads reports. The run lasts ten
 * seconds and has one workload, {@code load}. Its totals and rates follow from the iterations and
 * requests that are added. As in a real run, each iteration of a scenario without steps is one
 * request. It has no drones and no timeline; {@link SampleReports#passed} has both.
 *
 * <pre>{@code
 * RunReport report =
 *     SampleReports.builder("shop")
 *         .succeeded("buy", 99, Duration.ofMillis(900))
 *         .failed("buy", 1, "status 503")
 *         .threshold(Threshold.parse("p95(scenario buy) < 800 ms"), 900)
 *         .verdict(Verdict.FAILED)
 *         .build();
 * }</pre>
 *
 * <p>Used by one thread at a time.
 */
@Experimental
public final class SampleReportBuilder {
  private static final String WORKLOAD = "load";
  private static final int SECONDS = 10;

  private final String plan;
  private final Map<String, String> tags = new LinkedHashMap<>();
  private final Map<SeriesKey, DistributionBuilder> times = new LinkedHashMap<>();
  private final Map<String, Long> counters = new LinkedHashMap<>();
  private final List<ErrorGroup> errors = new ArrayList<>();
  private final List<ThresholdResult> thresholds = new ArrayList<>();
  private final List<Fault> faults = new ArrayList<>();
  private Verdict verdict = Verdict.PASSED;

  SampleReportBuilder(String plan) {
    this.plan = plan;
  }

  /** Sets a tag of the run. */
  public SampleReportBuilder tag(String name, String value) {
    tags.put(name, value);
    return this;
  }

  /** Adds successful iterations of a scenario that each took this long. */
  public SampleReportBuilder succeeded(String scenario, long count, Duration time) {
    return record(key(scenario, Kind.ITERATION, "", ""), count, time);
  }

  /**
   * Adds iterations of a scenario that failed at once, as one group of errors. Each also counts as
   * a failed request without a name.
   */
  public SampleReportBuilder failed(String scenario, long count, String message) {
    ErrorKey key = new ErrorKey(scenario, "", RuntimeException.class.getName(), 0, "");
    errors.add(new ErrorGroupData(key, count, 0, SECONDS - 1, List.of(message), ""));
    return record(
        new SeriesKey(WORKLOAD, scenario, "", IterationOutcome.FAILED, false),
        count,
        Duration.ZERO);
  }

  /**
   * Adds successful calls of a request that each took this long. They count among all requests too,
   * but add no iterations.
   */
  public SampleReportBuilder step(String scenario, String step, long count, Duration time) {
    return step(scenario, "", step, count, time);
  }

  /** Like {@link #step(String, String, long, Duration)}, for a request inside a group. */
  public SampleReportBuilder step(
      String scenario, String group, String step, long count, Duration time) {
    return record(key(scenario, Kind.REQUEST, group, step), count, time);
  }

  /** Adds successful calls of a group that each took this long. It adds no requests. */
  public SampleReportBuilder group(String scenario, String group, long count, Duration time) {
    return record(key(scenario, Kind.GROUP, "", group), count, time);
  }

  /** Adds a phase of a request, such as {@code first byte}, that took this long each time. */
  public SampleReportBuilder phase(
      String scenario, String request, String phase, long count, Duration time) {
    String name = SeriesKey.nameOfPhase(request, phase);
    return record(key(scenario, Kind.PHASE, request, name), count, time);
  }

  /** Sets the total of a custom counter. */
  public SampleReportBuilder counter(String name, long total) {
    counters.put(name, total);
    return this;
  }

  /**
   * Adds a threshold, which passes or fails by the observed value. One that fails is a fault too.
   * The verdict is not changed.
   *
   * @param observed in the threshold's unit: milliseconds for times, 0 to 1 for shares
   */
  public SampleReportBuilder threshold(Threshold threshold, double observed) {
    boolean passes = threshold.comparison().passes(observed, threshold.bound());
    thresholds.add(
        ThresholdResultData.builder(threshold, Origin.PLAN, passes ? State.PASSED : State.FAILED)
            .observed(observed)
            .build());
    if (!passes) {
      faults.add(new Fault.ThresholdNotPassed(thresholds.getLast()));
    }
    return this;
  }

  /** Adds a fault, which the report words as a reason or a note. The verdict is not changed. */
  public SampleReportBuilder fault(Fault fault) {
    faults.add(fault);
    return this;
  }

  /** Sets the verdict; {@link Verdict#PASSED} by default. */
  public SampleReportBuilder verdict(Verdict verdict) {
    this.verdict = verdict;
    return this;
  }

  /** Returns the report. */
  public RunReport build() {

    Stats measured = new StatsTree(series()).measured(SECONDS);
    IterationTotals totals = totals(measured.iterations());
    double seconds = SECONDS;
    OptionalDouble rate = OptionalDouble.of(totals.started() / seconds);
    RunInfo info =
        RunInfoData.builder("20260101-000000-7f3a", plan)
            .startedAt(Instant.parse("2026-01-01T00:00:00Z"))
            .planned(Duration.ofSeconds(SECONDS))
            .peak(Load.NONE.with(rate.orElseThrow(), 0))
            .tags(tags)
            .build();
    return RunReportData.builder(info, verdict)
        .validity(
            switch (verdict) {
              case PASSED, FAILED, SMOKE_OK, SMOKE_BROKEN -> Validity.AS_PLANNED;
              case INVALID -> Validity.NOT_AS_PLANNED;
              case INCONCLUSIVE -> Validity.INCOMPLETE;
              case NO_QUORUM, NOT_PREPARED -> Validity.NO_LOAD;
              default -> Validity.PARTIAL;
            })
        .faults(faults)
        .elapsed(info.planned())
        .iterationTotals(totals)
        .workloadTotals(Map.of(WORKLOAD, totals))
        .rates(
            RatesDataBuilder.builder()
                .seconds(seconds)
                .workloadSeconds(Map.of(WORKLOAD, seconds))
                .plannedPerSecond(rate)
                .startedPerSecond(rate)
                .build())
        .measured(measured)
        .thresholds(thresholds)
        .errors(
            errors.stream().sorted(Comparator.comparingLong(ErrorGroup::count).reversed()).toList())
        .counters(counters)
        .build();
  }

  private static SeriesKey key(String scenario, Kind kind, String parent, String step) {
    return new SeriesKey(WORKLOAD, scenario, kind, parent, step, IterationOutcome.SUCCEEDED, false);
  }

  private SampleReportBuilder record(SeriesKey key, long count, Duration time) {
    times
        .computeIfAbsent(key, _ -> new DistributionBuilder())
        .record(time.toNanos() / 1_000, count);
    return this;
  }

  /** Returns what was added, and the unnamed requests that follow from the iterations. */
  private List<SeriesStats> series() {
    List<SeriesStats> series = new ArrayList<>();
    times.forEach(
        (key, values) -> {
          series.add(new SeriesStats(key, values.build()));
          boolean hasSteps = hasSteps(key.scenario());
          if (key.isIteration() && (!hasSteps || key.outcome() == IterationOutcome.FAILED)) {
            Kind kind = hasSteps ? Kind.UNTIMED : Kind.REQUEST;
            var unnamed =
                new SeriesKey(WORKLOAD, key.scenario(), kind, "", "", key.outcome(), false);
            series.add(new SeriesStats(unnamed, values.build()));
          }
        });
    return series;
  }

  private boolean hasSteps(String scenario) {
    return times.keySet().stream()
        .anyMatch(key -> key.scenario().equals(scenario) && key.isRequestOrGroup());
  }

  private static IterationTotals totals(Stats iterations) {
    return IterationTotalsBuilder.builder(IterationTotals.ZERO)
        .planned(iterations.count())
        .started(iterations.count())
        .succeeded(iterations.succeeded())
        .failed(iterations.failed())
        .build();
  }
}
