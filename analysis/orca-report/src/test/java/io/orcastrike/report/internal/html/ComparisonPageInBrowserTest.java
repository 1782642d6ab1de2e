package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.Baseline;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparisons;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** The page of a comparison, which also draws the earlier run. */
@InBrowser
class ComparisonPageInBrowserTest {
  private static final RunReport REPORT = MadeUpRun.of(60);
  private static final RunReport SLOWER = MadeUpRun.slower(60, 2);

  @TempDir Path folder;

  private final Browser browser;

  ComparisonPageInBrowserTest(Browser browser) {
    this.browser = browser;
  }

  @Test
  void showsNoOtherRunInPlainReport() throws Exception {
    Path page = folder.resolve("report.html");
    ReportPage.of(REPORT).writeTo(page);
    browser.open(page);
    browser.await("document.querySelector('#chart-curve canvas')");
    assertThat(browser.text("#chart-curve .u-legend")).doesNotContain("earlier run");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void leadsToTheHistoryOfARunWithABaseline() {
    ResultFiles.in(folder.resolve("plain")).conclude(REPORT, Deliveries.NONE);
    browser.open(folder.resolve("plain/report.html"));
    assertThat(browser.isShown("#history")).isFalse();

    ResultFiles.in(folder.resolve("out"))
        .against(Baseline.in(folder.resolve("kept")))
        .conclude(REPORT, Deliveries.NONE);
    browser.open(folder.resolve("out/report.html"));
    browser.driver().findElement(By.partialLinkText("History")).click();

    assertThat(browser.text("h1")).startsWith("History of");
  }

  @Test
  void drawsBothBuildsOfAPairInTheSameCharts() throws Exception {
    Path page = folder.resolve("pair.html");
    RunReport old =
        RunReportData.toBuilder(REPORT)
            .info(RunInfoData.toBuilder(REPORT.info()).targets(List.of("http://old")).build())
            .build();
    Comparison pair = RunComparer.pair(old, SLOWER, Set.of("url"), CompareSettings.DEFAULT);
    ReportPage.of(SLOWER).against(old, pair).writeTo(page);
    browser.open(page);
    browser.await("document.querySelector('#chart-curve canvas')");

    assertThat(browser.text("#change")).contains("Typical time", "% to +");
    assertThat(browser.text("#chart-curve .u-legend")).contains("old build");
    assertThat(browser.text("#chart-requests .u-legend")).contains("old all /s");
    assertThat(browser.text("#chart-latency .u-legend")).contains("old median", "old p95");

    browser.run(
        "const filter = document.getElementById('filter'); filter.selectedIndex = 2;"
            + " filter.dispatchEvent(new Event('change'))");
    assertThat(browser.text("#chart-latency .u-legend")).contains("old median");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void showsEmbeddedBaselineOnLoad() throws Exception {
    Path page = folder.resolve("compared.html");
    Comparison comparison = Comparisons.faster(REPORT.measured().children().getFirst().name());
    ReportPage.of(REPORT).against(SLOWER, comparison).writeTo(page);
    browser.open(page);
    browser.await("document.querySelector('#chart-curve canvas')");
    assertThat(browser.text("#chart-curve .u-legend")).contains("earlier run");
    assertThat(browser.text("#chart-latency .u-legend")).doesNotContain("earlier run");
    assertThat(browser.text("#change")).containsSubsequence("before", "20 ms", "after", "10 ms");
    assertThat(browser.complaints()).isEmpty();
    assertThat(browser.text("#verdict"))
        .contains("BETTER", "p95 of \"browse\" fell from 20 ms to 10 ms");
    browser.run("document.querySelectorAll('details').forEach((d) => d.open = true)");
    assertThat(browser.text("#all-changes")).contains("20 ms", "10 ms", "better");
    assertThat(browser.text("#set-up-table")).contains("parameter rate");
  }
}
