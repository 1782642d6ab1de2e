package io.orcastrike.testkit;

import io.orcastrike.api.Experimental;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import java.util.Optional;

/** The entry point for assertions on run reports. Import {@code assertThat} from here. */
@Experimental
public final class OrcaAssertions {
  private OrcaAssertions() {}

  /** Begins assertions on a report, which is about the load alone. */
  public static RunReportAssert assertThat(RunReport report) {
    return new RunReportAssert(report, Deliveries.NONE, Optional.empty());
  }

  /**
   * Begins assertions on a run as a whole. It has {@linkplain RunReportAssert#passed passed} only
   * if its required sinks and any baseline agree. Reasons and warnings include the sinks'.
   */
  public static RunReportAssert assertThat(RunOutcome outcome) {
    Optional<String> failure =
        outcome.passed() ? Optional.empty() : Optional.of(outcome.answer().firstLine());
    return new RunReportAssert(outcome.report(), outcome.deliveries(), failure);
  }
}
