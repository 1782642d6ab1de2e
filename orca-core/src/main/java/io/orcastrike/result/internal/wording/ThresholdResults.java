package io.orcastrike.result.internal.wording;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import java.util.Optional;
import java.util.stream.Stream;

/** Questions about the result of a limit. */
public final class ThresholdResults {
  private ThresholdResults() {}

  /** Returns the result that decided a limit: for one on each request, that of the worst. */
  public static ThresholdResult worst(ThresholdResult limit) {
    return byRequest(limit).findFirst().orElseThrow();
  }

  /** Returns the results of a limit on each request, the worst first, or else its only result. */
  public static Stream<ThresholdResult> byRequest(ThresholdResult limit) {
    return limit.requests().isEmpty() ? Stream.of(limit) : limit.requests().stream();
  }

  /**
   * Returns the limits that are reasons why a run did not pass. In an invalid run, a limit on
   * errors is none if most of them were timeouts, which Orca's own delay can cause.
   */
  public static Stream<ThresholdResult> breaches(RunReport run) {
    return run.faults(Fault.ThresholdNotPassed.class).stream()
        .map(Fault.ThresholdNotPassed::threshold)
        .filter(each -> run.verdict() != Verdict.INVALID || !isOfTimeouts(each, run.measured()));
  }

  /** Tells whether a limit is among the {@link #breaches} of a run. */
  public static boolean isBreach(RunReport run, ThresholdResult limit) {
    return breaches(run).anyMatch(each -> each.expression().equals(limit.expression()));
  }

  /** Tells whether the measured figure is beyond its limit, whatever was decided about it. */
  public static boolean isBeyondBound(ThresholdResult limit) {
    return limit.observed().stream().anyMatch(it -> !limit.comparison().passes(it, limit.bound()));
  }

  private static boolean isOfTimeouts(ThresholdResult limit, Stats run) {
    Stats judged = requests(limit, run);
    return limit.kind() == Threshold.Kind.ERROR_RATE && 2 * judged.timeouts() > judged.failed();
  }

  /** Returns the earlier result of a limit that passed then, and fails now. */
  public static Optional<ThresholdResult> formerPass(RunReport before, ThresholdResult now) {
    return before.thresholds().stream()
        .filter(any -> now.state() == State.FAILED || now.state() == State.NO_DATA)
        .filter(was -> was.state() == State.PASSED && was.expression().equals(now.expression()))
        .findFirst();
  }

  /** Returns the figures of a run that a limit applies to. */
  public static Stats select(ThresholdResult limit, Stats run) {
    return limit.ofIterations()
        ? limit.scenario().map(run::scenario).orElse(run).iterations()
        : requests(limit, run);
  }

  /** Returns the requests that a limit applies to, or that its iterations made. */
  public static Stats requests(ThresholdResult limit, Stats run) {
    Stats within = limit.scenario().map(run::scenario).orElse(run);
    return limit.step().map(within::step).orElse(within);
  }
}
