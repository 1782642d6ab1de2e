package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.verdict.HungRequests.LastingFailure;
import io.orcastrike.result.Fault;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Evaluates a run. It receives each second once, and keeps only what its thresholds need, so that a
 * run of any length fits in memory.
 *
 * <p>Used by one thread at a time.
 */
public final class RunEvaluator {

  private final Duration maxLag;
  private final RunThresholds thresholds;

  private final StallDetector stalls = new StallDetector();
  private final HungRequests hungRequests;

  /**
   * Creates the evaluator for a plan.
   *
   * @param maxLag delays of the drones up to this do not change the verdict
   */
  public RunEvaluator(Plan plan, DuringThresholds during, Duration maxLag) {
    this.maxLag = maxLag;
    this.thresholds = new RunThresholds(plan, during);
    this.hungRequests = new HungRequests(plan);
  }

  /** Adds a second. Call once for each, in order. */
  public void add(LoadPeriods periods, Second second) {
    GeneratorLag lag = new GeneratorLag(second, maxLag);
    thresholds.add(periods, lag);
    stalls.add(periods, lag.all());
    hungRequests.add(lag);
  }

  /** Returns the first threshold that demands the run to end now. */
  public Optional<Threshold> abortDemanded() {
    return thresholds.abortDemanded();
  }

  /** Returns the results of the thresholds while the load runs. */
  public List<ThresholdResult> thresholds(Measurements run) {
    return thresholds.soFar(run);
  }

  /** Returns the results of the thresholds of ledgers and final checks only. */
  public List<ThresholdResult> finalThresholds(Measurements run, Verified verified) {
    return thresholds.afterLoad(run, verified);
  }

  /** Returns why the load so far was not generated as planned; empty if it was. */
  public List<Fault> invalid(Measurements run) {
    ValidityCheck check = new ValidityCheck(run, maxLag);
    List<Fault> faults = new ArrayList<>(check.faults());
    faults.addAll(check.dropsAtDefaultLimit());
    faults.addAll(new Warnings(run).missedPace());
    return faults;
  }

  /**
   * Returns the verdict of a run that has ended.
   *
   * @param mergedNames a few of the names that could not be kept apart
   * @param recoveries the results of the thresholds on {@link Recoveries}
   * @param withoutBlame is {@link Recoveries#withoutBlame}
   */
  public Evaluation evaluate(
      Measurements run,
      RunEnd end,
      List<String> mergedNames,
      List<ThresholdResult> recoveries,
      UnaryOperator<ThresholdResult> withoutBlame) {
    ValidityCheck check = new ValidityCheck(run, maxLag);
    // Without the load, a silence may be the drones' own.
    List<LastingFailure> lasting = check.faults().isEmpty() ? lasting(run) : List.of();
    RunThresholds.Judged judged =
        thresholds.atEnd(run, end, lasting, stalls.faults(run, List.of()));
    List<ThresholdResult> results =
        Stream.concat(recoveries.stream(), judged.results().stream().map(withoutBlame)).toList();
    VerdictRules rules = new VerdictRules(check, end, results);
    // An answer shows the first few faults and takes its advice from the first, so their order
    // matters: the reasons for the verdict, then the warnings from the most to the least specific.
    List<Fault> faults = new ArrayList<>(rules.faults());
    faults.addAll(end.reported());
    if (run.drones().size() > 1 && rules.isValid() && end.lost().isEmpty()) {
      faults.addAll(new DronesApart(run).faults(judged.unmet()));
    }
    faults.addAll(rules.usersLeft());
    faults.addAll(judged.warnings());
    if (rules.verdict() == Verdict.PASSED) {
      faults.addAll(new Warnings(run).unjudgedFailures());
    }
    stalls.faults(run, judged.results()).stream()
        .filter(it -> isJudged(it, run))
        .forEach(faults::add);
    if (rules.isValid() && !stalls.hasStalled(run)) {
      PoolWaits waits = new PoolWaits(run);
      waits.fault(judged.unmet()).map(Fault.class::cast).or(waits::queued).ifPresent(faults::add);
    }
    faults.addAll(new Warnings(run).all(end, rules.isValid()));
    new MergedNames(run)
        .fault(mergedNames)
        .map(names -> rules.namesHideFailures() ? new Fault.FailuresHidden(names) : names)
        .ifPresent(faults::add);
    check.frozen().ifPresent(faults::add);
    return new Evaluation(rules.verdict(), rules.validity(faults), faults, results);
  }

  /**
   * A stall is expected in a time that the thresholds on errors leave out, and none on time judges.
   */
  private static boolean isJudged(Fault.Stall stall, Measurements run) {
    String scenario = stall.place().scenario();
    return Stream.concat(
            JudgedTime.of(run.limits(Threshold.Kind.ERROR_RATE, scenario)).stream(),
            run.limits(Threshold.Kind.LATENCY, scenario).map(JudgedTime::of))
        .anyMatch(time -> time.overlaps(stall.since(), stall.since().plus(stall.length())));
  }

  /**
   * Returns the workloads that hung as a whole, and then the requests that failed until the end.
   */
  private List<LastingFailure> lasting(Measurements run) {
    return Stream.concat(
            stalls.hangs(run).stream()
                .map(
                    it ->
                        new LastingFailure(
                            it,
                            it.since().toSeconds(),
                            /* timedOut= */ true,
                            /* mayBeLag= */ false)),
            hungRequests.lasting(run))
        .toList();
  }
}
