package io.orcastrike.report.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparisons;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.RunReport;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** Another run laid over the one of the page. */
@InBrowser
class OverlayInBrowserTest {
  private static final RunReport REPORT = MadeUpRun.of(60);
  private static final RunReport SLOWER = MadeUpRun.slower(60, 2);

  @TempDir Path folder;

  private final Browser browser;

  OverlayInBrowserTest(Browser browser) {
    this.browser = browser;
  }

  @BeforeEach
  void open() throws Exception {
    Path page = folder.resolve("report.html");
    ReportPage.of(REPORT).writeTo(page);
    browser.open(page);
  }

  @Test
  void overlaysHtmlReport() throws Exception {
    Path other = folder.resolve("other.html");
    ReportPage.of(SLOWER).writeTo(other);
    choose(other);
    assertBesideSlower();
    browser.click("#overlay-remove");
    assertThat(browser.isShown("#overlay")).isFalse();
    assertThat(browser.text("#chart-curve .u-legend")).doesNotContain("other run");
  }

  @Test
  void overlaysJsonResult() throws Exception {
    choose(Files.writeString(folder.resolve("result.json"), ResultJson.text(SLOWER)));
    assertBesideSlower();
  }

  private void assertBesideSlower() {
    browser.await("document.querySelector('#overlay-table')");
    assertThat(browser.text("#chart-curve .u-legend")).contains("other run response");
    long before = SLOWER.series().get(2).service().percentile(50);
    assertThat(browser.text("#overlay-table tbody tr:nth-child(2) td:nth-child(2)"))
        .isEqualTo("browse 0");
    Number told =
        (Number)
            browser.run(
                "return Number(document.querySelector("
                    + "'#overlay-table tbody tr:nth-child(2) td:nth-child(3)').dataset.v)");
    assertThat(told.doubleValue()).isBetween(before * 0.99, before * 1.01);
    assertThat(browser.text("#overlay-table tbody tr:nth-child(2) td:nth-child(5)"))
        .matches("-(49|50|51)");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void rejectsInvalidFile() throws Exception {
    choose(Files.writeString(folder.resolve("notes.html"), "<p>none</p>"));
    browser.await("document.querySelector('#overlay-trouble')");
    assertThat(browser.text("#overlay-trouble"))
        .isEqualTo("Cannot compare with notes.html: it is neither a report.html nor a result.json");
    choose(Files.writeString(folder.resolve("other.json"), "{\"schema\": \"other\"}"));
    browser.await(
        "document.querySelector('#overlay-trouble')?.textContent.includes('not a run result')");
  }

  @Test
  void showsEmbeddedBaselineOnLoad() throws Exception {
    Path page = folder.resolve("compared.html");
    Comparison comparison = Comparisons.faster(REPORT.series().get(0).key());
    ReportPage.of(REPORT).against(SLOWER, comparison).writeTo(page);
    browser.open(page);
    assertBesideSlower();
    assertThat(browser.text("#comparison"))
        .contains("better")
        .contains("browse is faster: p95 from 20.0 ms to 10.0 ms")
        .contains("-50")
        .contains("detectable changes: p95 20%")
        .contains("parameter rate");
  }

  private void choose(Path file) {
    browser.driver().findElement(By.id("other")).sendKeys(file.toString());
  }
}
