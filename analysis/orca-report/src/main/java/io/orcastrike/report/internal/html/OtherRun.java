package io.orcastrike.report.internal.html;

import io.orcastrike.result.RunReport;

/**
 * The run that a page's own run is compared with.
 *
 * @param isOldBuild whether the two ran at the same time, so that they share the charts over time
 */
record OtherRun(RunReport report, boolean isOldBuild) {
  String label() {
    return isOldBuild ? "old build" : "earlier run";
  }
}
