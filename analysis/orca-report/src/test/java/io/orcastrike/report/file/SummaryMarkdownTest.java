package io.orcastrike.report.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.report.internal.format.MarkdownFormatter;
import io.orcastrike.report.internal.table.Nodes;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.testkit.SampleReports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SummaryMarkdownTest {
  @TempDir Path folder;

  @Test
  void ranksEachRequestOnceAndListsPhases() {
    String text =
        SummaryMarkdown.text(
            SampleReports.builder("shop")
                .group("buy", "cart", 5, Duration.ofSeconds(2))
                .step("buy", "cart", "price", 5, Duration.ofMillis(20))
                .step("buy", "price", 7, Duration.ofMillis(10))
                .phase("buy", "price", "first byte", 12, Duration.ofMillis(5))
                .build());

    assertThat(text.substring(text.indexOf("slowest steps"), text.indexOf("<details>")))
        .containsOnlyOnce("price")
        .contains("| buy / price | 12 |")
        .doesNotContain("cart");
    assertThat(text).contains("first byte", "no iteration finished, 0 dropped");
  }

  @Test
  void startsWithVerdictAndThresholds() throws Exception {
    new SummaryMarkdown(folder).ended(Reports.full());
    assertThat(Files.readString(folder.resolve("summary.md")))
        .startsWith(
"""
## ❌ Orca: shop: FAILED

**1 of 4 thresholds passed** · **load not generated as planned** (lag p99 0.12 ms) · 1 request, 100% failed · 3 iterations, 0% failed, 1 dropped · 20.0 s · 3 drones
""")
        .containsSubsequence(
            "| ❌ **FAILED** | p95(scenario pay) &lt; 5 ms | 9 ms | 00:03 |",
            "Where the time went: pay, outside of steps 86% · pay / card 14%",
            "| errors |",
            "- nothing to worry about",
            "Sinks",
            "<details>",
            "| 10 | 8 | 6 | 2 | 0 | 1 | 1 | 0 |",
            "| scenario | step | count | ok/s | errors | mean ms |",
            "| scenario | step | failed |",
            "</details>",
            "Run `20260101-000000-7f3a` of `shop`");
  }

  @Test
  void foldsPassedDefaultsIntoOneRow() {
    ThresholdResult passed =
        ThresholdResultData.builder(
                Threshold.parse("errorRate(scenario pay) < 5%"),
                Origin.DEFAULT,
                ThresholdResult.State.PASSED)
            .observed(OptionalDouble.of(0))
            .build();
    RunReport report =
        RunReportData.toBuilder(Reports.full())
            .thresholds(Collections.nCopies(300, passed))
            .build();

    assertThat(SummaryMarkdown.text(report))
        .contains("| ✅ | 300 default thresholds passed |")
        .doesNotContain("by default");
  }

  @Test
  void listsSlowestStepsWithErrorRates() {
    Stats run = Nodes.run(Nodes.scenario("ping", Nodes.node(Stats.Kind.UNNAMED, "", 1)));

    assertThat(SummaryMarkdown.text(RunReportData.toBuilder(Reports.full()).measured(run).build()))
        .contains("| slowest scenarios | count |")
        .contains("| ping | 10 | 0% | 1.00 | 1.00 | 1.00 | 1.00 | 1.00 |");
  }

  @Test
  void escapesHostileText() {
    String text = SummaryMarkdown.text(Reports.full());
    assertThat(text).doesNotContain("<script>").contains("&lt;script>&amp;\"\\|\\`");
    assertThat(text.lines().filter(line -> line.contains("script") && line.startsWith("|")))
        .allMatch(line -> line.endsWith(" |"));
  }

  @Test
  void createsNoMentionsOrLinks() {
    assertThat(MarkdownFormatter.plain("@all #1 ~~x~~ ![](http://x)"))
        .isEqualTo("&#64;all \\#1 \\~\\~x\\~\\~ !\\[\\](http://x)");
  }
}
