package io.orcastrike.report.internal.capacity;

import io.orcastrike.report.capacity.Capacity.Outcome;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.EarlyEnd;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.wording.Symptoms;
import java.util.Optional;

/**
 * The runs that explain the result of a search. The reports of the other trials are not kept in
 * memory.
 *
 * <p>Immutable.
 *
 * @param best the last trial at the highest load that passed, or the last trial if none passed
 * @param lowestFailure the last failed trial at the lowest load that ever failed
 * @param earlyEnd the run that did not count as a trial, and so ended the search
 */
public record DecidingRuns(
    Optional<TrialRun> best, Optional<TrialRun> lowestFailure, Optional<EarlyEnd> earlyEnd) {
  /** Those of a search that has not begun. */
  public static final DecidingRuns NONE =
      new DecidingRuns(Optional.empty(), Optional.empty(), Optional.empty());

  /** A trial with the report of its run. */
  public record TrialRun(Trial trial, RunReport report) {}

  /** Returns the best trial if it passed. */
  public Optional<TrialRun> highestPass() {
    return best.filter(run -> run.trial.outcome() == Outcome.PASSED);
  }

  /** Tells whether the test, and not the service, failed at the lowest load that failed. */
  public boolean blameTest() {
    return lowestFailure.stream().anyMatch(run -> Symptoms.of(run.report).blamesTest());
  }

  /** Returns the outcome of a search, given the one that follows from its loads alone. */
  public SearchOutcome outcome(SearchOutcome ofLoads) {
    boolean hasBound = ofLoads == SearchOutcome.FOUND || ofLoads == SearchOutcome.NEVER_PASSED;
    return hasBound && blameTest() ? SearchOutcome.LIMITED_BY_ORCA : ofLoads;
  }

  /** Returns the deciding runs after one more trial. */
  public DecidingRuns plus(Trial trial, RunReport report) {
    Optional<TrialRun> latest = Optional.of(new TrialRun(trial, report));
    boolean isBest =
        highestPass().stream()
            .allMatch(run -> trial.outcome() == Outcome.PASSED && trial.load() >= run.trial.load());
    boolean isLowest =
        trial.outcome() == Outcome.FAILED
            && lowestFailure.stream().allMatch(run -> trial.load() <= run.trial.load());
    return new DecidingRuns(isBest ? latest : best, isLowest ? latest : lowestFailure, earlyEnd);
  }

  /** Returns the deciding runs after a run that ended the search. */
  public DecidingRuns endedBy(EarlyEnd end) {
    return new DecidingRuns(best, lowestFailure, Optional.of(end));
  }
}
