package io.orcastrike.result.internal;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides whether a test works, which is all that a smoke run can show. */
public final class SmokeRules {
  private SmokeRules() {}

  /**
   * Returns a report as that of a smoke run, without what its thresholds said about its figures. A
   * run that did not {@linkplain Verdict#reachedEnd reach its end} keeps its verdict.
   *
   * @param maxFailures the share, 0 to 1, of iterations that may fail, and likewise of requests
   */
  public static RunReport apply(RunReport run, double maxFailures) {
    boolean reachedEnd = run.verdict().reachedEnd();
    List<ThresholdResult> wrongData =
        run.thresholds().stream().filter(SmokeRules::foundWrongData).toList();
    List<Fault> faults = new ArrayList<>();
    wrongData.forEach(each -> faults.add(new Fault.ThresholdNotPassed(each)));
    Verdict verdict = run.verdict();
    if (reachedEnd) {
      whyBroken(run, maxFailures).ifPresent(faults::add);
      verdict = faults.isEmpty() ? Verdict.SMOKE_OK : Verdict.SMOKE_BROKEN;
    }
    run.faults().stream()
        .filter(each -> !isOfThreshold(each) && !(reachedEnd && each instanceof Fault.Decisive))
        .forEach(faults::add);
    return RunReportData.toBuilder(run)
        .verdict(verdict)
        .thresholds(wrongData)
        .faults(faults)
        .build();
  }

  /**
   * A lost write or a leak is wrong at any load, whereas a final check may expect the whole load.
   */
  private static boolean foundWrongData(ThresholdResult threshold) {
    return threshold.state() == ThresholdResult.State.FAILED
        && (threshold.kind() == Threshold.Kind.LEDGER || ThresholdResults.isOfLeaks(threshold));
  }

  private static boolean isOfThreshold(Fault fault) {
    return fault instanceof Fault.ThresholdNotPassed
        || fault instanceof Fault.DefaultExceeded
        || fault instanceof Fault.ThresholdsOmitted;
  }

  /** Counts the warm-up too, which may be all of a smoke run. */
  private static Optional<Fault> whyBroken(RunReport run, double maxFailures) {
    if (!run.hasAllData()) {
      return Optional.of(new Fault.DataMissing());
    }
    IterationTotals totals = run.iterationTotals();
    long iterations = totals.succeeded() + totals.failed() + totals.interrupted();
    if (totals.failed() > maxFailures * iterations) {
      return Optional.of(new Fault.TooManyFailures(totals.failed(), iterations, true, maxFailures));
    }
    long succeeded = run.measured().succeeded() + run.warmUp().succeeded();
    long failed = run.measured().failed() + run.warmUp().failed();
    if (failed > maxFailures * (failed + succeeded)) {
      return Optional.of(new Fault.TooManyFailures(failed, failed + succeeded, false, maxFailures));
    }
    // An endless loop ends no iteration.
    boolean loops = succeeded > 0 && (totals.failed() == 0 || totals.interrupted() > 0);
    return totals.succeeded() > 0 || loops
        ? Optional.empty()
        : Optional.of(new Fault.NothingSucceeded());
  }
}
