package io.orcastrike.testkit;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;

/** The entry point for assertions on run reports. Import {@code assertThat} from here. */
@Experimental
public final class OrcaAssertions {
  private OrcaAssertions() {}

  /** Begins assertions on a report, which is about the load alone. */
  public static RunReportAssert assertThat(RunReport report) {
    return assertThat(report, Deliveries.NONE);
  }

  /**
   * Begins assertions on a report and its deliveries. Those on the verdict check the {@linkplain
   * Deliveries#outcome outcome}, and those on reasons and warnings include the sinks'.
   */
  public static RunReportAssert assertThat(RunReport report, Deliveries deliveries) {
    return new RunReportAssert(report, deliveries);
  }
}
