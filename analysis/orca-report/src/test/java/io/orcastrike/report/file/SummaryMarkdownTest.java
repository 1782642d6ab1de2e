package io.orcastrike.report.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.fixtures.Disrupted;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.internal.file.SummaryMarkdown;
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
  void listsEachRequestOnceWithoutGroupsAndPhases() {
    String text =
        SummaryMarkdown.text(
            SampleReports.builder("shop")
                .group("buy", "cart", 5, Duration.ofMillis(20))
                .step("buy", "cart", "price", 5, Duration.ofMillis(20))
                .step("buy", "price", 7, Duration.ofMillis(10))
                .phase("buy", "price", "first byte", 12, Duration.ofMillis(5))
                .build());

    assertThat(text.split("price", -1)).as("once in the answer, and once below").hasSize(3);
    assertThat(text)
        .containsSubsequence("| price | 12 | 0 |", "<details>", "price | 12 |")
        .doesNotContain("cart", "first byte");
  }

  @Test
  void keepsTheNameOfADisruptionAsText() {
    String text = SummaryMarkdown.text(Disrupted.run(SampleReports.passed(), "<db> *cache*"));

    assertThat(text).contains("Not counted").doesNotContain("<db>", " *cache*");
  }

  @Test
  void startsWithTheAnswerAndFoldsTheRest() throws Exception {
    ResultFiles.in(folder).conclude(Reports.full(), Reports.deliveries());

    assertThat(Files.readString(folder.resolve("summary.md")))
        .startsWith("## ❌ FAILED: shop ")
        .containsSubsequence(
            "- **Tested:** shop",
            "10 users for 20 seconds",
            "| request | count | failed |",
            "| ❌ | p95 of scenario \"pay\" | 9 ms | 5 ms | from 00:03 to 00:05 |",
            "| ✅ | failed requests | 0% | 1% |",
            "- **Trust:** ",
            "- **Next:** ",
            "<details><summary>All figures",
            "| request | count | ok/s | errors |",
            "- nothing to worry about",
            "Sinks",
            "</details>",
            "Run `20260101-000000-7f3a` of `shop`")
        .containsOnlyOnce("<details>");
  }

  @Test
  void wrapsLongLinesWithoutStartingANewBlock() {
    String start = "- " + "word ".repeat(17);

    assertThat(MarkdownFormatter.wrapped(start + "minimal - 1. > 2 end"))
        .isEqualTo(start.strip() + "\n  minimal - 1. > 2 end\n");
  }

  @Test
  void leavesOutPassedDefaults() {
    ThresholdResult passed =
        ThresholdResultData.builder(
                Threshold.parse("errorRate(scenario pay) < 5%"),
                Origin.DEFAULT,
                ThresholdResult.State.PASSED)
            .observed(OptionalDouble.of(0))
            .build();
    RunReport report =
        RunReportData.toBuilder(SampleReports.passed())
            .thresholds(Collections.nCopies(300, passed))
            .build();

    assertThat(SummaryMarkdown.text(report))
        .contains("within Orca's default limits")
        .doesNotContain("| threshold |", "failed requests");
  }

  @Test
  void listsAScenarioWithoutSteps() {
    Stats run = Nodes.run(Nodes.scenario("ping", Nodes.node(Stats.Kind.UNNAMED, "", 1)));

    assertThat(SummaryMarkdown.text(RunReportData.toBuilder(Reports.full()).measured(run).build()))
        .contains("| ping | 10 | - | 0% | 1.00 | 1.00 | 1.00 | 1.00 |");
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
