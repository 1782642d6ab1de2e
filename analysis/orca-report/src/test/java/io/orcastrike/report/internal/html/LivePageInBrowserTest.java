package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.fixtures.FakeRun;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.LivePage;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.compare.SimulatedRun;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.Interval;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.ErrorGroupData;
import io.orcastrike.result.internal.IntervalDataBuilder;
import io.orcastrike.result.internal.ProgressData;
import io.orcastrike.result.internal.ProgressDataBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.testkit.SampleReports;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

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

  @Test
  void staysWhereTheReaderScrolledToAfterAClick() {
    tell(5);
    int second = 5;
    for (String control : List.of("#steps-table th:nth-child(9) button", "#more summary")) {
      WebElement clicked = browser.driver().findElement(By.cssSelector(control));
      browser.run("arguments[0].scrollIntoView({block: 'center'})", clicked);
      clicked.click();
      browser.run("scrollTo(0, 0)");

      tell(withErrors(++second, REPORT.errors()).measured(MadeUpRun.of(second).measured()));

      assertThat(browser.run("return scrollY")).isEqualTo(0L);
      assertThat(browser.driver().switchTo().activeElement()).isEqualTo(clicked);
    }
  }

  @Test
  void keepsSelectedTextWhileItsErrorIsCountedAndMovesUp() {
    ErrorGroup first = REPORT.errors().getFirst();
    ErrorGroup last = REPORT.errors().getLast();
    tell(withErrors(5, List.of(first, last)));
    browser.run(
        "getSelection().selectAllChildren(document.querySelector('#errors tr:last-child pre'))");
    String selected = (String) browser.run("return String(getSelection())");
    assertThat(selected).contains("Service Unavailable", "checkout");

    ErrorGroup more =
        new ErrorGroupData(
            last.key(),
            99,
            2,
            6,
            last.samples(),
            last.response(),
            List.of(),
            List.of(),
            last.examples());
    tell(withErrors(6, List.of(more, first)));

    assertThat(browser.text("#errors tbody tr")).startsWith("99refused: checkout");
    assertThat(browser.run("return String(getSelection())")).isEqualTo(selected);
  }

  private static ProgressDataBuilder withErrors(int second, List<ErrorGroup> errors) {
    return ProgressData.toBuilder(progress(second)).errors(errors);
  }

  @Test
  void keepsAHalfTypedRangeAcrossUpdates() {
    tell(20);
    browser.type("to", 10);
    browser.type("from", 14);
    browser.run("document.activeElement.blur()");
    tell(21);
    browser.type("to", 17);

    assertThat(browser.text("#range")).isEqualTo("00:14 to 00:17");
  }

  @Test
  void showsTheNextRunOnTheSamePort() throws Exception {
    tell(5);
    page.concluded(REPORT.outcome(Deliveries.NONE));
    page.close();
    page = LivePage.open(URI.create(page.address()).getPort());

    browser.driver().get(page.address());

    browser.driver().manage().timeouts().implicitlyWait(Duration.ofSeconds(15));
    try { // a script that waits would not survive the reload
      browser.driver().findElement(By.xpath("//h1[.='Waiting for the load to start']"));
    } finally {
      browser.driver().manage().timeouts().implicitlyWait(Duration.ZERO);
    }
    assertThat(browser.text("#line")).isEqualTo("live");
  }

  @Test
  void isNotGreenWhileNoRequestEnds() {
    tell(answeredIn(12, second -> second < 10));
    assertThat(browser.isShown("#verdict.good")).isTrue();

    tell(answeredIn(17, second -> second < 10));
    assertThat(browser.isShown("#verdict.doubtful")).isTrue();
    assertThat(browser.text("#silence")).isEqualTo("No request has ended in the last 7 s.");
  }

  @Test
  void staysGreenWhileUsersPauseAsUsualOrNobodyArrives() {
    tell(answeredIn(29, second -> second % 10 == 0));
    assertThat(browser.isShown("#verdict.good")).isTrue();

    tell(answeredIn(30, second -> second == 0).oldestRunning(Duration.ZERO));
    assertThat(browser.isShown("#verdict.good")).isTrue();
  }

  /** Returns a run without thresholds whose requests ended only in some seconds. */
  private static ProgressDataBuilder answeredIn(int seconds, IntPredicate hasResponse) {
    List<Interval> recent = new ArrayList<>();
    for (int i = 0; i < seconds; i++) {
      recent.add(
          hasResponse.test(i)
              ? REPORT.timeline().get(i)
              : IntervalDataBuilder.builder()
                  .fromSecond(i)
                  .toSecond(i + 1)
                  .iterationTimesMicros(Distribution.EMPTY)
                  .requestTimesMicros(Distribution.EMPTY)
                  .build());
    }
    return ProgressData.toBuilder(progress(seconds))
        .thresholds(List.of())
        .recent(recent)
        .oldestRunning(Duration.ofSeconds(9));
  }

  @Test
  void saysWhatItWaitsForAfterStop() {
    tell(answeredIn(17, second -> second < 10).graceLeft(Optional.of(Duration.ofSeconds(5))));
    assertThat(browser.text("#waiting")).contains("00:05 of grace left", "may outlast");

    tell(answeredIn(23, second -> second < 10).graceLeft(Optional.of(Duration.ZERO)));
    assertThat(browser.text("#waiting"))
        .contains("the last requests of 4 iterations", "has run for 00:09", "Press Abort");
  }

  @Test
  void doesNotLayOutThePageForEachChangedCell() {
    tell(withManyNames(5));
    browser.driver().executeCdpCommand("Performance.enable", Map.of());
    long before = layouts();

    tell(withManyNames(6));

    assertThat(layouts() - before).isLessThan(100);
  }

  private static ProgressDataBuilder withManyNames(int second) {
    RunReport run = MadeUpRun.of(second, List.of("browse"), 200, 5, second);
    return ProgressData.toBuilder(progress(second)).measured(run.measured());
  }

  private long layouts() {
    Object metrics =
        browser.driver().executeCdpCommand("Performance.getMetrics", Map.of()).get("metrics");
    String count = "return arguments[0].find((one) => one.name === 'LayoutCount').value";
    return (Long) browser.run(count, Objects.requireNonNull(metrics));
  }

  @Test
  void doesNotConfirmByDoubleClick() {
    tell(5);

    new Actions(browser.driver())
        .doubleClick(browser.driver().findElement(By.cssSelector("[data-command=abort]")))
        .perform();

    assertThat(browser.text("#answer")).isEmpty(); // it would say so before it sends
    assertThat(run.asked()).isEmpty();
  }

  @Test
  void saysWhereTheReportAndTheHistoryAre(@TempDir Path folder) {
    Path out = folder.resolve("a&amp;b");
    ResultFiles files = ResultFiles.in(out).against(Baseline.in(folder.resolve("kept")));
    page.savedBy(files);
    tell(5);

    page.concluded(files.conclude(REPORT, Deliveries.NONE));

    browser.await("document.getElementById('line').textContent.startsWith('The run has ended')");
    assertThat(browser.text("#top dl"))
        .isEqualTo("Saved as" + out.resolve("report.html") + out.resolve("history.html"));
  }

  @Test
  void showsTheFiguresOfTheZoomedPartWhenTheRunEnds() {
    tell(20);
    browser.type("from", 10);
    browser.type("to", 15);

    page.concluded(REPORT.outcome(Deliveries.NONE));

    browser.await("document.getElementById('line').textContent.startsWith('The run has ended')");
    assertThat(browser.text("#covered")).startsWith("Zoomed:").contains("from 00:10 to 00:15");
    // two scenarios of three steps, each 60 times a second
    assertThat(browser.text("#steps-table tbody tr")).startsWith("all requests1,800360");
    browser.click("#whole");
    assertThat(browser.text("#steps-table tbody tr")).startsWith("all requests21,600");
  }

  @Test
  void endsWithTheComparisonOfTheSavedReport(@TempDir Path folder) {
    Baseline baseline = Baseline.in(folder.resolve("kept"));
    baseline.check(new SimulatedRun(1).day(1).report());
    ResultFiles files = ResultFiles.in(folder).against(baseline);
    page.savedBy(files);
    tell(5);

    page.concluded(files.conclude(new SimulatedRun(2).day(2).slower(2).report(), Deliveries.NONE));

    browser.await("document.getElementById('line').textContent.startsWith('The run has ended')");
    List<String> parts = List.of("#verdict", "#change", "#comparison");
    List<String> live = parts.stream().map(browser::text).toList();
    assertThat(live.getFirst()).contains("WORSE");
    assertThat(live.getLast()).contains("p95", "worse");
    browser.open(folder.resolve("report.html"));
    assertThat(parts).map(browser::text).isEqualTo(live);
  }

  @Test
  void drawsTheEarlierRunWhenTheRunEnds(@TempDir Path folder) {
    Baseline baseline = Baseline.in(folder.resolve("kept"));
    baseline.check(
        RunReportData.toBuilder(REPORT)
            .verdict(Verdict.PASSED)
            .info(RunInfoData.toBuilder(REPORT.info()).runId("earlier").build())
            .build());
    ResultFiles files = ResultFiles.in(folder).against(baseline);
    page.savedBy(files);
    tell(5);

    page.concluded(files.conclude(REPORT, Deliveries.NONE));

    browser.await("document.getElementById('line').textContent.startsWith('The run has ended')");
    assertThat(browser.text("#chart-curve .u-legend")).contains("earlier run");
    assertThat(browser.complaints()).isEmpty();
  }

  private void tell(int second) {
    tell(ProgressData.toBuilder(progress(second)));
  }

  private void tell(ProgressDataBuilder progress) {
    page.progressed(progress.build());
    browser.await(
        "document.getElementById('elapsed')?.textContent === '%s of 01:00'"
            .formatted(Formats.clock(progress.build().elapsed().toSeconds())));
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
