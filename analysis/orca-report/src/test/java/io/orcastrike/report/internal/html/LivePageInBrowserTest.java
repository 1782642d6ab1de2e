package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.fixtures.FakeRun;
import io.orcastrike.report.LivePage;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.ProgressDataBuilder;
import io.orcastrike.testkit.SampleReports;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the live page of a run in progress. */
@InBrowser
class LivePageInBrowserTest {
  private static final RunReport REPORT = MadeUpRun.of(60);

  private final FakeRun run = new FakeRun();
  private final Browser browser;
  private LivePage page;

  LivePageInBrowserTest(Browser browser) {
    this.browser = browser;
  }

  @BeforeEach
  void open() throws Exception {
    page = LivePage.open(0);
    page.attach(run::stop, run::abort);
    browser.openAddress(page.address());
    browser.await("document.querySelector('h1')");
    page.started(REPORT.info());
  }

  @AfterEach
  void close() throws Exception {
    page.close();
  }

  @Test
  void followsTheRunAndBecomesItsReport() throws Exception {
    assertThat(browser.text("h1")).isEqualTo("Waiting for the load to start");
    tell(5);
    assertThat(browser.text("#line")).isEqualTo("live");
    assertThat(browser.text("#state")).isEqualTo("RUNNING");
    browser.await("document.querySelectorAll('figure canvas').length === 8");
    tell(9);
    assertThat(browser.text("#range")).isEqualTo("Whole run, 00:00 to 00:09");
    assertThat(browser.text("#steps-table tbody tr")).startsWith("all requests");
    page.concluded(REPORT.outcome(Deliveries.NONE));
    page.close();
    browser.await("document.getElementById('line').textContent.startsWith('The run has ended')");
    assertThat(browser.text("#verdict")).contains("FAILED");
    assertThat(browser.text("#range")).isEqualTo("Whole run, 00:00 to 01:00");
    assertThat(browser.text("#again")).contains("with the seed");
    assertThat(browser.isShown("#stop-buttons")).isFalse();
    assertThat((long) browser.run("return document.querySelectorAll('figure canvas').length"))
        .isEqualTo(8);
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void beginsWithAProgressBarAndTheCurrentFigures() {
    tell(5);
    tell(15);

    assertThat(browser.run("return document.querySelector('#verdict progress').position"))
        .isEqualTo(0.25);
    assertThat(browser.text("#now")).containsPattern("p95, last 10 s\\s*[0-9.]+ m?s");
    browser.atSize(
        390,
        800,
        () ->
            browser.await(
                "document.documentElement.scrollWidth <= innerWidth"
                    + " && document.getElementById('now').getBoundingClientRect().bottom < 400"));
  }

  @Test
  void keepsTheTokenAndTheOpenSectionAfterALink() {
    tell(5);
    browser.unfold("spent");

    tell(9);

    assertThat(browser.isShown("#spent svg")).isTrue();
    assertThat(browser.driver().getCurrentUrl()).isEqualTo(page.address());
    assertThat(browser.text("#verdict-thresholds .bad")).contains("p99", "1.87 s", "100 ms");
  }

  @Test
  void reconnectsWithFullHistory() {
    tell(3);
    offline(true);
    browser.run("window.stop()");
    try {
      browser.await("document.getElementById('line').textContent.startsWith('Disconnected since')");
      page.progressed(progress(30));
    } finally {
      offline(false);
    }
    browser.await("document.getElementById('line').textContent === 'live'");
    assertThat(browser.text("#elapsed")).isEqualTo("00:30 of 01:00");
    assertThat(browser.text("#range")).isEqualTo("Whole run, 00:00 to 00:30");
  }

  private void offline(boolean isCut) {
    browser.ask("Network.enable", Map.of());
    browser.ask(
        "Network.emulateNetworkConditions",
        Map.of("offline", isCut, "latency", 0, "downloadThroughput", -1, "uploadThroughput", -1));
  }

  @Test
  void reportsInvalidToken() {
    browser.openAddress(page.address().replaceAll("#.*", "#wrong"));
    browser.await("document.getElementById('line').textContent.startsWith('Refused')");
    assertThat(browser.text("#line")).contains("use the full URL that the run printed");
    assertThat(browser.isShown("#stop-buttons")).isFalse();
    assertThat(browser.text("main")).isEmpty();
  }

  @Test
  void stopsAndAbortsOnlyAfterConfirmation() {
    tell(5);
    browser.click("[data-command=stop]");
    assertThat(browser.text("[data-command=stop]")).isEqualTo("Confirm stop");
    press("stop", "stopping: waiting for running iterations");
    browser.click("[data-command=abort]");
    assertThat(browser.text("[data-command=abort]")).isEqualTo("Confirm abort");
    press("abort", "aborting: interrupting running iterations");
    assertThat(run.asked())
        .containsExactly("stop: stopped from the live page", "abort: aborted from the live page");
  }

  private void press(String command, String answer) {
    browser.click("[data-command=" + command + "]");
    browser.await("document.getElementById('answer').textContent === '" + answer + "'");
  }

  @Test
  void preservesViewStateAcrossUpdates() {
    tell(20);
    browser.click("#steps-table th:nth-child(9) button");
    browser.run(
        "document.querySelector('#errors-table details').open = true;"
            + "document.getElementById('to').value = 10;"
            + "document.getElementById('to').dispatchEvent(new Event('change'))");
    tell(25);
    assertThat(
            browser.run("return document.querySelector('#steps-table th:nth-child(9)').ariaSort"))
        .isEqualTo("descending");
    assertThat(browser.run("return document.querySelector('#errors-table details').open"))
        .isEqualTo(true);
    assertThat(browser.text("#range")).isEqualTo("00:00 to 00:10");
  }

  private void tell(int second) {
    page.progressed(progress(second));
    browser.await(
        "document.getElementById('elapsed')?.textContent === '%s of 01:00'"
            .formatted(Formats.clock(second)));
  }

  private static Progress progress(int second) {
    return ProgressDataBuilder.builder()
        .runId(REPORT.info().runId())
        .elapsed(Duration.ofSeconds(second))
        .planned(REPORT.info().planned())
        .state(Progress.State.RUNNING)
        .iterationTotals(REPORT.iterationTotals())
        .rates(REPORT.rates())
        .measured(REPORT.measured())
        .recent(REPORT.timeline().subList(Math.max(0, second - 60), second))
        .oldestRunning(Duration.ofMillis(7))
        .thresholds(REPORT.thresholds())
        .errors(REPORT.errors())
        .drones(SampleReports.progress(REPORT, second).drones())
        .build();
  }
}
