package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.LivePage;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.ProgressData;
import io.orcastrike.testkit.SampleReports;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/** The target's lanes, the filter, and what tables emphasize or fold away. */
@InBrowser
class DiagnosisInBrowserTest {
  private static final RunReport REPORT = ProbedRun.of(Hostile.NAMES);

  @TempDir Path folder;

  private final Browser browser;

  DiagnosisInBrowserTest(Browser browser) {
    this.browser = browser;
  }

  private void open() throws Exception {
    Path page = folder.resolve("report.html");
    ReportPage.of(REPORT).writeTo(page);
    browser.open(page);
    browser.unfold("charts");
  }

  @Test
  void lanesShareCursorAndZoomWithTheLatency() throws Exception {
    open();
    browser.click("#findings a");
    assertThat(browser.run("return document.activeElement.id")).isEqualTo("chart-lane-4");
    assertThat(browser.text("#chart-lane-4 .reading")).isEqualTo("max 38");
    point("lane-latency", 31.5 / 60);
    browser.await("document.querySelector('#chart-lane-4 .reading').textContent === '38.0'");
    assertThat(browser.text("#chart-latency .u-value")).isEqualTo("00:31");

    browser.run(
        "const to = document.getElementById('to'); to.value = 30; to.dispatchEvent(new"
            + " Event('change'))");
    point("latency", 10.5 / 30);
    browser.await("document.querySelector('#chart-lane-2 .reading').textContent === '25.0%'");

    assertThat(browser.isShown("#chart-lane-5 canvas")).isFalse();
    browser.click("#lanes summary");
    browser.await("document.querySelector('#chart-lane-5 canvas')");
    assertThat(browser.text("#chart-lane-5 h3")).isEqualTo(Hostile.NAMES.getFirst());
    assertThat(browser.run("return window." + Hostile.SIGN)).isNull();
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void filtersTheChartsByStep() throws Exception {
    open();
    browser.run(
        "const of = document.getElementById('filter'); of.value = '2'; of.dispatchEvent(new"
            + " Event('change'))");
    point("latency", 31.5 / 60);
    browser.await("document.querySelector('#chart-latency .u-value').textContent === '00:31'");

    Stats.Point step = REPORT.measured().step("browse 0").points().get(31);
    double shown =
        Double.parseDouble(
            Formats.ungrouped(browser.text("#chart-latency .u-series:nth-child(2) .u-value")));
    assertThat(shown).isCloseTo(step.timesMicros().max().orElseThrow() / 1e3, withPercentage(2));
    assertThat(browser.text("#chart-requests .u-series:nth-child(2) .u-value"))
        .isEqualTo(Formats.threeDigits((double) step.succeeded()));
    assertThat(browser.text("#chart-latency .only")).isEqualTo("browse › browse 0");
    assertThat(browser.text("#chart-lane-latency h3")).isEqualTo("p95 of browse › browse 0");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void foldsPhasesAndEmphasizesErrors() throws Exception {
    open();
    assertThat(browser.text("#steps-table")).doesNotContain("connect");
    assertThat(browser.text("#phases:not([open])")).contains("browse 0", "connect");
    assertThat(browser.text("#groups-table td.high")).isEqualTo("1.64");
    assertThat(browser.isShown("#steps-table tr:nth-child(5) td.high")).isFalse();
  }

  @Test
  void showsLanesWhileTheRunGoesOn() throws Exception {
    try (LivePage page = LivePage.open(0)) {
      browser.openAddress(page.address());
      page.started(REPORT.info());
      page.progressed(SampleReports.progress(REPORT, 5));
      browser.await("document.querySelector('#chart-latency canvas')");
      assertThat(browser.isShown("#target")).isFalse();

      page.progressed(
          ProgressData.toBuilder(SampleReports.progress(REPORT, 59))
              .targetSeries(REPORT.targetSeries())
              .build());
      browser.await("document.querySelector('#chart-lane-4 .reading')?.textContent === 'max 38'");
      page.concluded(REPORT.outcome(Deliveries.NONE));
      page.close();
      browser.await(
          "document.querySelector('#findings') && document.querySelector('#chart-lane-4 canvas')");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  /** Moves the mouse to a share of a chart's width. */
  private void point(String chart, double share) {
    WebElement over = browser.driver().findElement(By.cssSelector("#chart-" + chart + " .u-over"));
    browser.run("arguments[0].scrollIntoView({block: 'center'})", over);
    int offset = (int) Math.round((share - 0.5) * over.getSize().getWidth());
    new Actions(browser.driver()).moveToElement(over, offset, 0).perform();
  }
}
