package io.orcastrike.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.util.List;
import org.junit.jupiter.api.Test;

class SampleReportsTest {
  @Test
  void statesOfThresholdsAgreeWithObservedValues() {
    for (RunReport report : List.of(SampleReports.passed(), SampleReports.failed())) {
      for (ThresholdResult each : report.thresholds()) {
        boolean passes = each.comparison().passes(each.observed().orElseThrow(), each.bound());
        assertThat(each.state()).isEqualTo(passes ? State.PASSED : State.FAILED);
      }
    }
  }

  @Test
  void reasonNamesFailedThreshold() {
    RunReport report = SampleReports.failed();

    assertThat(report.thresholds())
        .filteredOn(each -> each.state() == State.FAILED)
        .extracting(ThresholdResult::expression)
        .containsExactly("p95(step shop) < 5 ms");
    assertThat(report.faults(Fault.ThresholdNotPassed.class))
        .extracting(each -> each.threshold().expression())
        .containsExactly("p95(step shop) < 5 ms");
  }
}
