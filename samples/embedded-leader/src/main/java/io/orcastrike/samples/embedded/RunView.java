package io.orcastrike.samples.embedded;

import io.orcastrike.core.Run;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.util.Optional;

/**
 * A run as JSON.
 *
 * @param progress null before the load starts
 * @param report null before the run has ended
 * @param deliveries what happened to the sinks; null before the run has ended
 * @param outcome the report's verdict, unless a delivery failed; null before the run has ended
 */
record RunView(
    String id,
    Optional<Progress> progress,
    Optional<RunReport> report,
    Optional<Deliveries> deliveries,
    Optional<Verdict> outcome) {
  static RunView of(Run run) {
    Optional<RunReport> report = run.report();
    return new RunView(
        run.id(),
        run.progress(),
        report,
        report.map(any -> run.deliveries()),
        report.map(ended -> run.deliveries().outcome(ended)));
  }
}
