package io.orcastrike.result;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The final result of a run.
 *
 * <p>Immutable.
 *
 * @param info what was run
 * @param verdict the first that applies
 * @param reasons why the run did not pass, and the warnings that belong beside the verdict
 * @param invalid why the load differed from the plan; empty if it did not
 * @param elapsed from the start of the load to its end
 * @param complete whether all data of all drones has arrived and their totals agree
 * @param totals of the whole run
 * @param workloads totals by workload
 * @param rates the averages of the measured load
 * @param series by workload, scenario, step and outcome; warm-up has series of its own
 * @param thresholds those on the load in the order of the plan, then the defaults, then those of
 *     ledgers and final checks
 * @param ledgers in the order of the plan
 * @param errors most frequent first, at most 100 groups
 * @param slowest the slowest iterations of each scenario, slowest first, excluding warm-up
 * @param checks in the order of their names
 * @param counters custom counters, summed over the swarm, excluding warm-up
 * @param distributions custom distributions, excluding warm-up
 * @param drones in the order of the team
 * @param losses drones that were lost, in order
 * @param timeline at most 600 intervals
 * @param timeSeries each series over time
 * @param targetSeries what the probes measured of the system under test; at most 300 points each
 * @param findings what coincided with slow responses, the most important first; at most three
 * @param steering commands that changed the run, or were refused, in order
 * @param deliveries the outcomes of delivering the results to external systems
 * @param warnings what a reader should know, whatever the verdict
 */
@RecordBuilder
public record RunReport(
    RunInfo info,
    Verdict verdict,
    List<Notice> reasons,
    List<String> invalid,
    Duration elapsed,
    boolean complete,
    Totals totals,
    Map<String, Totals> workloads,
    Rates rates,
    List<SeriesStats> series,
    List<ThresholdResult> thresholds,
    List<LedgerResult> ledgers,
    List<ErrorGroup> errors,
    List<SlowIteration> slowest,
    List<CheckResult> checks,
    Map<String, Long> counters,
    Map<String, Distribution> distributions,
    List<DroneResult> drones,
    List<DroneLoss> losses,
    List<Interval> timeline,
    List<TimeSeries> timeSeries,
    List<TargetSeries> targetSeries,
    List<Finding> findings,
    List<SteeringEvent> steering,
    List<Delivery> deliveries,
    List<Notice> warnings) {

  /** Copies the collections. */
  public RunReport {
    reasons = List.copyOf(reasons);
    invalid = List.copyOf(invalid);
    workloads = inOrder(workloads);
    series = List.copyOf(series);
    thresholds = List.copyOf(thresholds);
    ledgers = List.copyOf(ledgers);
    errors = List.copyOf(errors);
    slowest = List.copyOf(slowest);
    checks = List.copyOf(checks);
    counters = inOrder(counters);
    distributions = inOrder(distributions);
    drones = List.copyOf(drones);
    losses = List.copyOf(losses);
    timeline = List.copyOf(timeline);
    timeSeries = List.copyOf(timeSeries);
    targetSeries = List.copyOf(targetSeries);
    findings = List.copyOf(findings);
    steering = List.copyOf(steering);
    deliveries = List.copyOf(deliveries);
    warnings = List.copyOf(warnings);
  }

  private static <V> Map<String, V> inOrder(Map<String, V> map) {
    return Collections.unmodifiableMap(new LinkedHashMap<>(map));
  }

  /** Returns the warnings that are not already among the reasons. */
  public List<Notice> otherWarnings() {
    return warnings.stream().filter(warning -> !reasons.contains(warning)).toList();
  }

  /**
   * Returns what the clients reported by {@link
   * io.orcastrike.api.client.ClientContext#reportSetup}, sorted by name. Where drones differ, their
   * values are separated by semicolons.
   */
  public Map<String, String> setup() {
    String prefix = "setup.";
    Map<String, String> setup = new TreeMap<>();
    drones.stream()
        .flatMap(drone -> drone.results().entrySet().stream())
        .filter(result -> result.getKey().startsWith(prefix))
        .distinct()
        .sorted(Map.Entry.comparingByValue())
        .forEach(
            result ->
                setup.merge(
                    result.getKey().substring(prefix.length()),
                    result.getValue(),
                    (one, other) -> one + "; " + other));
    return setup;
  }

  /** Returns the same report with these warnings instead of its own. */
  public RunReport withWarnings(List<Notice> others) {
    return RunReportBuilder.builder(this).warnings(others).build();
  }

  /** Returns the same report with these deliveries instead of its own. */
  public RunReport withDeliveries(List<Delivery> others) {
    return RunReportBuilder.builder(this).deliveries(others).build();
  }

  /** Returns the same report with another verdict. */
  public RunReport withVerdict(Verdict other, List<Notice> itsReasons) {
    return RunReportBuilder.builder(this).verdict(other).reasons(itsReasons).build();
  }

  /** Returns the stats of a series, if it has any measurements. */
  public Optional<SeriesStats> find(SeriesKey key) {
    return series.stream().filter(candidate -> candidate.key().equals(key)).findFirst();
  }

  /** Returns the result of the named ledger, if the plan has it and the load began. */
  public Optional<LedgerResult> ledger(String name) {
    return ledgers.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** Returns a builder with the required values set. The rest is empty or zero. */
  public static RunReportBuilder builder(RunInfo info, Verdict verdict) {
    return RunReportBuilder.builder()
        .info(info)
        .verdict(verdict)
        .elapsed(Duration.ZERO)
        .totals(Totals.ZERO)
        .rates(Rates.NONE);
  }
}
