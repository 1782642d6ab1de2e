package io.orcastrike.samples.chat;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.testkit.SampleReports;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChatTextTest {

  @Test
  void summarizesRun() {
    assertThat(ChatText.of(SampleReports.failed()).lines())
        .first()
        .asString()
        .startsWith("❌ ")
        .endsWith("FAILED");
    assertThat(ChatText.of(SampleReports.failed())).contains("failed: p95(", "slowest: ", "p99 ");
    assertThat(ChatText.of(SampleReports.passed())).startsWith("✅ ").doesNotContain("failed: ");
  }

  @Test
  void escapesMentionsAndLimitsLength() {
    assertThat(ChatText.of(SampleReports.named("<!channel> @here *x*\n".repeat(100))))
        .doesNotContain("<", "@", "*")
        .hasSizeLessThan(3_000);
  }

  @Test
  void doesNotSplitSurrogatePairs() {
    String whales = "\ud83d\udc33".repeat(500);
    for (String name : List.of(whales, "a" + whales)) {
      assertThat(ChatText.of(SampleReports.named(name)))
          .contains("\ud83d\udc33…")
          .doesNotContainPattern("\\p{Cs}");
    }
  }
}
