package io.orcastrike.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.report.TextSummary;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Remark;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.LedgerResultDataBuilder;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.testkit.SampleReports;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class LedgerSummaryTest {
  private static final String MISSING =
      "2 acknowledged writes are missing, all written between 00:06 and 00:08: abcdefghij-a0-300,"
          + " abcdefghij-a0-301";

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
        .lost(Optional.of(new AffectedWrites(2, List.of(), List.of())))
        .duplicated(Optional.of(AffectedWrites.NONE))
        .unexpected(Optional.of(AffectedWrites.NONE))
        .recovered(Optional.of(AffectedWrites.NONE))
        .failure("");
  }

  private static RunReport report(int limit, State state) {
    ThresholdResult lost =
        ThresholdResultData.builder(Threshold.parse("lost(orders) <= " + limit), Origin.PLAN, state)
            .observed(OptionalDouble.of(2))
            .remark(new Remark.Quoted(MISSING))
            .build();
    return RunReportData.toBuilder(SampleReports.passed())
        .verdict(state == State.PASSED ? Verdict.PASSED : Verdict.FAILED)
        .faults(state == State.PASSED ? List.of() : List.of(new Fault.ThresholdNotPassed(lost)))
        .thresholds(List.of(lost))
        .ledgers(
            List.of(
                ledger("orders").build(),
                unread("mails").build(),
                ledger("refunds").gap("a drone died").build()))
        .build();
  }

  @Test
  void showsCountsOnlyWhereTheyAreKnown() {
    assertThat(TextSummary.of(report(4, State.PASSED)).text().lines())
        .containsSequence(
            "ledgers",
            "           attempted  acknowledged  lost  duplicated  unexpected  recovered",
            "  orders       1,200         1,190     2           0           0          0",
            "  mails        1,200         1,190     ?           ?           ?          ?",
            "    nothing was compared",
            "  refunds      1,200         1,190     2           0           0          0",
            "    the counts are incomplete");
  }

  @Test
  void explainsAFailureOnceAndWrapsItToFitATerminal() {
    TextSummary summary = TextSummary.of(report(0, State.FAILED));

    assertThat(summary.text().replaceAll("\\s+", " "))
        .containsSubsequence("FAILED", MISSING)
        .containsOnlyOnce("are missing");
    assertThat(summary.truncate(true).brief().lines()).allMatch(line -> line.length() <= 80);
  }

  @Test
  void warnsOfToleratedLosses() {
    assertThat(TextSummary.of(report(4, State.PASSED)).brief().replaceAll("\\s+", " "))
        .startsWith("PASSED, with a warning")
        .contains("lost writes of \"orders\": " + MISSING);
  }
}
