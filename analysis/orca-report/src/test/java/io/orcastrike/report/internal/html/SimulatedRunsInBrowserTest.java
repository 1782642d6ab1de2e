package io.orcastrike.report.internal.html;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.ResultFiles;
import io.orcastrike.report.TextSummary;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** The pages of runs that went through the real engine, in simulated time. */
@InBrowser
class SimulatedRunsInBrowserTest {
  private static final String LONG_NAME =
      "GET /api/<b>catalogue/products/{id}/reviews/{review}/helpful_votes_by_returning_customers";

  /** Returns the texts of the elements that are cut off or covered at their left or right edge. */
  private static final String HIDDEN =
      """
      return [...document.querySelectorAll(arguments[0])].filter((one) => {
        scrollBy(0, one.getBoundingClientRect().y - 300);
        const { x, y, width } = one.getBoundingClientRect();
        return [x + 2, x + width - 2].some((at) => !one.contains(document.elementFromPoint(at, y + 5)));
      }).map((one) => one.textContent);
      """;

  @TempDir Path folder;

  private final Browser browser;

  SimulatedRunsInBrowserTest(Browser browser) {
    this.browser = browser;
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 150}) // a series has points of 1 s, and of 5 s
  void drawsALateReportOverTheTimeThatItCovers(int seconds) throws Exception {
    SimulatedRun run = new SimulatedRun();
    run.throttle(ofSeconds(5), ofSeconds(13), ofSeconds(18));
    open(run.run(plan(10, seconds, it -> it.step("home", () -> run.sleep(5))).build(), 2));
    browser.run(
        """
        window.drawn = {};
        uPlot = new Proxy(uPlot, { construct(Plot, [options, data, box]) {
          drawn[box.parentElement.dataset.chart] = data;
          return new Plot(options, data, box);
        } });
        """);
    browser.click("#theme"); // draws the charts again

    String lines = "return drawn[arguments[0]][1].slice(0, -1)";
    assertThat(numbers(lines, "load"))
        .as("due")
        .allSatisfy(it -> assertThat(it).isBetween(9.0, 11.0));
    // The drones drop most of what was due while they were frozen, and then catch up on a second.
    assertThat(numbers(lines, "requests")).allSatisfy(it -> assertThat(it).isBetween(1.0, 20.0));
    browser.run("filter.selectedIndex = 1; filter.dispatchEvent(new Event('change'))");
    assertThat(numbers(lines, "requests")).allSatisfy(it -> assertThat(it).isBetween(1.0, 20.0));

    browser.type("from", 14);
    browser.type("to", 15);
    assertThat(browser.text("#covered"))
        .contains(seconds == 30 ? "00:12 to 00:18" : "00:10 to 00:20");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void namesAndMarksTwoUnequalBursts() throws Exception {
    RunReport report = withBursts();
    open(report);

    assertThat(TextSummary.of(report).brief()).contains("2 times").doesNotContain("all through");
    assertThat(browser.text("#verdict")).contains("2 times, at 00:03 and 00:44");
    assertThat(browser.text("main")).doesNotContain("all through");
    assertThat(
            browser.run(
                "return document.querySelector('#overview svg.static').querySelectorAll('g > title"
                    + " + :is(line, path)[stroke-dasharray]').length"))
        .isEqualTo(2L);
  }

  @Test
  void keepsFiguresErrorsAndTheFocusInViewOnAPhone() throws Exception {
    open(withBursts());
    assertThat(browser.text("#verdict")).contains("957 ms");

    browser.atSize(
        360,
        700,
        () -> {
          assertThat(browser.run(HIDDEN, "#verdict td")).isEqualTo(List.of());
          browser.unfold("errors");
          assertThat(browser.text("#errors td > div")).contains("connection pool");
          assertThat(browser.run(HIDDEN, "#errors td > div")).isEqualTo(List.of());

          browser.await(
              "getComputedStyle(document.querySelector('#steps .wide')).maskImage !== 'none'");

          browser.run("document.querySelector('#steps-table th:last-child button').focus()");
          while ((long) browser.run("return document.activeElement.parentElement.cellIndex") > 0) {
            assertThat(browser.run(HIDDEN, ":focus")).isEqualTo(List.of());
            new Actions(browser.driver())
                .keyDown(Keys.SHIFT)
                .sendKeys(Keys.TAB)
                .keyUp(Keys.SHIFT)
                .perform();
          }
        });
  }

  @Test
  void namesAndChartsTheOneOfSixtyRequestsThatGotSlower() throws Exception {
    concludeThreeRunsOfWhichTheLastIsWorse();
    browser.open(folder.resolve("history.html"));

    assertThat(browser.text("header")).contains("WORSE", "<b>catalogue", "rose from");
    assertThat(browser.text("section h2")).isEqualTo("browse / " + LONG_NAME);
    // the heights of the p95 in the three runs, from the top
    List<Double> heights =
        numbers(
            "return [...document.querySelector('section svg"
                + " .l-purple').getAttribute('d').matchAll(/[\\d.]+[ ,]([\\d.]+)/g)].map((point) =>"
                + " Number(point[1]))");
    assertThat(heights).hasSize(3);
    assertThat(heights.get(1)).isEqualTo(heights.get(0)).isGreaterThan(heights.get(2));
    browser.atSize(
        360,
        700,
        () -> assertThat(browser.run(HIDDEN, "#runs td:nth-child(-n + 3)")).isEqualTo(List.of()));
    assertThat(browser.text("#runs td:nth-child(2)")).isEqualTo("WORSE");
  }

  @Test
  void breaksALongNameButNeitherAResultNorAFigure() throws Exception {
    concludeThreeRunsOfWhichTheLastIsWorse();
    browser.open(folder.resolve("report.html"));
    String lines =
        """
        const word = document.createRange();
        word.selectNodeContents(document.querySelector('#verdict-changes td:last-child'));
        return word + ' in ' + word.getClientRects().length;
        """;

    for (int width : new int[] {360, 1_000, 1_400}) {
      browser.atSize(
          width,
          700,
          () -> {
            assertThat(browser.run(lines)).isEqualTo("worse in 1");
            assertThat(browser.run(HIDDEN, "#verdict td")).isEqualTo(List.of());
          });
    }
  }

  private static RunReport withBursts() throws Exception {
    SimulatedRun run = new SimulatedRun();
    Scenario browse =
        it ->
            it.step(
                LONG_NAME,
                () -> {
                  long second = run.millis() / 1_000;
                  if (second == 3 || second >= 44) {
                    throw new IOException("the connection pool of the catalogue is exhausted");
                  }
                  run.sleep(957);
                });
    return run.run(plan(20, 50, browse).threshold(Metric.errorRate().below(0.01)).build(), 1);
  }

  private void concludeThreeRunsOfWhichTheLastIsWorse() throws Exception {
    RunReport usual = withSixtyNames(20);
    List<RunReport> runs = List.of(usual, usual, withSixtyNames(60));
    for (int day = 0; day < runs.size(); day++) {
      RunReport run = runs.get(day);
      Instant start = Instant.parse("2026-01-01T00:00:00Z").plusSeconds(86_400L * day);
      ResultFiles.in(folder)
          .against(Baseline.in(folder.resolve("kept")))
          .conclude(
              RunReportData.toBuilder(run)
                  .info(
                      RunInfoData.toBuilder(run.info())
                          .runId("20260101-000000-7f3" + day)
                          .startedAt(start)
                          .build())
                  .build(),
              Deliveries.NONE);
    }
  }

  private static RunReport withSixtyNames(long millisOfOne) throws Exception {
    SimulatedRun run = new SimulatedRun();
    Scenario browse =
        it -> {
          for (int i = 0; i < 60; i++) {
            long millis = i == 45 ? millisOfOne : 20;
            it.step(i == 45 ? LONG_NAME : "page " + i, () -> run.sleep(millis));
          }
        };
    return run.run(plan(10, 20, browse).build(), 1);
  }

  private static Plan.Builder plan(int rate, int seconds, Scenario browse) {
    return Plan.named("shop")
        .load("visitors", arrivalRate(perSecond(rate)).hold(ofSeconds(seconds)))
        .scenario("browse", browse);
  }

  private void open(RunReport report) throws IOException {
    ReportPage.of(report).writeTo(folder.resolve(ReportPage.NAME));
    browser.open(folder.resolve(ReportPage.NAME));
    if (browser.isShown("nav a[href='#charts']")) {
      browser.unfold("charts");
    }
  }

  private List<Double> numbers(String script, Object... arguments) {
    return ((List<?>) browser.run(script, arguments))
        .stream().map(number -> ((Number) number).doubleValue()).toList();
  }
}
