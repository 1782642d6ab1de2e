package io.orcastrike.samples.embedded;

import io.orcastrike.core.Run;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import java.util.Optional;

/**
 * A run as JSON.
 *
 * @param progress null before the load starts
 * @param report null before the run has ended
 */
record RunView(String id, Optional<Progress> progress, Optional<RunReport> report) {
  static RunView of(Run run) {
    return new RunView(run.id(), run.progress(), run.report());
  }
}
