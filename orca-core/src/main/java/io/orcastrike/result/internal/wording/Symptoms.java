package io.orcastrike.result.internal.wording;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.Breach.Topic;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What went wrong in a run. The first line, the cause and the next step of an answer all read it.
 *
 * @param fellBehind whether it is a trial that kept its limits, but not the pace of its load
 */
public record Symptoms(
    RunReport report,
    Breaches breaches,
    Failures failures,
    ReportedFaults faults,
    Trust trust,
    boolean fellBehind) {
  private static final int MAX_ERRORS = 2;

  public static Symptoms of(RunReport run) {
    return of(run, false);
  }

  /** Returns those of a trial that failed, although its run may have passed. */
  public static Symptoms ofTrial(RunReport run) {
    return of(run, run.verdict() == Verdict.PASSED && !onlyLostUsers(run));
  }

  private static Symptoms of(RunReport run, boolean fellBehind) {
    return new Symptoms(
        run,
        new Breaches(run),
        new Failures(run),
        new ReportedFaults(run),
        new Trust(run),
        fellBehind);
  }

  /** Tells whether users left, while any others kept their pace. */
  static boolean onlyLostUsers(RunReport report) {
    return report.faults(Fault.PaceMissed.class).isEmpty()
        && report.iterationTotals().dropped().total() == 0
        && report.faults().stream()
            .anyMatch(it -> it instanceof Fault.UsersLeft || it instanceof Fault.WorkloadAbandoned);
  }

  /** Tells whether users abandoned a workload, although no threshold failed. */
  boolean wasOnlyAbandoned() {
    return breaches.failed().isEmpty() && !report.faults(Fault.WorkloadAbandoned.class).isEmpty();
  }

  /** Tells whether the run has no verdict only because of the test. */
  public boolean blamesTest() {
    return report.verdict() == Verdict.INCONCLUSIVE && TestFault.explainAll(report);
  }

  boolean hasOwnLimits() {
    return report.thresholds().stream().anyMatch(each -> each.origin() == Origin.PLAN);
  }

  boolean hasErrors() {
    return breaches.anyFailed(Topic.ERRORS);
  }

  /** Tells whether there were errors, wrong data or users who left, and not only slowness. */
  public boolean hadWrongResults() {
    return hasErrors() || breaches.anyFailed(Topic.DATA) || onlyLostUsers(report);
  }

  /**
   * A threshold on time counts even if it was too close to call, unless another threshold failed.
   * Timeouts are slow responses, unless a message may have been lost. So are late errors if a
   * finding may explain them, and a low throughput unless errors or the plan explain it.
   */
  public boolean isSlow() {
    boolean isUndecided = breaches.failed().isEmpty() && breaches.anyUndecided(Topic.SPEED);
    if (fellBehind || breaches.anyFailed(Topic.SPEED) || isUndecided) {
      return true;
    }
    if (!Remedies.causes(report).isEmpty() && isCommonestError(failures::cameLate)) {
      return true;
    }
    if (hasErrors()) {
      return timedOut()
          && !failures.neverSucceeded()
          && !failures.wereBetweenRequests()
          && !isCommonestError(failures::mayBeLostMessage);
    }
    return breaches.failed().stream()
        .map(Breach::worst)
        .anyMatch(
            each ->
                each.kind() == Threshold.Kind.THROUGHPUT
                    && !TestFault.needsMoreArrivals(report, each));
  }

  /** Tells whether the run failed on timeouts, its own or those of a gateway. */
  boolean timedOut() {
    return hasErrors()
        && (Failures.mostlyTimedOut(report.measured())
            || isCommonestError(Failures::isGatewayTimeout));
  }

  /** Tells whether it is known why the run was slow or timed out, so that no probe is needed. */
  boolean isCauseKnown() {
    return Remedies.isCertain(report)
        || isLimitedByClient()
        || !warnings(Fault.PoolWait.class::isInstance).isEmpty()
        || slowLookup().isPresent()
        || isOfOneDrone()
        || failures.wasUnreachable()
        || (!isSlow()
            && isCommonestError(it -> failures.mayBeLostMessage(it) && failures.everSucceeded(it)));
  }

  /** Tells whether the commonest error is a limit of the client, and nothing else was slow. */
  boolean isLimitedByClient() {
    List<String> limited = failures.timedOutInClient();
    return !limited.isEmpty()
        && isCommonestError(Failures::isClientLimit)
        && slowRequests().allMatch(limited::contains);
  }

  /** Returns the lookup that explains every failed threshold, if one does. */
  Optional<SlowLookup> slowLookup() {
    return breaches.failed().stream().allMatch(it -> SlowLookup.behind(it).isPresent())
        ? breaches.failed().stream().findFirst().flatMap(SlowLookup::behind)
        : Optional.empty();
  }

  Stream<String> slowRequests() {
    return breaches.failed().stream()
        .filter(each -> each.topic() == Topic.SPEED)
        .flatMap(Breach::requests);
  }

  /**
   * Returns the kinds of errors that broke a threshold on errors, or a smoke run. Those that were
   * most frequent while it failed come first.
   */
  List<ErrorGroup> errors() {
    Set<List<Object>> kinds = new HashSet<>();
    return (report.verdict() == Verdict.SMOKE_BROKEN ? report.errors() : errorsOfBreaches())
        .stream()
            .filter(each -> kinds.add(List.of(each.key().type(), each.key().status())))
            .limit(MAX_ERRORS)
            .toList();
  }

  private List<ErrorGroup> errorsOfBreaches() {
    List<Fault> faults =
        breaches.failed().stream().flatMap(each -> each.worst().faults().stream()).toList();
    List<ErrorGroup> all = failures.behind(faults).toList();
    List<ErrorGroup> judged =
        all.stream()
            .filter(each -> failingSeconds(each).judges(each))
            .sorted(Comparator.comparingDouble(each -> -failingSeconds(each).count(each)))
            .toList();
    return judged.isEmpty() ? all : judged;
  }

  /** Returns when the worst threshold failed that an error is behind. */
  FailingSeconds failingSeconds(ErrorGroup error) {
    return breaches.failed().stream()
        .filter(each -> Failures.isBehind(error, each.worst().faults()))
        .map(each -> FailingSeconds.of(report, each.result()))
        .filter(each -> each.judges(error))
        .findFirst()
        .orElseGet(() -> FailingSeconds.all(report));
  }

  boolean isCommonestError(Predicate<ErrorGroup> test) {
    return errors().stream().limit(1).anyMatch(test);
  }

  /** Tells whether a warning explains the errors or the slowness, and so belongs to the cause. */
  boolean isCause(Fault warning) {
    return explainsSlowness(warning) ? isSlow() : explainsErrors(warning);
  }

  static boolean explainsSlowness(Fault warning) {
    return warning instanceof Fault.PoolWait || warning instanceof Fault.DroneSlowAlone;
  }

  boolean explainsErrors(Fault warning) {
    return warning instanceof Fault.DroneFailedAlone it
        ? isCommonestError(error -> error.key().step().equals(it.place().step()))
        : hasErrors() && warning instanceof Fault.UsersLeft;
  }

  /** Tells whether one drone alone had the slow responses, or else the errors. */
  boolean isOfOneDrone() {
    return breaches.anyFailed(Topic.SPEED)
        ? !report.faults(Fault.DroneSlowAlone.class).isEmpty()
        : report.faults(Fault.DroneFailedAlone.class).stream().anyMatch(this::explainsErrors);
  }

  List<ReportedFault> warnings(Predicate<Fault> selected) {
    return faults.warnings().stream()
        .filter(each -> each.faults().stream().anyMatch(selected))
        .toList();
  }
}
