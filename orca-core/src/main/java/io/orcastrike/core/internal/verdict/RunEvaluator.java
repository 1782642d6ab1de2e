package io.orcastrike.core.internal.verdict;

import static java.util.stream.Collectors.toCollection;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.verdict.DefaultThresholds.Breach;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Notice;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.ThresholdResultData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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

  /**
   * The overall error rates. If most requests or iterations fail, the run is FAILED even if its
   * load was not as planned.
   */
  private final List<ThresholdTracker> errorRates = new ArrayList<>();

  /**
   * Creates the evaluator for a plan.
   *
   * @param maxLag delays of the drones up to this are ignored
   */
  public RunEvaluator(Plan plan, Duration maxLag) {
    this.maxLag = maxLag;
    ThresholdEvaluators all = new ThresholdEvaluators(plan, slowdowns);
    this.evaluators = all.ofLoad();
    this.defaults = new DefaultThresholds(plan, all, stalls);
    this.ledgers = all.ofLedgers();
    for (Metric.ErrorRate rate : List.of(Metric.errorRate(), Metric.errorRate().iterations())) {
      Threshold half = rate.atMost(0.5);
      errorRates.add(new ThresholdTracker(half, Origin.DEFAULT, all.reader(half)));
    }
  }

  /**
   * Adds a second. Call once for each, in order.
   *
   * @param plan the plan with steering applied
   */
  public void add(RunPlan plan, Second second) {
    GeneratorLag lag = new GeneratorLag(second, maxLag);
    slowdowns.add(lag);
    stalls.add(plan, lag);
    defaults.add(plan, lag);
    errorRates.forEach(each -> each.add(plan, lag));
    evaluators.forEach(each -> each.add(plan, lag));
  }

  /** Returns the first threshold that demands the run to end now. */
  public Optional<Threshold> abortDemanded() {
    return evaluators.stream().flatMap(each -> each.abortDemanded().stream()).findFirst();
  }

  /** Returns the results of the thresholds while the load runs. */
  public List<ThresholdResult> thresholds(Measurements run) {
    return thresholds(run, 0, defaults.breaches(run, 0), Verified.NOTHING);
  }

  /** Returns the results of the thresholds of ledgers and final checks only. */
  public List<ThresholdResult> finalThresholds(Verified verified) {
    return Stream.concat(
            ledgers.stream().flatMap(each -> each.results(verified).stream()),
            verified.finalChecks().stream().map(FinalCheckEvaluator::result))
        .toList();
  }

  private List<ThresholdResult> thresholds(
      Measurements run, long missing, List<Breach> breaches, Verified verified) {
    return Stream.of(
            evaluators.stream().map(each -> each.result(run, missing)),
            breaches.stream().filter(each -> !each.isWarning()).map(Breach::result),
            finalThresholds(verified).stream())
        .flatMap(results -> results)
        .map(result -> withLoad(result, run))
        .toList();
  }

  private static ThresholdResult withLoad(ThresholdResult result, Measurements run) {
    return result.firstBreach().isEmpty()
        ? result
        : ThresholdResultData.toBuilder(result)
            .loadAtBreach(run.loadAt(result.firstBreach().getAsLong()))
            .build();
  }

  /** Returns why the load was not generated as planned; empty if it was. */
  public List<String> invalid(Measurements run) {
    ValidityCheck validity = new ValidityCheck(run, maxLag);
    List<String> reasons = new ArrayList<>(validity.reasons());
    reasons.addAll(validity.dropsAtDefaultLimit());
    Warnings.missedPace(run).forEach(warning -> reasons.add(warning.text()));
    return reasons;
  }

  /** Returns the verdict of a run that has ended. */
  public Evaluation evaluate(Measurements run, RunEnd end) {
    List<Breach> breaches = defaults.breaches(run, end.missing());
    List<ThresholdResult> results = thresholds(run, end.missing(), breaches, end.verified());
    ValidityCheck validity = new ValidityCheck(run, maxLag);
    List<String> invalid = new ArrayList<>(validity.reasons());
    List<String> outOfTime = new ArrayList<>();
    for (Schedule workload : run.plan().schedules()) {
      VerdictRules.tooLate(workload, end).ifPresent(outOfTime::add);
      VerdictRules.outOfTime(workload, end)
          .ifPresent(
              reason -> {
                IterationTotals totals =
                    end.workloads().getOrDefault(workload.workload().name(), IterationTotals.ZERO);
                if (invalid.isEmpty()
                    && !validity.explainsShortfall(
                        workload, (double) totals.notReached() / totals.planned())) {
                  outOfTime.add(reason);
                } else {
                  invalid.add(reason + ", because " + ValidityCheck.TOO_BUSY);
                }
              });
    }
    List<String> limited = validity.dropsAtDefaultLimit();
    boolean targetFailed = mostFailed(run) || hasWrongAnswers(run, results);
    VerdictRules rules =
        new VerdictRules(
            end, outOfTime, run.measured().count(), targetFailed, invalid, limited, results);
    Optional<Notice> poolWait = Warnings.poolWait(run);
    List<Notice> warnings = new ArrayList<>();
    for (Breach breach : breaches) {
      if (breach.isWarning() && !isKnownToBeSlow(breach.threshold().metric(), run, results)) {
        boolean hasFailed = rules.verdict() == Verdict.FAILED;
        String advice = hasFailed ? "" : Warnings.advice(breach.threshold(), run.plan());
        warnings.add(Warnings.ofDefault(breach.result(), advice));
      }
    }
    for (StallDetector.Stall stall : stalls.longest()) {
      if (stall.isUnusual(run) && !DefaultThresholds.isTooLong(stall, run)) {
        warnings.add(Notice.of(Notice.Kind.TARGET, stall.text()));
      }
    }
    if (end.isRegular() && invalid.isEmpty()) {
      warnings.addAll(Warnings.interrupted(run, results));
    }
    warnings.addAll(Warnings.fewUsersFail(run));
    if (end.isRegular() && end.complete()) {
      warnings.addAll(Warnings.missedPace(run));
      warnings.addAll(Warnings.usedUpShares(run));
      warnings.addAll(Warnings.withoutSteps(run));
    }
    warnings.addAll(Warnings.failingGroups(run));
    warnings.addAll(Warnings.failingChecks(run));
    Warnings.rareFailingChecks(run).ifPresent(warnings::add);
    Warnings.retries(run).ifPresent(warnings::add);
    warnings.addAll(Warnings.endedHolds(run));
    Warnings.duplicateReplies(run).ifPresent(warnings::add);
    // The warnings collected so far are also shown with the verdict. Drop those that repeat a
    // reason.
    List<Notice> reasons = new ArrayList<>(rules.reasons());
    if (rules.verdict() == Verdict.INVALID) {
      validity.cpuLimit().ifPresent(text -> reasons.add(Notice.of(Notice.Kind.DRONE, text)));
    }
    Set<String> told = reasons.stream().map(Notice::text).collect(toCollection(HashSet::new));
    warnings.removeIf(warning -> !told.add(warning.text()));
    reasons.addAll(warnings);
    poolWait.ifPresent(reasons::addFirst);
    poolWait.ifPresent(warnings::addFirst);
    Warnings.oneDroneFails(run).ifPresent(warnings::add);
    if (end.isRegular() && end.complete()) {
      warnings.addAll(Warnings.neverRan(run));
    }
    return new Evaluation(
        rules.verdict(),
        reasons,
        Stream.concat(invalid.stream(), limited.stream()).toList(),
        results,
        warnings);
  }

  /** A scenario that broke the plan's limit on time needs no warning of its slowdown. */
  private static boolean isKnownToBeSlow(
      Metric warned, Measurements run, List<ThresholdResult> results) {
    Set<String> failed =
        results.stream()
            .filter(each -> each.state() == ThresholdResult.State.FAILED)
            .map(ThresholdResult::expression)
            .collect(Collectors.toSet());
    return warned.kind() == Threshold.Kind.SLOWDOWN
        && run.plan().plan().thresholds().stream()
            .filter(each -> DefaultThresholds.ON_TIME.contains(each.metric().kind()))
            .filter(each -> failed.contains(each.toString()))
            .anyMatch(
                each ->
                    each.metric().selector().covers(warned.selector().scenario().orElseThrow()));
  }

  /**
   * Tells whether a threshold on errors or checks failed, and most failures were not timeouts. Late
   * drones cannot cause refused connections, error statuses or failed checks.
   */
  private static boolean hasWrongAnswers(Measurements run, List<ThresholdResult> results) {
    return 2 * run.measured().timeouts() <= run.measured().failed()
        && ValidityCheck.unresolved(run.drones()) == 0
        && results.stream()
            .filter(each -> each.state() == ThresholdResult.State.FAILED)
            .map(ThresholdResult::kind)
            .anyMatch(
                kind -> kind == Threshold.Kind.ERROR_RATE || kind == Threshold.Kind.CHECK_RATE);
  }

  /**
   * Tells whether more than half of the requests or iterations failed for reasons other than the
   * drones. Iterations that started but never ended count towards the total.
   */
  private boolean mostFailed(Measurements run) {
    long started = run.whole().totals(workload -> true, false).started();
    for (ThresholdTracker rate : errorRates) {
      long count = run.select(rate.threshold().metric().selector()).count();
      double failed = rate.reading(run).map(MetricReading::low).orElse(0.0) * count;
      if ((failed - ValidityCheck.unresolved(run.drones())) * 2 > Math.max(started, count)) {
        return true;
      }
    }
    return false;
  }
}
