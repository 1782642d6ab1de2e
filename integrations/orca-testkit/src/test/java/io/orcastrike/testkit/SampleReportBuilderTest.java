package io.orcastrike.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SampleReportBuilderTest {
  private static final Duration FAST = Duration.ofNanos(100_000);

  private final SampleReportBuilder builder = SampleReports.builder("shop");

  @Test
  void derivesTotalsAndRatesFromIterations() {
    RunReport report =
        builder
            .succeeded("buy", 60, FAST)
            .succeeded("buy", 30, FAST.multipliedBy(2))
            .step("buy", "pay", 500, FAST)
            .failed("buy", 3, "timeout")
            .failed("browse", 7, "status 503")
            .build();

    assertThat(report.iterationTotals().started()).isEqualTo(100);
    assertThat(report.iterationTotals().failed()).isEqualTo(10);
    assertThat(report.iterationTotals().balanced()).isTrue();
    Stats iterations = report.measured().scenario("buy").iterations();
    assertThat(iterations.throughput()).hasValue(9);
    assertThat(iterations.p50()).hasValue(FAST);
    assertThat(iterations.max()).hasValue(FAST.multipliedBy(2));
    assertThat(report.measured().throughput()).hasValue(50);
    assertThat(report.measured().failed()).isEqualTo(10);
    assertThat(report.errors())
        .extracting(ErrorGroup::message, ErrorGroup::count)
        .containsExactly(tuple("status 503", 7L), tuple("timeout", 3L));
  }

  @Test
  void countsIterationsWithoutStepsAsRequests() {
    Stats requests =
        builder.succeeded("ping", 9, FAST).failed("ping", 1, "reset").build().measured();

    assertThat(requests.count()).isEqualTo(10);
    assertThat(requests.errorRate()).hasValue(0.1);
    assertThat(requests.p95()).hasValue(FAST);
  }

  @Test
  void judgesThresholdsByTheirObservedValues() {
    RunReport report =
        builder
            .threshold(Threshold.parse("p95(scenario buy) < 800 ms"), 900)
            .threshold(Threshold.parse("errorRate < 1%"), 0.005)
            .build();

    assertThat(report.thresholds())
        .extracting(ThresholdResult::state, ThresholdResult::observedText)
        .containsExactly(tuple(State.FAILED, "900 ms"), tuple(State.PASSED, "0.5%"));
  }

  @Test
  void buildsEqualReportsThatLaterCallsDoNotChange() {
    RunReport first = builder.succeeded("buy", 1, FAST).build();
    RunReport same = SampleReports.builder("shop").succeeded("buy", 1, FAST).build();
    Fault late = new Fault.UsersDelayed("load", 0.5);

    RunReport second =
        builder
            .succeeded("buy", 1, FAST)
            .tag("branch", "main")
            .counter("orders", 2)
            .fault(late)
            .verdict(Verdict.INVALID)
            .build();

    assertThat(first).isEqualTo(same).hasSameHashCodeAs(same);
    assertThat(second.info().tags()).containsEntry("branch", "main");
    assertThat(second.counters()).containsEntry("orders", 2L);
    assertThat(second.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(second.faults()).containsExactly(late);
    assertThat(second.reasons()).singleElement().asString().contains("lost up to 50%");
  }
}
