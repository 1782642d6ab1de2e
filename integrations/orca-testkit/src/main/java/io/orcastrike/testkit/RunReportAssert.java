package io.orcastrike.testkit;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.SmokeRules;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractAssert;
import org.assertj.core.api.AbstractDoubleAssert;
import org.assertj.core.api.AbstractLongAssert;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ObjectAssert;

/**
 * Assertions on a run's report. Failure messages show the verdict, reasons, totals, thresholds and
 * errors.
 *
 * <p>Used by one thread at a time.
 */
@Experimental
public final class RunReportAssert extends AbstractAssert<RunReportAssert, RunReport> {

  private final Deliveries deliveries;

  /** The first line of an outcome that is no pass, whatever the report says. */
  private final Optional<String> failedOutcome;

  RunReportAssert(RunReport actual, Deliveries deliveries, Optional<String> failedOutcome) {
    super(actual, RunReportAssert.class);
    this.deliveries = deliveries;
    this.failedOutcome = failedOutcome;
  }

  /** Verifies that the verdict is {@link Verdict#PASSED}, or for a smoke run {@code SMOKE_OK}. */
  public RunReportAssert passed() {
    return hasVerdict(nonNullReport().info().isSmoke() ? Verdict.SMOKE_OK : Verdict.PASSED);
  }

  /** Verifies the verdict. */
  public RunReportAssert hasVerdict(Verdict expected) {
    return rule(endedAs(expected), "the verdict to be " + expected);
  }

  /** Verifies that the verdict is not the given one. */
  public RunReportAssert doesNotHaveVerdict(Verdict unexpected) {
    return rule(!endedAs(unexpected), "the verdict not to be " + unexpected);
  }

  /**
   * Verifies that the run would do as a {@linkplain io.orcastrike.core.Orca.Builder#smoke smoke
   * run}: the load started and ended normally, all data arrived, something succeeded and little
   * failed.
   *
   * @param maxFailures the share, 0 to 1, of iterations that may fail, and likewise of requests
   */
  public RunReportAssert works(double maxFailures) {
    RunOutcome asSmoke = SmokeRules.apply(nonNullReport(), maxFailures).outcome(deliveries);
    return rule(asSmoke.passed(), "the test to work (%s)".formatted(asSmoke.answer().headline()));
  }

  /** Verifies that one of the verdict's reasons contains a text. */
  public RunReportAssert hasReason(String text) {
    return contains(nonNullReport().reasons(), deliveries.failures(), "reason", text);
  }

  /** Verifies that one of the warnings contains a text. */
  public RunReportAssert hasWarning(String text) {
    return contains(nonNullReport().warnings(), deliveries.warnings(), "warning", text);
  }

  /** Verifies that there are no warnings, apart from those that Orca's machine was busy. */
  public RunReportAssert hasNoWarnings() {
    boolean hasNone =
        nonNullReport().faults().stream()
            .allMatch(
                each ->
                    each instanceof Fault.Decisive
                        || each instanceof Fault.DroneFrozen
                        || each instanceof Fault.MachineBusy);
    return rule(hasNone && deliveries.warnings().isEmpty(), "no warnings");
  }

  /** Verifies that an iteration started, and that no iteration or step failed. */
  public RunReportAssert hasNoErrors() {
    rule(nonNullReport().iterationTotals().started() > 0, "at least one iteration");
    boolean none =
        nonNullReport().errors().isEmpty() && nonNullReport().iterationTotals().failed() == 0;
    return rule(none, "no errors");
  }

  /** Verifies that a sampled error message contains the text. */
  public RunReportAssert hasError(String text) {
    boolean found =
        nonNullReport().errors().stream()
            .flatMap(error -> error.samples().stream())
            .anyMatch(message -> message.contains(text));
    return rule(found, "an error that contains \"%s\"".formatted(text));
  }

  /** Verifies that every planned iteration is accounted for, in all and by workload and drone. */
  public RunReportAssert isBalanced() {
    boolean balanced =
        nonNullReport().iterationTotals().balanced()
            && nonNullReport().workloads().values().stream()
                .allMatch(each -> each.iterationTotals().balanced())
            && nonNullReport().drones().stream()
                .allMatch(drone -> drone.iterationTotals().balanced());
    return rule(balanced, "the counts to balance");
  }

  /** Verifies that all data of all drones has arrived and that their totals agree. */
  public RunReportAssert isComplete() {
    return rule(nonNullReport().hasAllData(), "complete data from all drones");
  }

  /** Verifies the state of the threshold with this expression, such as {@code p95 < 5 ms}. */
  public RunReportAssert hasThreshold(String expression, ThresholdResult.State expected) {
    List<String> all =
        nonNullReport().thresholds().stream()
            .map(each -> each.expression() + " " + each.state())
            .toList();
    boolean found =
        nonNullReport().thresholds().stream()
            .anyMatch(t -> t.expression().equals(expression) && t.state() == expected);
    return rule(found, "the threshold %s to be %s, among %s".formatted(expression, expected, all));
  }

  /** Begins assertions on how many requests succeeded after the warm-up. */
  public AbstractLongAssert<?> succeededRequests() {
    return number(nonNullReport().measured().succeeded(), "succeeded requests");
  }

  /** Begins assertions on how many requests failed after the warm-up. */
  public AbstractLongAssert<?> failedRequests() {
    return number(nonNullReport().measured().failed(), "failed requests");
  }

  /** Begins assertions on how many iterations were due. */
  public AbstractLongAssert<?> plannedIterations() {
    return number(nonNullReport().iterationTotals().planned(), "planned iterations");
  }

  /** Begins assertions on how many iterations began. */
  public AbstractLongAssert<?> startedIterations() {
    return number(nonNullReport().iterationTotals().started(), "started iterations");
  }

  /** Begins assertions on how many iterations succeeded. */
  public AbstractLongAssert<?> succeededIterations() {
    return number(nonNullReport().iterationTotals().succeeded(), "succeeded iterations");
  }

  /** Begins assertions on how many iterations failed. */
  public AbstractLongAssert<?> failedIterations() {
    return number(nonNullReport().iterationTotals().failed(), "failed iterations");
  }

  /** Begins assertions on how many iterations were dropped, whatever the cause. */
  public AbstractLongAssert<?> droppedIterations() {
    return number(nonNullReport().iterationTotals().dropped().total(), "dropped iterations");
  }

  /** Begins assertions on the total of a custom counter; 0 where it never counted. */
  public AbstractLongAssert<?> counter(String name) {
    return number(
        nonNullReport().counters().getOrDefault(name, 0L), "counter \"%s\"".formatted(name));
  }

  /** Begins assertions on the named check's pass rate, 0 to 1. */
  public AbstractDoubleAssert<?> checkRate(String name) {
    List<CheckResult> checks =
        nonNullReport().checks().stream().filter(check -> check.name().equals(name)).toList();
    long passed = checks.stream().mapToLong(CheckResult::passed).sum();
    long all = passed + checks.stream().mapToLong(CheckResult::failed).sum();
    rule(all > 0, "a check \"%s\"".formatted(name));
    double rate = (double) passed / all;
    return Assertions.assertThat(rate)
        .as(
            () ->
                "rate of check \"%s\" (%s) in %s"
                    .formatted(
                        name, ReportDescription.percent(rate), ReportDescription.of(actual)));
  }

  /** Begins assertions on all requests together. */
  public StatsAssert requests() {
    return new StatsAssert(nonNullReport(), actual.measured(), "all scenarios", "requests");
  }

  /** Begins assertions on the requests of a workload. */
  public StatsAssert workload(String name) {
    Stats workload = nonNullReport().measured().workload(name);
    return new StatsAssert(actual, workload, "workload \"%s\"".formatted(name), "requests");
  }

  /** Begins assertions on the requests of a scenario. */
  public StatsAssert scenario(String name) {
    Stats scenario = nonNullReport().measured().scenario(name);
    return new StatsAssert(actual, scenario, "scenario \"%s\"".formatted(name), "requests");
  }

  /** Begins assertions on a {@linkplain StatsAssert#step step}, in whatever scenario. */
  public StatsAssert step(String name) {
    return requests().step(name);
  }

  /** Begins assertions on the whole iterations of all scenarios together. */
  public StatsAssert iterations() {
    return requests().iterations();
  }

  /** Begins assertions on anything else of the report. */
  public ObjectAssert<RunReport> report() {
    return Assertions.assertThat(nonNullReport()).as(() -> ReportDescription.of(actual));
  }

  private AbstractLongAssert<?> number(long value, String what) {
    return Assertions.assertThat(value)
        .as(() -> "%s in %s".formatted(what, ReportDescription.of(actual)));
  }

  private RunReportAssert contains(
      List<String> ofRun, List<String> ofSinks, String what, String text) {
    boolean found =
        Stream.concat(ofRun.stream(), ofSinks.stream()).anyMatch(each -> each.contains(text));
    return rule(found, "a %s that contains \"%s\"".formatted(what, text));
  }

  private RunReportAssert rule(boolean kept, String expected) {
    if (!kept) {
      failWithMessage(
          "%s",
          "expected %s in%n%s%s"
              .formatted(
                  expected,
                  ReportDescription.of(nonNullReport(), deliveries),
                  failedOutcome.map(line -> "\n  outcome: " + line).orElse("")));
    }
    return this;
  }

  private boolean endedAs(Verdict verdict) {
    return outcome() == verdict && (verdict != Verdict.PASSED || failedOutcome.isEmpty());
  }

  private Verdict outcome() {
    return deliveries.outcome(nonNullReport());
  }

  private RunReport nonNullReport() {
    isNotNull();
    return actual;
  }
}
