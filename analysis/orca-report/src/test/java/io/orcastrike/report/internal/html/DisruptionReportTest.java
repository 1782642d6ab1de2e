package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.fixtures.Disrupted;
import io.orcastrike.report.internal.chart.ChartTimeline.Mark;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.report.internal.table.StepRow;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.DisruptionResult.State;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.testkit.SampleReports;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DisruptionReportTest {
  private static final RunReport PLAIN = SampleReports.passed();
  private static final RunReport REPORT = Disrupted.run(PLAIN, "<restart>");

  @Test
  void marksTheExcusedPeriodAndTheRecovery() {
    assertThat(ChartMarks.events(REPORT))
        .extracting(Mark::second, Mark::toSecond, Mark::label)
        .contains(tuple(2L, 8L, "\"<restart>\""), tuple(6L, 6L, "recovered at 00:06"));
  }

  @Test
  void marksEveryChartOverTimeWithoutScripts() {
    HtmlWriter html = new HtmlWriter();

    ChartsSection.write(html, REPORT, null);

    assertThat(html.toString().split("<figure"))
        .filteredOn(each -> each.matches("(?s) data-chart=\"(?!curve|throughput).*"))
        .hasSizeGreaterThan(4)
        .allSatisfy(
            chart ->
                assertThat(chart)
                    .contains("<title>excused period of &quot;&lt;restart&gt;&quot;</title>")
                    .contains("<bdi>recovered at 00:06</bdi>"));
  }

  @Test
  void marksNoRecoveryIfThereWasNoneOrNoneWasNeeded() {
    for (var each :
        List.of(Disrupted.by("x"), Disrupted.by("x").recoveryTime(Optional.of(Duration.ZERO)))) {
      assertThat(ChartMarks.events(Disrupted.run(PLAIN, each)))
          .extracting(Mark::label)
          .contains("\"x\"")
          .noneMatch(label -> label.startsWith("recovered"));
    }
  }

  @Test
  void saysThatTheTableOfChecksLeavesOutExcusedFailures() {
    List<CheckResult> checks = List.of(new CheckResult("buy", "paid", 80, 120, 0));
    RunReport report = RunReportData.toBuilder(PLAIN).checks(checks).build();
    HtmlWriter html = new HtmlWriter();

    CustomMetricsSection.writeChecks(
        html, Disrupted.run(report, Disrupted.by("x").excusedChecks(checks)));

    assertThat(html.toString()).contains("Not counted: 120 failures in excused periods.");
  }

  @Test
  void marksNoDisruptionThatHasNotBegun() {
    for (State state : List.of(State.SKIPPED, State.NOT_BEGUN)) {
      assertThat(ChartMarks.events(Disrupted.run(PLAIN, Disrupted.by("x").state(state))))
          .isEqualTo(ChartMarks.events(PLAIN));
    }
  }

  @Test
  void showsTheDisruptionAndItsRequestsWhileItLasts() {
    Progress progress = SampleReports.progress(REPORT, 5);

    assertThat(ChartMarks.of(progress))
        .extracting(Mark::second, Mark::toSecond)
        .contains(tuple(2L, 5L));
    assertThat(live(progress))
        .contains(
            "in the excused period of &quot;&lt;restart&gt;&quot;",
            "of the excused period of &quot;")
        .contains(" requests, %s failed".formatted(2 * PLAIN.measured().failed()));
    assertThat(live(SampleReports.progress(REPORT, 8))).doesNotContain("is in the");
  }

  private static String live(Progress progress) {
    HtmlWriter html = new HtmlWriter();
    LiveSections.write(html, REPORT.info(), progress, StepRow.of(progress.measured()));
    return html.toString();
  }
}
