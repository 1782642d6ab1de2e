package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.PlanPart;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.verdict.DefaultThresholds.Breach;
import io.orcastrike.core.internal.verdict.HungRequests.LastingFailure;
import io.orcastrike.core.internal.verdict.ThresholdEvaluators.Planned;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All thresholds of a run: the plan's, the defaults, and those of ledgers and final checks.
 *
 * <p>Used by one thread at a time.
 */
final class RunThresholds {

  private final List<Planned> planned;
  private final DefaultThresholds defaults;
  private final LeakDefault leaks;
  private final List<LedgerEvaluator> ledgers;

  /** The end of the last second of the load in which a request succeeded. */
  private int lastSuccess;

  /**
   * The results of the thresholds.
   *
   * @param results of those that decide the verdict
   * @param unmet those of them that did not pass, on the load outside the excused periods
   * @param warnings about the thresholds that were left out
   */
  record Judged(List<ThresholdResult> results, List<Breach> unmet, List<Fault> warnings) {}

  RunThresholds(ThresholdEvaluators all, DuringThresholds during) {
    Plan plan = all.plan();
    this.planned = Stream.concat(all.ofLoad().stream(), during.planned().stream()).toList();
    this.defaults = new DefaultThresholds(plan, all.slowdowns());
    this.leaks = new LeakDefault(plan);
    this.ledgers = all.ofLedgers();
  }

  /** Adds a second. Call once for each, in order. */
  void add(LoadPeriods periods, GeneratorLag lag) {
    Second second = lag.second();
    defaults.add(periods, lag);
    planned.forEach(each -> each.evaluator().add(periods, lag));
    leaks.add(second);
    if (second.end() <= periods.end() && second.measured().succeeded() > 0) {
      lastSuccess = second.end();
    }
  }

  Optional<Threshold> abortDemanded() {
    return planned.stream().flatMap(each -> each.evaluator().abortDemanded().stream()).findFirst();
  }

  /** Returns the results while the load runs. */
  List<ThresholdResult> soFar(Measurements run) {
    FailurePeriods periods = FailurePeriods.withoutRecovery(run.periods());
    return judge(run, 0, periods, List.of(), verify(run, Verified.NOTHING)).results;
  }

  /** Judges a run that has ended. */
  Judged atEnd(
      Measurements run, RunEnd end, List<LastingFailure> lasting, List<Fault.Stall> stalls) {
    List<ThresholdResult> verified = verify(run, end.verified());
    boolean endedWell =
        end.complete()
            && heldAtEnd(run)
            && verified.stream().noneMatch(each -> each.state() == State.FAILED);
    return judge(
        run,
        end.missing(),
        new FailurePeriods(run.periods(), endedWell, stalls),
        lasting,
        verified);
  }

  /** Returns the results of ledgers and final checks only. */
  List<ThresholdResult> afterLoad(Measurements run, Verified verified) {
    return verify(run, verified).stream().filter(each -> !isUnwritten(each, run)).toList();
  }

  private Judged judge(
      Measurements run,
      long missing,
      FailurePeriods periods,
      List<LastingFailure> lasting,
      List<ThresholdResult> verified) {
    PlanPart part = run.plan().part();
    List<ThresholdResult> results = new ArrayList<>();
    List<Breach> unmet = new ArrayList<>();
    List<String> omitted =
        new ArrayList<>(part.omittedThresholds().stream().map(Threshold::toString).toList());
    for (Planned each : planned) {
      ThresholdResult result = each.evaluator().result(run, missing, periods);
      Metric metric = each.threshold().metric();
      boolean exemptsAll =
          !Inspection.exempted(metric).isEmpty()
              && result.state() == State.NO_DATA
              && result.requests().isEmpty();
      if ((exemptsAll || result.remark().orElse(null) instanceof Remark.UnknownName)
          && part.mayLack(metric)) {
        omitted.add(result.expression());
      } else {
        results.add(result);
        if (result.state() != State.PASSED && result.during().isEmpty()) {
          unmet.add(new Breach(each.threshold(), result));
        }
      }
    }

    List<ThresholdResult> usual = results.stream().filter(it -> it.during().isEmpty()).toList();
    for (Breach each : defaults.breaches(run, missing, periods, lasting, usual)) {
      results.add(each.result());
      unmet.add(each);
    }
    List<ThresholdResult> ofData = new ArrayList<>(verified);
    leaks.breach(run, periods, results).ifPresent(ofData::add);
    for (ThresholdResult each : ofData) {
      if (isUnwritten(each, run)) {
        omitted.add(each.expression());
      } else {
        results.add(each);
      }
    }
    return new Judged(
        results,
        unmet,
        omitted.isEmpty() ? List.of() : List.of(new Fault.ThresholdsOmitted(omitted)));
  }

  private List<ThresholdResult> verify(Measurements run, Verified verified) {
    FailurePeriods periods = FailurePeriods.withoutRecovery(run.periods());
    return Stream.concat(
            ledgers.stream().flatMap(each -> each.results(verified, periods).stream()),
            verified.finalChecks().stream().map(Verified.FinalCheck::result))
        .toList();
  }

  /** Tells whether a threshold lacks writes or marks that an omitted scenario might have stored. */
  private static boolean isUnwritten(ThresholdResult result, Measurements run) {
    Remark remark = result.remark().orElse(null);
    return (remark instanceof Remark.NothingWritten || remark instanceof Remark.NoOwnMark)
        && run.plan().part().omitsLoad();
  }

  /** Tells whether, in the {@link LastSeconds}, requests succeeded and the load met its limits. */
  private boolean heldAtEnd(Measurements run) {
    return lastSuccess > LastSeconds.start(run.periods())
        && planned.stream().allMatch(each -> each.evaluator().heldAtEnd(run))
        && defaults.heldAtEnd(run);
  }
}
