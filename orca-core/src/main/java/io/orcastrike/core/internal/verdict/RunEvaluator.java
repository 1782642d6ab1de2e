package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.PlanPart;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.verdict.DefaultThresholds.Breach;
import io.orcastrike.core.internal.verdict.ThresholdEvaluators.Planned;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Evaluates a run. It receives each second once, and keeps only what its thresholds need, so that a
 * run of any length fits in memory.
 *
 * <p>Used by one thread at a time.
 */
public final class RunEvaluator {

  private final Duration maxLag;
  private final Slowdowns slowdowns = new Slowdowns();

  private final StallDetector stalls = new StallDetector();
  private final InflatedTimes inflated = new InflatedTimes();
  private final List<Planned> planned;
  private final DefaultThresholds defaults;
  private final List<LedgerEvaluator> ledgers;

  /** The end of the last second of the load in which a request succeeded. */
  private int lastSuccess;

  /**
   * Creates the evaluator for a plan.
   *
   * @param maxLag delays of the drones up to this do not change the verdict
   */
  public RunEvaluator(Plan plan, Duration maxLag) {
    this.maxLag = maxLag;
    ThresholdEvaluators all = new ThresholdEvaluators(plan, slowdowns);
    this.planned = all.ofLoad();
    this.defaults = new DefaultThresholds(plan, all);
    this.ledgers = all.ofLedgers();
  }

  /** Adds a second. Call once for each, in order. */
  public void add(LoadPeriods periods, Second second) {
    GeneratorLag lag = new GeneratorLag(second, maxLag);
    slowdowns.add(lag);
    stalls.add(periods, lag.all());
    defaults.add(periods, lag);
    inflated.add(lag);
    planned.forEach(each -> each.evaluator().add(periods, lag));

    if (second.end() <= periods.end() && second.measured().succeeded() > 0) {
      lastSuccess = second.end();
    }
  }

  /** Returns the first threshold that demands the run to end now. */
  public Optional<Threshold> abortDemanded() {
    return planned.stream().flatMap(each -> each.evaluator().abortDemanded().stream()).findFirst();
  }

  /** Returns the results of the thresholds while the load runs. */
  public List<ThresholdResult> thresholds(Measurements run) {
    FailurePeriods periods = FailurePeriods.withoutRecovery(run.periods());
    return judge(run, 0, periods, defaults.breaches(run, 0, periods), Verified.NOTHING).results;
  }

  /** Returns the results of the thresholds of ledgers and final checks only. */
  public List<ThresholdResult> finalThresholds(Measurements run, Verified verified) {
    return afterLoad(new Judged(), run, verified).results;
  }

  /**
   * The results of the thresholds, and those that are left out because only part of the plan ran.
   */
  private static final class Judged {
    final List<ThresholdResult> results = new ArrayList<>();
    final List<String> omitted = new ArrayList<>();

    void add(ThresholdResult result, boolean isLeftOut) {
      if (isLeftOut) {
        omitted.add(result.expression());
      } else {
        results.add(result);
      }
    }
  }

  private Judged judge(
      Measurements run,
      long missing,
      FailurePeriods periods,
      List<Breach> breaches,
      Verified verified) {
    Judged judged = new Judged();
    PlanPart part = run.plan().part();
    part.omittedThresholds().forEach(each -> judged.omitted.add(each.toString()));
    for (Planned each : planned) {
      ThresholdResult result = each.evaluator().result(run, missing, periods);
      judged.add(
          result, has(result, Remark.UnknownName.class) && part.mayLack(each.threshold().metric()));
    }
    breaches.stream()
        .filter(each -> !each.isWarning())
        .map(Breach::result)
        .forEach(judged.results::add);
    return afterLoad(judged, run, verified);
  }

  private Judged afterLoad(Judged judged, Measurements run, Verified verified) {
    boolean isPart = run.plan().part().omitsLoad();
    ledgers.stream()
        .flatMap(
            each -> each.results(verified, FailurePeriods.withoutRecovery(run.periods())).stream())
        .forEach(each -> judged.add(each, isPart && has(each, Remark.NothingWritten.class)));
    verified.finalChecks().forEach(each -> judged.results.add(each.result()));
    return judged;
  }

  private static boolean has(ThresholdResult result, Class<? extends Remark> remark) {
    return result.remark().filter(remark::isInstance).isPresent();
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
   */
  public Evaluation evaluate(Measurements run, RunEnd end, List<String> mergedNames) {
    FailurePeriods periods = new FailurePeriods(run.periods(), endedWell(run, end));
    List<Breach> breaches = defaults.breaches(run, end.missing(), periods);
    Judged judged = judge(run, end.missing(), periods, breaches, end.verified());
    ValidityCheck check = new ValidityCheck(run, maxLag);
    VerdictRules rules = new VerdictRules(check, end, judged.results);
    Warnings warnings = new Warnings(run);
    boolean isWhole = end.isRegular() && end.complete();
    List<Fault> shortfalls =
        isWhole
            ? Stream.concat(warnings.missedPace().stream(), warnings.usedUpShares().stream())
                .toList()
            : List.of();

    List<Fault> faults =
        new ArrayList<>(warnings.poolWait().stream().toList()); // it may explain the rest
    faults.addAll(rules.faults());
    faults.addAll(end.reported());
    if (!judged.omitted.isEmpty()) {
      faults.add(new Fault.ThresholdsOmitted(judged.omitted));
    }
    faults.addAll(defaults.warnings(breaches, judged.results, run));
    faults.addAll(stalls.faults(run));
    if (end.isRegular() && rules.isValid()) {
      faults.addAll(warnings.interrupted());
    }
    faults.addAll(warnings.fewUsersFail());
    faults.addAll(shortfalls);
    if (isWhole) {
      faults.addAll(warnings.withoutSteps());
      faults.addAll(warnings.neverRan());
    }
    faults.addAll(warnings.failingGroups());
    faults.addAll(warnings.failingChecks());
    warnings.rareFailingChecks().ifPresent(faults::add);
    warnings.retries().ifPresent(faults::add);
    faults.addAll(warnings.endedHolds());
    warnings.duplicateReplies().ifPresent(faults::add);
    warnings.oneDroneFails().ifPresent(faults::add);
    new MergedNames(run)
        .fault(mergedNames)
        .map(names -> rules.namesHideFailures() ? new Fault.FailuresHidden(names) : names)
        .ifPresent(faults::add);
    List<Fault> ignored =
        check.allLag().stream()
            .filter(each -> !faults.contains(each))
            .<Fault>map(Fault.LagIgnored::new)
            .toList();
    faults.addAll(ignored);
    Optional<Fault.Lag> inflatedTimes = inflated.fault(run);
    boolean hasBestCase = judged.results.stream().anyMatch(each -> each.bestCaseTime().isPresent());
    if (!hasBestCase) { // otherwise a threshold has said it
      inflatedTimes.ifPresent(faults::add);
    }
    boolean wasLate = !ignored.isEmpty() || inflatedTimes.isPresent() || hasBestCase;
    return new Evaluation(
        rules.verdict(), rules.validity(!shortfalls.isEmpty(), wasLate), faults, judged.results);
  }

  /** Tells whether, in the {@link LastSeconds}, requests succeeded and every limit held. */
  private boolean endedWell(Measurements run, RunEnd end) {
    return end.complete()
        && lastSuccess > LastSeconds.start(run.periods())
        && planned.stream().allMatch(each -> each.evaluator().heldAtEnd(run))
        && defaults.heldAtEnd(run)
        && finalThresholds(run, end.verified()).stream()
            .noneMatch(each -> each.state() == State.FAILED);
  }
}
