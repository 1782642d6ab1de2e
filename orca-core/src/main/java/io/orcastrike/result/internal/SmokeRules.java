package io.orcastrike.result.internal;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.LeakNames;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether a test works, which is all that a smoke run can show. */
public final class SmokeRules {
  /** The default limit of a check. A lower one says that it may fail often. */
  private static final double MIN_RATE = 0.95;

  private static final int MIN_FAILURES = 3;

  private SmokeRules() {}

  /**
   * Returns a report as that of a smoke run, without what its thresholds said about its figures. A
   * run that did not {@linkplain Verdict#reachedEnd reach its end} keeps its verdict.
   *
   * @param maxFailures the share, 0 to 1, of iterations that may fail, and likewise of requests
   * @param planned the thresholds of the plan, which may allow a check to fail
   */
  public static RunReport apply(RunReport run, double maxFailures, List<Threshold> planned) {
    return judge(run, maxFailures, check -> !mayNeverPass(check, planned));
  }

  /** The same for a finished run, whose failed thresholds show which checks had to pass. */
  public static RunReport apply(RunReport run, double maxFailures) {
    return judge(
        run,
        maxFailures,
        check ->
            run.thresholds().stream()
                .filter(it -> it.kind() == Threshold.Kind.CHECK_RATE && it.bound() >= MIN_RATE)
                .anyMatch(
                    it ->
                        it.state() == ThresholdResult.State.FAILED
                            && it.subject().equals(Optional.of(check))));
  }

  private static RunReport judge(RunReport run, double maxFailures, Predicate<String> mustPass) {
    boolean reachedEnd = run.verdict().reachedEnd();
    List<ThresholdResult> wrongData =
        Stream.concat(
                run.thresholds().stream().filter(SmokeRules::foundWrongData),
                neverPassed(run, mustPass))
            .toList();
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

  /** A smoke run sees only the start of the load, so a limit with {@code from} does not count. */
  private static boolean mayNeverPass(String check, List<Threshold> planned) {
    List<Threshold> own =
        planned.stream()
            .filter(each -> each.metric().equals(Metric.checkRate(check)) && each.from().isZero())
            .toList();
    return !own.isEmpty() && own.stream().allMatch(each -> each.bound() < MIN_RATE);
  }

  /** Leaves out the failures of failed requests, of which a smoke run may allow some. */
  private static Stream<ThresholdResult> neverPassed(RunReport run, Predicate<String> mustPass) {
    return run.checks().stream()
        .filter(check -> !LeakNames.METRICS.contains(check.name()) && mustPass.test(check.name()))
        .collect(Collectors.groupingBy(CheckResult::name, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .filter(parts -> parts.stream().allMatch(each -> each.passed() == 0))
        .filter(
            parts ->
                parts.stream().mapToLong(it -> it.failed() - it.failedWithRequest().orElse(0)).sum()
                    >= MIN_FAILURES)
        .map(SmokeRules::failure);
  }

  private static ThresholdResult failure(List<CheckResult> parts) {
    String name = parts.getFirst().name();
    long failed = parts.stream().mapToLong(CheckResult::failed).sum();
    return ThresholdResultData.builder(
            Metric.checkRate(name).atLeast(MIN_RATE),
            ThresholdResult.Origin.DEFAULT,
            ThresholdResult.State.FAILED)
        .observed(0)
        .faults(List.of(new Fault.CheckFailed(name, failed, failed)))
        .build();
  }

  private static boolean isOfThreshold(Fault fault) {
    return fault instanceof Fault.ThresholdNotPassed || fault instanceof Fault.ThresholdsOmitted;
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
