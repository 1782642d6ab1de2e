package io.orcastrike.report.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.report.html.ReportPage;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.testkit.SampleReports;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class ThresholdSummaryTest {
  private final List<ThresholdResult> thresholds = new ArrayList<>();

  @Test
  void countsFailedDefaultsThatRepeatAKind() {
    failed(Origin.DEFAULT, "lostConnections < 5%");
    for (int i = 1; i <= 6; i++) {
      failed(Origin.DEFAULT, "errorRate(scenario s" + i + ") < 5%");
    }
    for (int i = 1; i <= 6; i++) {
      failed(Origin.DEFAULT, "failedTime(w" + i + ") < 20%");
    }

    String text = TextSummary.of(report()).text();

    assertThat(text.lines().skip(1).limit(5))
        .containsExactly(
            "  failed: lostConnections",
            "  failed: errorRate(scenario s1)",
            "  failed: errorRate(scenario s2)",
            "  failed: failedTime(w1)",
            "  and 9 more in result.json");
    assertThat(text)
        .contains("failedTime(w1) < 20% by default", "FAILED  9 more default thresholds failed")
        .doesNotContain("s3)", "(w2)");
    assertThat(ReportPage.of(report()).html()).contains("errorRate(scenario s6)", "failedTime(w6)");
  }

  @Test
  void listsAllThresholdsOfThePlanAndOfLedgers() {
    for (int i = 1; i <= 5; i++) {
      failed(Origin.PLAN, "errorRate(scenario s" + i + ") < 1%");
    }
    for (int i = 1; i <= 5; i++) {
      failed(Origin.DEFAULT, "lost(l" + i + ") <= 0");
    }

    assertThat(TextSummary.of(report()).text())
        .contains("failed: errorRate(scenario s5)", "failed: lost(l5)", "lost(l5) <= 0 by default")
        .doesNotContain(" more ");
  }

  @Test
  void putsTheWarningOfADefaultBesideTheVerdict() {
    Notice warning = new Notice(Notice.Kind.DEFAULT_THRESHOLD, "", "many failed", "add a limit");
    RunReport report =
        RunReportData.toBuilder(SampleReports.passed())
            .reasons(List.of(warning))
            .warnings(List.of(warning))
            .build();
    String expected = "warning: many failed; add a limit";

    assertThat(TextSummary.of(report).brief()).contains(expected);
    assertThat(TextSummary.of(report).text()).containsOnlyOnce("many failed");
    assertThat(ReportPage.of(report).html())
        .containsSubsequence("Did it pass?", expected, "Is it valid?");
    assertThat(SummaryMarkdown.text(report))
        .containsSubsequence("PASSED", expected, "| threshold |");
    assertThat(
            SummaryMarkdown.text(report, RunComparer.runs(report, report, CompareSettings.DEFAULT)))
        .containsSubsequence(expected, "<summary>The run");
    assertThat(JUnitXml.text(report)).contains("failures=\"0\"", "<system-out>PASSED: " + expected);
  }

  @Test
  void saysThatAPlanHasNoThresholds() {
    RunReport report =
        RunReportData.toBuilder(SampleReports.passed()).thresholds(List.of()).build();

    assertThat(TextSummary.of(report).text())
        .contains("none in the plan, and no default threshold failed");
    assertThat(SummaryMarkdown.text(report)).contains("**no thresholds in the plan**");
    assertThat(SummaryMarkdown.text(SampleReports.neverBegan())).contains("no thresholds judged");
    assertThat(ReportPage.of(report).html())
        .contains("The plan has no thresholds")
        .doesNotContain("All thresholds passed");
  }

  private void failed(Origin origin, String rule) {
    thresholds.add(
        ThresholdResultData.builder(Threshold.parse(rule), origin, State.FAILED)
            .observed(OptionalDouble.of(1))
            .build());
  }

  private RunReport report() {
    List<Notice> reasons =
        thresholds.stream()
            .map(
                each ->
                    new Notice(
                        Notice.Kind.THRESHOLD, each.expression(), "failed: " + each.metric(), ""))
            .toList();
    return RunReportData.toBuilder(Reports.full()).thresholds(thresholds).reasons(reasons).build();
  }
}
