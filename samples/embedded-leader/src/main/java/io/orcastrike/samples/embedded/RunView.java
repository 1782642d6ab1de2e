package io.orcastrike.samples.embedded;

import io.orcastrike.core.Run;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import java.util.Optional;

/**
 * A run as JSON.
 *
 * @param progress null before the load starts
 * @param report null before the run has ended
 * @param deliveries what happened to the sinks; null before the run has ended
 * @param outcome how the run ended, with its sinks and any baseline; null before the run has ended
 */
record RunView(
    String id,
    Optional<Progress> progress,
    Optional<RunReport> report,
    Optional<Deliveries> deliveries,
    Optional<Outcome> outcome) {
  /** A {@link RunOutcome} in brief. */
  record Outcome(boolean passed, int exitCode, String answer) {
    static Outcome of(RunOutcome run) {
      return new Outcome(run.passed(), run.exitCode(), run.answer().firstLine());
    }
  }

  static RunView of(Run run) throws InterruptedException {
    Optional<RunReport> report = run.report();
    return new RunView(
        run.id(),
        run.progress(),
        report,
        report.map(_ -> run.deliveries()),
        report.isPresent() ? Optional.of(Outcome.of(run.outcome())) : Optional.empty());
  }
}
