package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.verdict.HungRequests.LastingFailure;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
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

  private final ThresholdEvaluators evaluators;
  private final DuringThresholds during;
  private final HungRequests hungRequests;

  /**
   * Creates the evaluator for a plan.
   *
   * @param maxLag delays of the drones up to this do not change the verdict
   * @param measurementsDuring returns those of a disruption's {@linkplain Recoveries#during period}
   */
  public RunEvaluator(
      RunPlan run, Duration maxLag, Function<String, Measurements> measurementsDuring) {
    this.maxLag = maxLag;
    this.evaluators = new ThresholdEvaluators(run.plan());
    this.during = new DuringThresholds(run, evaluators, measurementsDuring);
    this.thresholds = new RunThresholds(evaluators, during);
    this.hungRequests = new HungRequests(run.plan());
  }

  /** Adds a second. Call once for each, in order. */
  public void add(LoadPeriods periods, Second second) {
    GeneratorLag lag = new GeneratorLag(second, maxLag);
    evaluators.add(periods, lag);
    thresholds.add(periods, lag);
    hungRequests.add(lag);
  }

  /** Adds what the period of a disruption has of the second that was added last. */
  public void addDuring(String disruption, LoadPeriods periods, Second second) {
    during.add(disruption, periods, new GeneratorLag(second, maxLag));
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
   * @param warmUp the figures of its warm-up
   * @param mergedNames a few of the names that could not be kept apart
   * @param recoveries the results of the thresholds on {@link Recoveries}
   * @param withoutBlame is {@link Recoveries#withoutBlame}
   */
  public Evaluation evaluate(
      Measurements run,
      Stats warmUp,
      RunEnd end,
      List<String> mergedNames,
      List<ThresholdResult> recoveries,
      UnaryOperator<ThresholdResult> withoutBlame) {
    ValidityCheck check = new ValidityCheck(run, maxLag);
    StallDetector stalls = evaluators.stalls();
    // Without the load, a silence may be the drones' own.
    List<LastingFailure> lasting =
        check.faults().isEmpty()
            ? Stream.concat(stalls.hangs(run), hungRequests.lasting(run)).toList()
            : List.of();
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
      faults.addAll(new UnjudgedTrouble(run).failures());
    }
    faults.addAll(stalls.faults(run, judged.results()));
    if (rules.isValid() && !stalls.hasStalled(run)) {
      PoolWaits waits = new PoolWaits(run);
      waits.fault(judged.unmet()).map(Fault.class::cast).or(waits::queued).ifPresent(faults::add);
    }
    faults.addAll(new UnjudgedTrouble(run).slowInWarmUp(warmUp));
    faults.addAll(new Warnings(run).all(end, rules.isValid()));
    new MergedNames(run)
        .fault(mergedNames)
        .map(names -> rules.namesHideFailures() ? new Fault.FailuresHidden(names) : names)
        .ifPresent(faults::add);
    check.frozen().ifPresent(faults::add);
    return new Evaluation(rules.verdict(), rules.validity(faults), faults, results);
  }
}
