package io.orcastrike.report.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.TextSummary;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.report.internal.html.ReportPage;
import io.orcastrike.result.ConnectionResult.Reason;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.ConnectionResultData;
import io.orcastrike.result.internal.RunReportData;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class ConnectionsReportTest {
  @Test
  void showsCountsAndHarmlessReasonsInEveryFormat() {
    List<Reason> reasons = List.of(new Reason(true, "kicked <blink>|\033[2J\n", 4_321));
    RunReport report =
        RunReportData.toBuilder(Reports.full())
            .connections(
                List.of(
                    new ConnectionResultData(
                        "chat", "websocket", 9_876, 0, 4_321, OptionalDouble.empty(), reasons)))
            .build();

    String markdown = SummaryMarkdown.text(report);
    String html = ReportPage.of(report).html();

    assertThat(List.of(TextSummary.of(report).text(), markdown, html))
        .allSatisfy(
            text ->
                assertThat(text)
                    .contains("websocket", "9,876", "4,321", "kicked")
                    .doesNotContain("\033[2J"));
    assertThat(markdown + html).doesNotContain(" <blink>");
  }

  @Test
  void accountsForEveryConnectionAndHighlightsTheShareOfLosses() {
    List<Reason> reasons =
        List.of(new Reason(true, "close code 1011", 10), new Reason(false, "close code 1000", 25));
    RunReport report =
        RunReportData.toBuilder(Reports.full())
            .connections(
                List.of(
                    new ConnectionResultData(
                        "chat", "websocket", 40, 25, 10, OptionalDouble.empty(), reasons)))
            .build();

    assertThat(SummaryMarkdown.text(report))
        .contains(
            "| opened | closed by test | ended normally | lost | of opened |",
            "| chat | websocket | 40 | 5 | 25 | 10 | **25%** |",
            "| chat | websocket | 10 | lost | close code 1011 |",
            "| chat | websocket | 25 | ended normally | close code 1000 |");
    assertThat(TextSummary.of(report).text()).containsPattern("connections +counted as +reason");
    assertThat(ReportPage.of(report).html()).contains("% of opened");
  }
}
