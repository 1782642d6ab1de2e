package io.orcastrike.testkit;

import io.orcastrike.result.RunReport;

/** The entry point for assertions on run reports. Import {@code assertThat} from here. */
public final class OrcaAssertions {
  private OrcaAssertions() {}

  /** Begins assertions on a report. */
  public static RunReportAssert assertThat(RunReport report) {
    return new RunReportAssert(report);
  }
}
