package io.orcastrike.report.file;

import static io.orcastrike.report.internal.html.Pages.inOrder;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.report.internal.file.JUnitXml;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.report.internal.html.ReportPage;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.testkit.SampleReports;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class ThresholdSummaryTest {
  private final List<ThresholdResult> thresholds = new ArrayList<>();

  @Test
  void shortensManyFailuresInTheTextButNotInTheFiles() {
    for (int i = 1; i <= 14; i++) {
      failed(Origin.DEFAULT, "errorRate(scenario s" + i + ") <= 5%");
    }

    assertThat(TextSummary.of(report()).brief())
        .containsSubsequence(
            "scenario \"s8\"",
            "5% by default",
            "6 more thresholds in the report, of which 0 passed")
        .doesNotContain("s9", "Why");
    assertThat(List.of(ReportPage.of(report()).html(), SummaryMarkdown.text(report())))
        .allSatisfy(
            text ->
                assertThat(text.replace("&quot;", "\""))
                    .contains("failed requests of scenario \"s14\""));
  }

  @Test
  void listsTheFailedThresholdsOfThePlanAndOfLedgers() {
    for (int i = 1; i <= 5; i++) {
      failed(Origin.PLAN, "errorRate(scenario s" + i + ") < 1%");
    }
    for (int i = 1; i <= 5; i++) {
      failed(Origin.DEFAULT, "lost(l" + i + ") <= 0");
    }

    assertThat(TextSummary.of(report()).text())
        .containsPattern("failed requests of scenario \"s5\" +100% +1%")
        .containsPattern("lost writes of \"l5\" +1 +0 by default");
  }

  @Test
  void putsTheWarningOfADefaultBesideTheVerdict() {
    Fault cause =
        new Fault.StepFailed(
            new Fault.Place("buy", "pay", false), 9, 100, Optional.empty(), Optional.empty());
    ThresholdResult exceeded =
        ThresholdResultData.builder(
                Threshold.parse("errorRate <= 5%"), Origin.DEFAULT, State.FAILED)
            .observed(0.09)
            .faults(List.of(cause))
            .build();
    String text = "failed 9 of 100 times";
    String headline = "PASSED, with a warning";
    String figure = "was 9%, limit 5% by default";
    RunReport report =
        RunReportData.toBuilder(SampleReports.passed())
            .faults(List.of(new Fault.DefaultExceeded(exceeded)))
            .build();

    assertThat(TextSummary.of(report).brief()).startsWith(headline).containsOnlyOnce(text);
    assertThat(TextSummary.of(report).text().replaceAll("\\s+", " "))
        .containsSubsequence(text, figure, headline, text);
    assertThat(ReportPage.of(report).html()).satisfies(inOrder(headline, text, "Trust"));
    assertThat(SummaryMarkdown.text(report).replaceAll("\\s+", " "))
        .containsSubsequence(headline, text, "<details>", figure);
    assertThat(
            SummaryMarkdown.text(
                report, report, RunComparer.runs(report, report, CompareSettings.DEFAULT)))
        .contains(text);
    assertThat(JUnitXml.text(Conclusion.of(report, Deliveries.NONE)))
        .containsSubsequence("failures=\"0\"", "<system-out>" + headline, text, "</system-out>");
  }

  @Test
  void saysThatAPlanHasNoThresholds() {
    RunReport report =
        RunReportData.toBuilder(SampleReports.passed()).thresholds(List.of()).build();

    assertThat(
            List.of(
                TextSummary.of(report).text(),
                SummaryMarkdown.text(report),
                ReportPage.of(report).html()))
        .allSatisfy(
            text ->
                assertThat(text)
                    .contains("default limits", "Add a threshold of your own")
                    .doesNotContain("within its limits"));
    assertThat(SummaryMarkdown.text(SampleReports.neverBegan()))
        .doesNotContain("limit", "threshold");
  }

  private void failed(Origin origin, String rule) {
    thresholds.add(
        ThresholdResultData.builder(Threshold.parse(rule), origin, State.FAILED)
            .observed(OptionalDouble.of(1))
            .build());
  }

  private RunReport report() {
    List<Fault> faults = thresholds.stream().<Fault>map(Fault.ThresholdNotPassed::new).toList();
    return RunReportData.toBuilder(Reports.full()).thresholds(thresholds).faults(faults).build();
  }
}
