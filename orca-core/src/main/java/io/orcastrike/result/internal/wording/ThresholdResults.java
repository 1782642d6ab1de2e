package io.orcastrike.result.internal.wording;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.client.Phase;
import io.orcastrike.api.internal.LeakNames;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Questions about the result of a threshold. */
public final class ThresholdResults {
  private ThresholdResults() {}

  /** Returns the result that decided a threshold: for one on each request, that of the worst. */
  public static ThresholdResult worst(ThresholdResult result) {
    return byRequest(result).findFirst().orElseThrow();
  }

  /**
   * Returns the results of a threshold on each request, the worst first, or else its only result.
   */
  public static Stream<ThresholdResult> byRequest(ThresholdResult result) {
    return result.requests().isEmpty() ? Stream.of(result) : result.requests().stream();
  }

  /**
   * Returns the thresholds that are reasons why a run did not pass. In an invalid run, a threshold
   * on errors is none if most of them were timeouts, which Orca's own delay can cause.
   */
  public static Stream<ThresholdResult> breaches(RunReport run) {
    return run.faults(Fault.ThresholdNotPassed.class).stream()
        .map(Fault.ThresholdNotPassed::threshold)
        .filter(each -> run.verdict() != Verdict.INVALID || !isOfTimeouts(each, run));
  }

  /** Tells whether a threshold is among the {@link #breaches} of a run. */
  public static boolean isBreach(RunReport run, ThresholdResult result) {
    return breaches(run).anyMatch(each -> each.expression().equals(result.expression()));
  }

  /** Tells whether the measured figure is beyond its limit, whatever was decided about it. */
  public static boolean isBeyondBound(ThresholdResult result) {
    return result.observed().stream()
        .anyMatch(it -> !result.comparison().passes(it, result.bound()));
  }

  /** Tells whether a threshold is on the data that leaks between users. */
  public static boolean isOfLeaks(ThresholdResult result) {
    return result.kind() == Threshold.Kind.CHECK_RATE
        && result.subject().equals(Optional.of(LeakNames.CHECK));
  }

  private static boolean isOfTimeouts(ThresholdResult result, RunReport run) {
    return result.kind() == Threshold.Kind.ERROR_RATE
        && Failures.mostlyTimedOut(requests(result, judged(result, run)));
  }

  /** Returns the disruption whose recovery or whose excused period a threshold judges. */
  public static Optional<DisruptionResult> disruption(ThresholdResult result, RunReport run) {
    Optional<String> name =
        result.kind() == Threshold.Kind.RECOVERY ? result.subject() : result.during();
    return run.disruptions().stream().filter(it -> name.equals(Optional.of(it.name()))).findFirst();
  }

  /** Returns what the service got wrong last, for a threshold on a recovery. */
  static Optional<Remark.LastTrouble> lastTrouble(ThresholdResult recovery) {
    return recovery.remark().orElse(null) instanceof Remark.LastTrouble it
        ? Optional.of(it)
        : Optional.empty();
  }

  /** Returns since when a service failed, if that was before its disruption. */
  static Optional<Duration> failingSince(ThresholdResult recovery) {
    return lastTrouble(recovery)
        .filter(Remark.LastTrouble::beganEarlier)
        .flatMap(_ -> recovery.period())
        .map(FailurePeriod::from);
  }

  /** Returns the figures of the time that a threshold judges: the run, or an excused period. */
  static Stats judged(ThresholdResult result, RunReport run) {
    return disruption(result, run)
        .filter(_ -> result.during().isPresent())
        .map(DisruptionResult::excused)
        .orElse(run.measured());
  }

  /** Tells whether a threshold leaves out the excused periods. */
  public static boolean ignoresExcused(ThresholdResult result) {
    return switch (result.kind()) {
      case RECOVERY, LEDGER, FINAL_CHECK -> false;
      default -> result.during().isEmpty() && !isOfLeaks(result);
    };
  }

  /** Returns the earlier result of a threshold that passed then, and fails now. */
  public static Optional<ThresholdResult> formerPass(RunReport before, ThresholdResult now) {
    if (now.state() != State.FAILED && now.state() != State.NO_DATA) {
      return Optional.empty();
    }
    return before.thresholds().stream()
        .filter(was -> was.state() == State.PASSED && was.expression().equals(now.expression()))
        .findFirst();
  }

  /** Returns the figures of a run that a threshold applies to. */
  public static Stats select(ThresholdResult result, Stats run) {
    return result.ofIterations()
        ? result.scenario().map(run::scenario).orElse(run).iterations()
        : requests(result, run);
  }

  /** Returns the shortest time of a threshold's failures, if all are requests that timed out. */
  public static Optional<Double> timeoutMicros(ThresholdResult result, Stats run) {
    Stats calls = requests(result, run);
    Distribution times = calls.failureTimesMicros();
    return calls.timeouts() == calls.failed() && times.count() == calls.failed()
        ? times.min().stream().asDoubleStream().boxed().findAny()
        : Optional.empty();
  }

  /** Returns one phase of each of some requests, with its failures. */
  static Stream<Stats> phases(Stats requests, Phase phase) {
    return requests.requests().stream()
        .flatMap(request -> request.children().stream())
        .filter(it -> it.kind() == Stats.Kind.PHASE && it.name().endsWith(" > " + phase.label()))
        .map(Stats::includingFailures);
  }

  /** Returns the requests that a threshold applies to, or that its iterations made. */
  static Stats requests(ThresholdResult result, Stats run) {
    Stats within = result.scenario().map(run::scenario).orElse(run);
    return result.step().map(within::step).orElse(within);
  }
}
