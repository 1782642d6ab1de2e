package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orcastrike.api.Threshold;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.report.internal.format.HtmlWriter;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.AffectedWrites.ExampleWrite;
import io.orcastrike.result.AffectedWrites.Period;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.internal.FailurePeriodData;
import io.orcastrike.result.internal.LedgerResultDataBuilder;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.testkit.SampleReports;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LedgerReportTest {
  private static LedgerResultDataBuilder unread(String name) {
    return LedgerResultDataBuilder.builder()
        .name(name)
        .prefix("p-")
        .attempted(1_200)
        .acknowledged(1_190)
        .failure("the reader failed")
        .gap("");
  }

  private static LedgerResultDataBuilder ledger(String name) {
    return unread(name)
        .found(OptionalLong.of(0))
        .lost(Optional.of(AffectedWrites.NONE))
        .duplicated(Optional.of(AffectedWrites.NONE))
        .unexpected(Optional.of(AffectedWrites.NONE))
        .recovered(Optional.of(AffectedWrites.NONE))
        .failure("");
  }

  /** Returns one write in each of these seconds. */
  private static AffectedWrites writes(int... seconds) {
    return new AffectedWrites(
        seconds.length,
        IntStream.of(seconds)
            .mapToObj(at -> new ExampleWrite("p-" + at, OptionalLong.of(at)))
            .toList(),
        IntStream.of(seconds).mapToObj(at -> new Period(at, at + 1, 1)).toList());
  }

  private static RunReport report(List<LedgerResult> ledgers) {
    ThresholdResult lost =
        ThresholdResultData.builder(
                Threshold.parse("lost(orders) <= 0"), Origin.PLAN, ThresholdResult.State.FAILED)
            .observed(OptionalDouble.of(4))
            .period(
                Optional.of(
                    new FailurePeriodData(
                        Duration.ofSeconds(2),
                        Optional.of(Duration.ofSeconds(3)),
                        0,
                        0,
                        false,
                        false,
                        List.of())))
            .build();
    return RunReportData.toBuilder(SampleReports.passed())
        .thresholds(List.of(lost))
        .ledgers(ledgers)
        .build();
  }

  private static String text(LedgerResultDataBuilder ledger) {
    HtmlWriter html = new HtmlWriter();
    LedgersSection.write(html, List.of(ledger.build()));
    return html.toString().replaceAll("(<[^>]*>|\\s)+", " ");
  }

  @Test
  void showsCountsAndTheFirstExamples() {
    assertThat(
            text(ledger("orders").lost(Optional.of(writes(2, 4, 6, 8))).resent(OptionalLong.of(7))))
        .contains("attempted 1,200", "acknowledged 1,190", "duplicated 0", "resent 7")
        .contains("lost 4 acknowledged, but not found p-2 at 00:02 p-4 at 00:04 p-6 at 00:06 more")
        .doesNotContain("p-8", "unreported", "ignored");
  }

  @Test
  void showsNoLossesAsKnownWhenTheReaderFailed() {
    assertThat(text(unread("orders").gap("a drone died")))
        .contains("acknowledged 1,190", "the reader failed", "a drone died")
        .doesNotContain("lost", "found");
  }

  @Test
  void escapesIdsFromTheTarget() {
    for (String id : Hostile.NAMES) {
      var ids =
          new AffectedWrites(1, List.of(new ExampleWrite(id, OptionalLong.empty())), List.of());
      LedgerResult ledger =
          ledger(id).unexpected(Optional.of(ids)).lost(Optional.of(writes(2))).build();
      HtmlWriter html = new HtmlWriter();
      ReportPage.of(report(List.of(ledger))).writeSections(html);
      assertThat(html.toString()).doesNotContain("<script", "<img", "<svg/", "<!--", "\u001b");
    }
  }

  @Test
  void marksThePeriodsOfWritesInsteadOfTheThreshold() throws Exception {
    RunReport report =
        report(
            List.of(
                ledger("orders")
                    .lost(Optional.of(writes(2, 4)))
                    .recovered(Optional.of(writes(9)))
                    .build(),
                ledger("refunds").duplicated(Optional.of(writes(7))).build()));

    JsonNode marks = new ObjectMapper().readTree(PageData.of(report)).path("marks");
    assertThat(marks)
        .map(mark -> mark.path("at") + "-" + mark.path("to") + " " + mark.path("label").asText())
        .containsExactly(
            "2-3 orders: first of 2 lost",
            "4-5 ",
            "7-8 refunds: 1 duplicated",
            "9-10 orders: 1 recovered");
    assertThat(ReportPage.of(report).html())
        .contains("<title>refunds: 1 duplicated</title><path", "<strong>00:07–00:08</strong>");
  }

  @Test
  void prefersLostWritesWhenThereAreTooManyPeriods() throws Exception {
    AffectedWrites many = writes(IntStream.range(0, 50).map(i -> 2 * i).toArray());
    LedgerResult ledger =
        ledger("orders")
            .lost(Optional.of(many))
            .duplicated(Optional.of(many))
            .recovered(Optional.of(many))
            .build();

    String data = PageData.of(report(Collections.nCopies(26, ledger)));
    assertThat(new ObjectMapper().readTree(data).path("marks").findValuesAsText("ink"))
        .hasSize(100)
        .containsOnly("red");
  }

  @Test
  void givesEachLedgerARowInMarkdown() {
    RunReport report =
        report(
            List.of(
                ledger("orders").lost(Optional.of(writes(2, 4, 6, 8))).build(),
                unread("a|b").build()));

    assertThat(SummaryMarkdown.text(report))
        .contains("| lost writes of \"orders\" | 4 | 0 | from 00:02 to 00:03 |")
        .contains(
            """
            | ledger | attempted | acknowledged | lost | duplicated | unexpected | recovered |
            |---|---:|---:|---:|---:|---:|---:|
            | orders | 1,200 | 1,190 | 4 | 0 | 0 | 0 |
            | a\\|b (nothing was compared) | 1,200 | 1,190 | ? | ? | ? | ? |
            """);
  }
}
