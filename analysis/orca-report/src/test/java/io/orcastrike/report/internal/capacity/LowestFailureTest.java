package io.orcastrike.report.internal.capacity;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.report.html.Pages.inOrder;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.core.Script;
import io.orcastrike.report.capacity.Capacities;
import io.orcastrike.report.capacity.Capacity;
import io.orcastrike.report.capacity.Capacity.Trial;
import io.orcastrike.report.capacity.CapacitySearch;
import io.orcastrike.report.capacity.LoadUnit;
import io.orcastrike.report.capacity.SearchOutcome;
import io.orcastrike.report.html.ReportPage;
import io.orcastrike.report.internal.answer.CapacityAnswer;
import io.orcastrike.report.internal.table.LowestFailure;
import io.orcastrike.report.internal.text.CapacityText;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.report.internal.text.TextPage;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Finding;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.FindingData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.testkit.SampleReports;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LowestFailureTest {
  private static final Fault AT_LIMIT =
      new Fault.ArrivalsDropped(
          "load", 9, 15, 9, Optional.of(new Fault.DefaultLimit(10, 100)), false);
  private static final TargetMetric POOL =
      new TargetMetric("shop", "pending", TargetMetric.Kind.WAITING, "");

  @Test
  void showsFindingsOfLowestFailingRate() {
    Capacity capacity =
        capacity(
            OptionalDouble.of(220),
            failed(400, "high"),
            failed(220, "<pool>", "lock"),
            failed(300));
    var result =
        new CapacitySearchResultData(
            "shop",
            "Shop",
            new CapacitySearch(LoadUnit.ARRIVALS_PER_SECOND, 100, 1, 1e7, 0.05, 3, 20),
            Duration.ZERO,
            Duration.ofSeconds(1),
            SearchOutcome.NEVER_PASSED,
            capacity,
            List.of());
    TextPage page = new TextPage(new TerminalCapabilities(false, false, false));

    new CapacityText(new CapacityAnswer(result, Optional.empty(), Optional.empty()))
        .addDetails(page);

    assertThat(page.lines())
        .containsSequence("why 220/s failed (trial 2)", "  <pool>", "  lock", "");
    assertThat(ReportPage.of(SampleReports.passed()).capacity(result, Optional.empty()).html())
        .satisfies(inOrder("Why 220/s failed (trial 2)", "&lt;pool&gt;"));
  }

  @Test
  void saysThatNothingStoodOutEvenIfHigherRateHasFindings() {
    Capacity capacity = capacity(OptionalDouble.empty(), failed(220), failed(400, "high"));

    assertThat(LowestFailure.of(capacity).orElseThrow().trial().diagnosis())
        .containsExactly("nothing stood out");
  }

  @Test
  void leavesOutTheFindingThatAWarningRepeats() {
    RunReport report =
        RunReportData.toBuilder(SampleReports.failed())
            .findings(
                List.of(
                    FindingData.builder("others\nwhile p95 was above 1 s", POOL, 1)
                        .kind(Finding.Kind.CPU_CONTENTION)
                        .build(),
                    FindingData.builder("pool", POOL, 1).build()))
            .faults(List.of(new Fault.TargetMachineBusy("shop", 0.6)))
            .build();

    assertThat(trial(220, report).diagnosis()).containsExactly("pool");
  }

  @Test
  void isEmptyWithoutProbes() {
    Trial trial = trial(220, SampleReports.failed());

    assertThat(LowestFailure.of(capacity(OptionalDouble.of(220), trial))).isEmpty();
  }

  @Test
  void givesEveryReasonWhyTrialIsInvalid() {
    RunReport report =
        RunReportData.toBuilder(SampleReports.passed())
            .verdict(Verdict.INVALID)
            .faults(List.of(new Fault.DroneFrozen("d1", Duration.ofSeconds(3), 0.3), AT_LIMIT))
            .build();

    assertThat(trial(600, report).outcome()).isEqualTo(Capacity.Outcome.INVALID);
    assertThat(trial(600, report).reason())
        .containsSubsequence("d1 stood still for 3 s", "set maxInFlight");
  }

  @Test
  void namesThresholdThatFailedAlthoughOrcaReachedALimit() {
    RunReport failed = SampleReports.failed();
    RunReport report =
        RunReportData.toBuilder(failed)
            .faults(List.of(AT_LIMIT, failed.faults().getFirst()))
            .build();

    assertThat(trial(600, report).outcome()).isEqualTo(Capacity.Outcome.FAILED);
    assertThat(trial(600, report).reason())
        .isEqualTo(trial(600, failed).reason())
        .contains("p95")
        .doesNotContain("maxInFlight");
  }

  private static Capacity capacity(OptionalDouble high, Trial... trials) {
    return Capacities.of(List.of(), OptionalDouble.empty(), high, List.of(trials), "");
  }

  private static Trial failed(double rate, String... findings) {
    return trial(
        rate,
        RunReportData.toBuilder(SampleReports.failed())
            .findings(
                Stream.of(findings)
                    .<Finding>map(text -> FindingData.builder(text, POOL, 1).build())
                    .toList())
            .faults(
                List.of(
                    new Fault.Message(Notice.Kind.PROBE, "a scrape failed"),
                    new Fault.Message(Notice.Kind.DIAGNOSIS, "nothing stood out")))
            .build());
  }

  private static Trial trial(double rate, RunReport report) {
    Plan plan = Script.plan(arrivalRate(perSecond(1)).hold(Duration.ofSeconds(1)), it -> {});
    return new TrialEvaluator(plan, Journey.BRIEF).of(rate, report).orElseThrow();
  }
}
