package io.orcastrike.samples.chat;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.Answer;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.testkit.SampleReports;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChatTextTest {

  @Test
  void summarizesRun() {
    assertThat(text(SampleReports.failed()).lines())
        .first()
        .asString()
        .startsWith("❌ FAILED ")
        .contains("p95", "limit 5 ms");
    assertThat(text(SampleReports.failed())).containsOnlyOnce("p95").contains("slowest: ", "p99 ");
    assertThat(text(SampleReports.passed())).startsWith("✅ ");
  }

  @Test
  void namesFailedThresholdAndSlowestStep() {
    RunReport report =
        SampleReports.builder("shop")
            .succeeded("buy", 99, Duration.ofMillis(900))
            .failed("buy", 1, "status 503")
            .step("buy", "search", 100, Duration.ofMillis(1))
            .step("buy", "pay", 99, Duration.ofMillis(2))
            .threshold(Threshold.parse("p95(scenario buy) < 800 ms"), 900)
            .threshold(Threshold.parse("errorRate < 5%"), 0.01)
            .verdict(Verdict.FAILED)
            .build();

    assertThat(text(report))
        .contains(
            "was 900 ms, limit 800 ms",
            "200 requests, 1 failed; 100 iterations, 1 failed",
            "slowest: pay, p99 2.0 ms")
        .doesNotContain("5%");
  }

  @Test
  void escapesMentionsAndLimitsLength() {
    assertThat(text(SampleReports.named("<!channel> @here *x*\n".repeat(100))))
        .doesNotContain("<", "@", "*")
        .hasSizeLessThan(3_000);
  }

  @Test
  void doesNotSplitSurrogatePairs() {
    String whales = "\ud83d\udc33".repeat(500);
    for (String name : List.of(whales, "a" + whales)) {
      assertThat(text(SampleReports.named(name)))
          .contains("\ud83d\udc33…")
          .doesNotContainPattern("\\p{Cs}");
    }
  }

  @Test
  void showsThatABaselineFailedARunWhoseLoadPassed() {
    RunReport report = SampleReports.passed();
    Answer worse = SampleReports.failed().loadAnswer();

    assertThat(ChatText.of(new RunOutcome(98, worse, report, Deliveries.NONE)))
        .startsWith("❌ " + worse.outcome());
  }

  private static String text(RunReport report) {
    return ChatText.of(report.outcome(Deliveries.NONE));
  }
}
