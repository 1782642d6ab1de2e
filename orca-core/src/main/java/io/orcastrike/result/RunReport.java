package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a run measured, with the verdict on its load. The {@link RunOutcome} tells whether the run
 * passed as a whole.
 *
 * <p>Spring Boot's default mapper, with Jackson 2 or 3, writes it as JSON, with latencies in
 * microseconds. That JSON cannot be read back; {@code ResultJson} in orca-report writes and reads
 * the stable format of {@code result.json}.
 *
 * <p>Immutable. Only Orca implements it, and later versions may add methods.
 */
public interface RunReport {
  /** Returns what was run. */
  RunInfo info();

  /**
   * Returns the verdict on the load alone. A required sink or a baseline can still fail the run.
   */
  Verdict verdict();

  /**
   * Returns how far the figures can be trusted: how closely the drones generated the planned load.
   */
  @Experimental
  Validity validity();

  /**
   * Returns everything that went wrong, the most important first. The {@link Fault.Decisive} faults
   * say why the run did not pass.
   */
  @Experimental
  List<Fault> faults();

  /** Returns the faults of one type, such as {@code Fault.LoadNotGenerated.class}. */
  @Experimental
  default <F extends Fault> List<F> faults(Class<F> type) {
    return faults().stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Tells whether load was generated, and the run has no {@link Fault.DataMissing} fault. */
  @Experimental
  default boolean hasAllData() {
    return validity() != Validity.NO_LOAD && faults(Fault.DataMissing.class).isEmpty();
  }

  /**
   * Returns the summary that Orca prints at the end of a run, based on the load alone. {@link
   * RunOutcome#answer} also covers failed sinks and the comparison with a baseline.
   */
  Answer loadAnswer();

  /** Returns the outcome of a run with this report and these deliveries, and without a baseline. */
  @Experimental
  RunOutcome outcome(Deliveries deliveries);

  /**
   * Returns every reason why the run did not pass, as a sentence with any advice; empty if it
   * passed. The wording may change.
   */
  @Experimental
  List<String> reasons();

  /**
   * Returns the problems that did not decide the verdict, as sentences with any advice. A run that
   * passed can have warnings too. The wording may change.
   */
  @Experimental
  List<String> warnings();

  /** Returns the time from the start of the load to its end. */
  Duration elapsed();

  /** Returns the iteration counts of the whole run. */
  @Experimental
  IterationTotals iterationTotals();

  /** Returns the load of each workload, by name. */
  @Experimental
  Map<String, WorkloadResult> workloads();

  /** Returns the averages of the measured load. */
  @Experimental
  Rates rates();

  /**
   * Returns the figures of requests, steps and iterations after the warm-up, as thresholds judge
   * them: without the {@linkplain DisruptionResult#excused excused period} of a disruption. They
   * lack any data that was lost, so check the {@link #verdict} too.
   */
  Stats measured();

  /**
   * Returns the figures of the warm-up: the steps that began in it, and the iterations that ended
   * in it.
   */
  Stats warmUp();

  /**
   * Returns the thresholds on recoveries, then the plan's others on the load, the defaults, and
   * those of ledgers and final checks.
   */
  @Experimental
  List<ThresholdResult> thresholds();

  /** Returns the results of the ledgers, in the order of the plan. */
  @Experimental
  List<LedgerResult> ledgers();

  /** Returns the disruptions, the earliest first, including those that were skipped. */
  @Experimental
  List<DisruptionResult> disruptions();

  /** Returns the errors, warm-up included, most frequent first, in at most 100 groups. */
  @Experimental
  List<ErrorGroup> errors();

  /** Returns the slowest iterations of each scenario, slowest first, excluding warm-up. */
  @Experimental
  List<SlowIteration> slowest();

  /**
   * Returns the slowest traced iterations of each scenario, slowest first, excluding warm-up.
   * Traced iterations that had errors are listed as examples in {@link #errors}.
   */
  @Experimental
  List<SlowIteration> slowestTraced();

  /** Returns the checks, in the order of the plan's scenarios and then of their names. */
  @Experimental
  List<CheckResult> checks();

  /** Returns the sockets and streams, sorted by scenario and protocol. */
  @Experimental
  List<ConnectionResult> connections();

  /** Returns the requests that were redirected, by scenario and name, excluding warm-up. */
  @Experimental
  List<RedirectResult> redirects();

  /** Returns the custom counters, summed over the swarm, excluding warm-up. */
  Map<String, Long> counters();

  /** Returns the custom distributions and shares. Only "own marks seen" includes the warm-up. */
  @Experimental
  Map<String, CustomValues> distributions();

  /** Returns the drones, in the order of the team. */
  @Experimental
  List<DroneResult> drones();

  /** Returns the drones that were lost, in order. */
  @Experimental
  List<DroneLoss> losses();

  /** Returns the run over time, in at most 600 intervals. They can differ in length. */
  @Experimental
  List<Interval> timeline();

  /** Returns the probes, in the order in which they were added. */
  @Experimental
  List<ProbeResult> probes();

  /**
   * Returns the work that the target did per iteration: first the built-in costs, such as CPU time,
   * and then its counters by name.
   */
  @Experimental
  List<CostResult> costs();

  /**
   * Returns up to 200 SQL statements: those with the largest share of the calls, blocks or time in
   * the target's databases. They are sorted by time, and followed by the sum of any others.
   */
  @Experimental
  List<StatementResult> statements();

  /** Returns what the probes measured of the system under test; at most 300 points each. */
  @Experimental
  List<TargetSeries> targetSeries();

  /**
   * Returns why responses were slow: any deadlock, and then the largest causes, the most important
   * first. Garbage collection and a lack of processors together give at most one finding.
   */
  @Experimental
  List<Finding> findings();

  /**
   * Returns where the delayed requests were. If 50 requests were in flight during the slow seconds
   * and 5 during the fast ones, 45 count as delayed. If thresholds failed for some steps, only
   * their requests count. The list is empty unless a run with probes was slow.
   */
  @Experimental
  List<RequestLocation> requestLocations();

  /** Returns a profile for each JVM whose request threads were sampled. */
  @Experimental
  List<Profile> profiles();

  /**
   * Returns the {@linkplain DroneResult#setup setup} of all drones as text, sorted by name. One
   * drone's values are separated by commas. Where drones differ, semicolons separate them.
   */
  default Map<String, String> setup() {
    Map<String, String> setup = new TreeMap<>();
    drones().stream()
        .flatMap(drone -> drone.setup().entrySet().stream())
        .map(each -> Map.entry(each.getKey(), String.join(", ", each.getValue())))
        .distinct()
        .sorted(Map.Entry.comparingByValue())
        .forEach(
            each ->
                setup.merge(each.getKey(), each.getValue(), (one, other) -> one + "; " + other));
    return setup;
  }

  /** Returns the cost of that {@linkplain CostResult#name name}, if a probe measured it. */
  @Experimental
  default Optional<CostResult> cost(String name) {
    return costs().stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** Returns the result of the named ledger, if the plan has it and the load began. */
  @Experimental
  default Optional<LedgerResult> ledger(String name) {
    return ledgers().stream().filter(each -> each.name().equals(name)).findFirst();
  }
}
