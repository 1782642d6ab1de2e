package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.chart.BucketScale;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.interactions.Actions;

/** Tests the report's charts in a browser that opens the page from disk. */
@InBrowser
class ChartsInBrowserTest {
  private static final RunReport REPORT = MadeUpRun.of(60);
  private static final List<String> CHARTS =
      List.of("requests", "errors", "latency", "users", "heat", "curve", "throughput", "load");

  /** How many pixels of a canvas have a colour: not the axes, which are grey. */
  private static final String COLORED =
      """
      const canvas = document.querySelector('#chart-' + arguments[0] + ' canvas');
      const all = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data;
      let colored = 0;
      for (let i = 0; i < all.length; i += 4) {
        const rgb = all.slice(i, i + 3);
        if (all[i + 3] > 30 && Math.max(...rgb) - Math.min(...rgb) > 40) colored++;
      }
      return colored;
      """;

  private final Browser browser;

  ChartsInBrowserTest(Browser browser) {
    this.browser = browser;
  }

  @BeforeEach
  void open(@TempDir Path folder) throws Exception {
    Path page = folder.resolve("report.html");
    ReportPage.of(REPORT).writeTo(page);
    browser.open(page);
    browser.unfold("charts");
  }

  @Test
  void replacesStaticChartsWithInteractiveOnes() {
    for (String chart : CHARTS) {
      browser.await("document.querySelector('#chart-%s canvas')".formatted(chart));
      assertThat((long) browser.run(COLORED, chart))
          .as(chart)
          .isGreaterThan(chart.equals("heat") ? 5_000 : chart.equals("throughput") ? 200 : 400);
      assertThat(browser.isShown("#chart-" + chart + " svg.static")).as(chart).isFalse();
    }
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void explainsTheShadesOfTheHeatmapOnce() {
    browser.await("document.querySelector('#chart-heat canvas')");
    browser.type("to", 10); // draws the charts again
    assertThat(browser.run("return document.querySelectorAll('.shades').length")).isEqualTo(1L);
    assertThat(browser.text("#chart-heat .shades")).startsWith("requests per cell: 1");
  }

  @Test
  void showsValuesInALegendOnlyWhileTheReaderPointsAtAChart() {
    String visibility =
        "getComputedStyle(document.querySelector('#chart-latency .u-value')).visibility";
    assertThat(browser.run("return " + visibility)).isEqualTo("hidden");

    var over = browser.driver().findElement(By.cssSelector("#chart-requests .u-over"));
    new Actions(browser.driver()).moveToElement(over).perform();
    browser.await(visibility + " === 'visible'");

    new Actions(browser.driver()).moveToLocation(0, 0).perform();
    browser.await(visibility + " === 'hidden'");
  }

  @Test
  void makesNoExternalRequests() {
    browser.click("#theme");
    List<String> requests = browser.requests();
    assertThat(requests).isNotEmpty();
    assertThat(requests)
        .allMatch(
            request -> request.contains("\"url\":\"file:") || request.contains("\"url\":\"data:"));
  }

  @Test
  void zoomsAllChartsOnDrag() {
    drag(0.25, 0.5);
    assertThat(browser.text("#range")).isEqualTo("00:15 to 00:30");
    assertThat(browser.text("#covered")).startsWith("Zoomed:").contains("from 00:15 to 00:30");
    assertThat(browser.isShown("html.zoomed")).isTrue();
    browser.run(
        "document.dispatchEvent(new KeyboardEvent('keydown', {key: 'Escape', bubbles: true}))");
    assertThat(browser.text("#range")).isEqualTo("Whole run, 00:00 to 01:00");
  }

  private void drag(double from, double to) {
    var over = browser.driver().findElement(By.cssSelector("#chart-latency .u-over"));
    int width = over.getSize().getWidth();
    browser.run("arguments[0].scrollIntoView({block: 'center'})", over);
    new Actions(browser.driver())
        .moveToElement(over, (int) (width * (from - 0.5)), 0)
        .clickAndHold()
        .moveByOffset((int) (width * (to - from)), 0)
        .release()
        .perform();
  }

  @Test
  void showsOnePeriodForADrag(@TempDir Path folder) throws Exception {
    drag(7.75 / 60, 20.25 / 60);
    assertPeriod("00:08 to 00:20");

    ReportPage.of(MadeUpRun.of(300)).writeTo(folder.resolve("long.html")); // blocks of 5 s
    browser.open(folder.resolve("long.html"));
    drag(62.5 / 300, 117.5 / 300);
    assertPeriod("01:00 to 02:00");

    browser.type("from", 63);
    assertThat(browser.text("#range")).isEqualTo("01:03 to 02:00");
    assertThat(browser.text("#covered")).contains("01:00 to 02:00", "no finer figures");
  }

  @Test
  void keepsATypedRange() {
    for (int[] range : new int[][] {{7, 10}, {14, 17}, {2, 5}}) {
      browser.type("from", range[0]);
      browser.type("to", range[1]);
      assertPeriod(Formats.clock(range[0]) + " to " + Formats.clock(range[1]));
    }
  }

  @Test
  void readsTimesAsThePageWritesThem(@TempDir Path folder) throws Exception {
    ReportPage.of(MadeUpRun.of(7_200)).writeTo(folder.resolve("long.html"));
    browser.open(folder.resolve("long.html"));

    browser.type("from", "01:30");
    browser.type("to", "1:02:03");
    assertThat(browser.text("#range")).isEqualTo("01:30 to 1:02:03");
    assertThat(browser.typedRange()).isEqualTo("01:30 to 1:02:03");

    for (String unreadable : List.of("1:75", "soon", "-5", "1:")) {
      browser.type("from", unreadable);
      assertThat(browser.isShown("#from:invalid")).as(unreadable).isTrue();
      assertThat(browser.text("#range")).isEqualTo("01:30 to 1:02:03");
    }
  }

  @Test
  void endsATypedRangeWithTheRun() {
    browser.type("from", 55);
    browser.type("to", 65);
    assertPeriod("00:55 to 01:00");

    browser.type("from", 70);
    assertThat(browser.text("#range")).isEqualTo("00:55 to 01:00");
    assertThat(browser.isShown("#to:invalid")).isTrue();
    assertThat(browser.run("return getComputedStyle(window.zoom, '::after').content"))
        .isEqualTo("\"Enter times as mm:ss, with the end after the start and within the run.\"");
  }

  private void assertPeriod(String label) {
    assertThat(browser.text("#range")).isEqualTo(label);
    assertThat(browser.text("#covered")).contains("from " + label).doesNotContain("finer");
    assertThat(browser.typedRange()).isEqualTo(label);
  }

  @Test
  void staysSortedWhenZoomedAndReset() {
    String p95 = "[...document.querySelectorAll('#steps-table tbody td:nth-child(9)')]";
    browser.click("#steps-table th:nth-child(9) button");

    browser.type("to", 20);
    assertThat(numbers(p95).reversed()).isSorted();

    browser.click("#whole");
    assertThat(numbers(p95).reversed()).isSorted();
  }

  @Test
  void recomputesFiguresOnZoom() {
    String exact = browser.text("#steps-table tbody tr:nth-child(2) td:nth-child(9)");
    browser.type("from", 10);
    browser.type("to", 33);
    assertThat(browser.text("#covered")).startsWith("Zoomed:").contains("from 00:10 to 00:33");
    Stats browse = REPORT.measured().scenario("browse");
    assertRow("#steps-table tbody tr:nth-child(2)", timesFrom10To33(browse));
    assertRow("#groups-table tbody tr:nth-child(1)", timesFrom10To33(browse.iterations()));
    assertThat(browser.text("#groups-table tbody tr:nth-child(1) td:nth-child(3)"))
        .isEqualTo(Formats.count(23 * 60 + 23)); // one failed in each second

    browser.click("#whole");
    assertThat(browser.text("#steps-table tbody tr:nth-child(2) td:nth-child(9)")).isEqualTo(exact);
  }

  @Test
  void addsUpTheRequestsOfAllScenariosOnZoom() {
    browser.type("from", 10);
    browser.type("to", 20);

    // two scenarios of three steps, each 60 times a second
    assertThat(browser.text("#steps-table tbody tr:nth-child(1)"))
        .startsWith("all requests3,600360");
  }

  private static Distribution timesFrom10To33(Stats node) {
    return node.points().subList(10, 33).stream()
        .map(Stats.Point::timesMicros)
        .reduce(Distribution.EMPTY, Distribution::plus);
  }

  private void assertRow(String row, Distribution expected) {
    double[] percents = {50, 90, 95, 99, 99.9, 100};
    for (int i = 0; i < percents.length; i++) {
      int index = BucketScale.FINE.index(expected.percentile(percents[i]).orElseThrow());
      long lower = BucketScale.FINE.lower(index);
      long middle = lower + (BucketScale.FINE.upper(index) - lower) / 2;
      assertThat(browser.text("%s td:nth-child(%s)".formatted(row, 7 + i)))
          .as("p" + percents[i])
          .isEqualTo(Formats.millis(middle));
    }
  }

  @Test
  void pansWithKeyboard() {
    browser.type("from", 20);
    browser.type("to", 40);
    browser.run(
        "const chart = document.getElementById('chart-load'); chart.focus();"
            + "chart.dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowRight'}))");
    assertThat(browser.text("#range")).isEqualTo("00:25 to 00:45");
  }

  @Test
  void drawsCurveOfSelectedSeries() {
    String picture = "return document.querySelector('#chart-curve canvas').toDataURL()";
    Object ofAll = browser.run(picture);
    browser.run(
        "const of = document.getElementById('filter'); of.value = '3';"
            + "of.dispatchEvent(new Event('change'))");
    assertThat(browser.text("#chart-curve .only")).isEqualTo("browse › browse 1");
    assertThat(browser.run(picture)).isNotEqualTo(ofAll);
  }

  @Test
  void sortsByNumbersAndTexts() {
    String p50 = "[...document.querySelectorAll('#steps-table tbody td:nth-child(7)')]";
    browser.click("#steps-table th:nth-child(7) button");
    assertThat(
            browser.run("return document.querySelector('#steps-table th:nth-child(7)').ariaSort"))
        .isEqualTo("descending");
    assertThat(numbers(p50)).hasSizeGreaterThan(5).isSortedAccordingTo((a, b) -> b.compareTo(a));
    browser.click("#steps-table th:nth-child(7) button");
    assertThat(numbers(p50)).isSorted();
    browser.click("#steps-table th:nth-child(2) button");
    assertThat(browser.text("#steps-table tbody tr:last-child td:nth-child(2)"))
        .isEqualTo("checkout 2");
  }

  @SuppressWarnings("unchecked")
  private List<Double> numbers(String cells) {
    return ((List<Object>) browser.run("return " + cells + ".map((one) => Number(one.dataset.v))"))
        .stream().map(number -> ((Number) number).doubleValue()).toList();
  }

  @Test
  void followsSystemThemeAndToggle() {
    String paper = "return getComputedStyle(document.body).backgroundColor";
    assertThat(browser.run(paper)).isEqualTo("rgb(255, 255, 255)");
    browser.click("#theme");
    assertThat(browser.run(paper)).isEqualTo("rgb(20, 23, 28)");
    assertThat((long) browser.run(COLORED, "load")).isGreaterThan(400);
    browser.click("#theme");
    assertThat(browser.run(paper)).isEqualTo("rgb(255, 255, 255)");
    browser.run("delete document.documentElement.dataset.theme");
    emulate("", "dark");
    try {
      assertThat(browser.run(paper)).isEqualTo("rgb(20, 23, 28)");
    } finally {
      emulate("", "light");
    }
  }

  @Test
  void printsTheStaticChartsAndNoButtons() {
    emulate("print", "light");
    try {
      assertThat(browser.isShown("#theme")).isFalse();
      assertThat(browser.isShown("#chart-load svg.static")).isTrue();
      assertThat(browser.isShown("#chart-load canvas")).isFalse();
      byte[] pdf =
          Base64.getDecoder().decode((String) browser.ask("Page.printToPDF", Map.of()).get("data"));
      assertThat(new String(pdf, 0, 4, java.nio.charset.StandardCharsets.US_ASCII))
          .isEqualTo("%PDF");
    } finally {
      emulate("", "light");
    }
  }

  private void emulate(String media, String scheme) {
    browser.ask(
        "Emulation.setEmulatedMedia",
        Map.of(
            "media",
            media,
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
  }

  @Test
  void fitsScreenWidth() {
    for (int width : new int[] {400, 800, 1_400}) {
      browser.atSize(
          width,
          900,
          () ->
              browser.await(
                  "document.documentElement.scrollWidth <= innerWidth"
                      + " && [...document.querySelectorAll('.uplot canvas')]"
                      + ".every((one) => one.clientWidth <= innerWidth)"));
    }
  }
}
