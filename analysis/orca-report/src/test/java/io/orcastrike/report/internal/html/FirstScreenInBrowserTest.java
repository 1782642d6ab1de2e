package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunReportData;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a reader sees without scrolling, and how the rest unfolds. */
@InBrowser
class FirstScreenInBrowserTest {
  @TempDir Path folder;

  private final Browser browser;

  FirstScreenInBrowserTest(Browser browser) {
    this.browser = browser;
  }

  private void open(RunReport report) throws Exception {
    Path page = folder.resolve("report.html");
    ReportPage.of(report).writeTo(page);
    browser.open(page);
  }

  @Test
  void showsTheNavigationTheWholeAnswerAndItsChartAtOnce() throws Exception {
    open(ProfiledRun.of());

    browser.atSize(
        1_300,
        800,
        () -> {
          for (String part : List.of("nav", "#verdict", "#overview")) {
            assertThat(edge(part, "top")).as(part).isNotNegative();
            assertThat(edge(part, "bottom")).as(part).isBetween(30.0, 800.0);
          }
          assertThat(edge("#overview", "left")).isGreaterThan(edge("#verdict", "right"));
          assertThat(edge("#steps", "top")).isLessThan(edge("#verdict", "bottom") + 60);
        });
  }

  @Test
  void fitsAPhoneEvenWithHostileNames() throws Exception {
    open(MadeUpRun.of(30, Hostile.NAMES.reversed(), 1, 5, 1));

    browser.atSize(
        390,
        800,
        () -> {
          browser.run("document.querySelectorAll('.fold').forEach((one) => { one.open = true; })");
          browser.await("document.documentElement.scrollWidth <= innerWidth");
          assertThat(edge("#overview", "top")).isGreaterThan(edge("#verdict", "bottom"));
        });
  }

  @Test
  void showsTheChartsWithoutAClick() throws Exception {
    open(MadeUpRun.of(60));

    assertThat(browser.isShown("#chart-latency canvas")).isTrue();
    assertThat(edge("#chart-latency canvas", "width"))
        .isCloseTo(edge("#chart-latency", "width"), within(1.0));
  }

  @Test
  void opensAFoldedSectionByItsLinkAndFitsItsCharts() throws Exception {
    open(RunReportData.toBuilder(MadeUpRun.of(60)).verdict(Verdict.INVALID).build());
    assertThat(browser.isShown("#chart-latency")).isFalse();

    browser.unfold("charts");

    assertThat(browser.isShown("#chart-latency canvas")).isTrue();
    assertThat(edge("#chart-latency canvas", "width"))
        .isCloseTo(edge("#chart-latency", "width"), within(1.0));
    assertThat(edge("#charts", "top")).isBetween(edge("nav", "bottom"), 200.0);
    assertThat(browser.isShown("#thresholds")).isFalse();
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void drawsLanesAndFlameGraphsThatWereFolded() throws Exception {
    open(
        RunReportData.toBuilder(ProfiledRun.of())
            .verdict(Verdict.PASSED)
            .faults(List.of())
            .build());
    assertThat(browser.isShown("#target")).isFalse();

    browser.click(".places a");

    browser.await(
        "document.querySelector('.flames svg').clientWidth ==="
            + " document.querySelector('.flames').clientWidth");
    assertThat(browser.isShown(".flames svg")).isTrue();
    assertThat(browser.isShown("#chart-lane-latency canvas")).isTrue();
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void printsTheFoldedSections() throws Exception {
    open(MadeUpRun.of(60));

    browser.ask("Emulation.setEmulatedMedia", Map.of("media", "print"));
    try {
      assertThat(browser.isShown("#thresholds table")).isTrue();
      assertThat(browser.isShown("#chart-latency svg.static")).isTrue();
    } finally {
      browser.ask("Emulation.setEmulatedMedia", Map.of("media", ""));
    }
  }

  private double edge(String selector, String side) {
    String script =
        "return document.querySelector(arguments[0]).getBoundingClientRect()[arguments[1]]";
    return ((Number) browser.run(script, selector, side)).doubleValue();
  }
}
