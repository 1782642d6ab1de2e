package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.PlanPart;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.verdict.DefaultThresholds.Breach;
import io.orcastrike.result.Fault;
import io.orcastrike.result.GeneratorDelay;
import io.orcastrike.result.Notice;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.FaultData;
import java.time.Duration;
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
  private final List<ThresholdEvaluator> evaluators;
  private final DefaultThresholds defaults;
  private final List<LedgerEvaluator> ledgers;

  private long failedByLag;

  /**
   * Creates the evaluator for a plan.
   *
   * @param maxLag delays of the drones up to this are ignored
   */
  public RunEvaluator(Plan plan, Duration maxLag) {
    this.maxLag = maxLag;
    ThresholdEvaluators all = new ThresholdEvaluators(plan, slowdowns);
    this.evaluators = all.ofLoad();
    this.defaults = new DefaultThresholds(plan, all);
    this.ledgers = all.ofLedgers();
  }

  /** Adds a second. Call once for each, in order. */
  public void add(LoadPeriods periods, Second second) {
    GeneratorLag lag = new GeneratorLag(second, maxLag);
    slowdowns.add(lag);
    stalls.add(periods.plan(), lag);
    defaults.add(periods, lag);
    failedByLag += lag.failures(Selector.ALL);
    evaluators.forEach(each -> each.add(periods, lag));
  }

  /** Returns the first threshold that demands the run to end now. */
  public Optional<Threshold> abortDemanded() {
    return evaluators.stream().flatMap(each -> each.abortDemanded().stream()).findFirst();
  }

  /** Returns the results of the thresholds while the load runs. */
  public List<ThresholdResult> thresholds(Measurements run) {
    return results(run, judge(run, 0, defaults.breaches(run, 0), Verified.NOTHING));
  }

  /** Returns the results of the thresholds of ledgers and final checks only. */
  public List<ThresholdResult> finalThresholds(Measurements run, Verified verified) {
    return results(run, afterLoad(verified).toList());
  }

  private Stream<Judgement> afterLoad(Verified verified) {
    return Stream.concat(
        ledgers.stream().flatMap(each -> each.results(verified).stream()),
        verified.finalChecks().stream().map(Verified.FinalCheck::judgement));
  }

  private List<Judgement> judge(
      Measurements run, long missing, List<Breach> breaches, Verified verified) {
    return Stream.of(
            evaluators.stream().map(each -> each.result(run, missing)),
            breaches.stream().filter(each -> !each.isWarning()).map(Breach::judgement),
            afterLoad(verified))
        .flatMap(results -> results)
        .toList();
  }

  private static List<ThresholdResult> results(Measurements run, List<Judgement> judged) {
    return judged.stream()
        .filter(each -> !isLeftOut(each, run))
        .map(new ThresholdWording(run)::explained)
        .toList();
  }

  /** Returns the thresholds that are left out because only part of the plan ran. */
  private static List<String> omitted(Measurements run, List<Judgement> judged) {
    Stream<String> unrecorded =
        judged.stream()
            .filter(each -> isLeftOut(each, run))
            .map(each -> each.result().expression());
    return Stream.concat(
            run.plan().part().omittedThresholds().stream().map(Threshold::toString), unrecorded)
        .toList();
  }

  /** Tells whether a threshold lacks data that an omitted scenario might have recorded. */
  private static boolean isLeftOut(Judgement judgement, Measurements run) {
    PlanPart part = run.plan().part();
    return judgement.remark() instanceof Remark.UnknownName name
        ? part.mayLack(name.metric())
        : judgement.remark() == Remark.Plain.NOTHING_WRITTEN && part.omitsLoad();
  }

  /** Returns why the load so far was not generated as planned; empty if it was. */
  public List<String> invalid(Measurements run) {
    ValidityCheck check = new ValidityCheck(run, maxLag);
    return texts(
        run, List.of(check.faults(), check.dropsAtDefaultLimit(), new Warnings(run).missedPace()));
  }

  private static List<String> texts(Measurements run, List<List<Fault>> faults) {
    return faults.stream()
        .flatMap(List::stream)
        .map(new FaultWording(run)::notice)
        .map(Notice::toString)
        .toList();
  }

  /**
   * Returns the verdict of a run that has ended.
   *
   * @param namesOverflowed whether step names above the limit were put under "other"
   */
  public Evaluation evaluate(
      Measurements run, RunEnd end, GeneratorDelay delay, boolean namesOverflowed) {
    List<Breach> breaches = defaults.breaches(run, end.missing());
    List<Judgement> judged = judge(run, end.missing(), breaches, end.verified());
    List<ThresholdResult> results = results(run, judged);
    ValidityCheck check = new ValidityCheck(run, maxLag);
    VerdictRules rules = new VerdictRules(check, end, results, failedByLag);
    Warnings warnings = new Warnings(run);
    boolean isWhole = end.isRegular() && end.complete();
    List<Fault> shortfalls =
        isWhole
            ? Stream.concat(warnings.missedPace().stream(), warnings.usedUpShares().stream())
                .toList()
            : List.of();
    Optional<Fault> inflated = check.inflatedTimes(delay);

    Notices notices = new Notices(run, rules);
    warnings.poolWait().ifPresent(notices::addWarning);
    notices.addReasons(end, results, check.cpuLimit());
    notices.addOmitted(omitted(run, judged));
    breaches.stream()
        .filter(Breach::isWarning)
        .forEach(each -> notices.addWarning(each.threshold(), each.judgement().result()));
    stalls.faults(run).forEach(notices::addWarning);
    if (end.isRegular() && rules.invalid().isEmpty()) {
      warnings.interrupted().forEach(notices::addWarning);
    }
    warnings.fewUsersFail().forEach(notices::addWarning);
    shortfalls.forEach(notices::addWarning);
    if (isWhole) {
      warnings.withoutSteps().forEach(notices::addWarning);
      warnings.neverRan().forEach(notices::addOtherWarning);
    }
    warnings.failingGroups().forEach(notices::addWarning);
    warnings.failingChecks().forEach(notices::addWarning);
    warnings.rareFailingChecks().ifPresent(notices::addWarning);
    warnings.retries().ifPresent(notices::addWarning);
    warnings.endedHolds().forEach(notices::addWarning);
    warnings.duplicateReplies().ifPresent(notices::addWarning);
    warnings.oneDroneFails().ifPresent(notices::addOtherWarning);
    if (namesOverflowed) {
      notices.addOtherWarning(FaultData.fault(Fault.Kind.TOO_MANY_NAMES).build());
    }
    inflated.ifPresent(notices::addOtherWarning);

    return new Evaluation(
        rules.verdict(),
        rules.validity(!shortfalls.isEmpty(), inflated.isPresent()),
        notices.reasons(),
        texts(run, List.of(rules.invalid(), rules.limited())),
        results,
        notices.warnings());
  }
}
