package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.report.LivePage;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Profile.Frame;
import io.orcastrike.result.Profile.Stack;
import io.orcastrike.result.RunReport;
import io.orcastrike.testkit.SampleReports;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

@InBrowser
class FlameGraphInBrowserTest {
  private static final String SLOW = "[data-seconds=slow] ";
  private static final String ROOT = SLOW + "g[name='all request threads']";
  private static final String BILLING = SLOW + "g[name='Billing.reserve (line 88)']";

  @TempDir Path folder;

  private final Browser browser;

  FlameGraphInBrowserTest(Browser browser) {
    this.browser = browser;
  }

  private void open(RunReport report) throws Exception {
    Path page = folder.resolve("report.html");
    ReportPage.of(report).writeTo(page);
    browser.open(page);
    browser.await("document.querySelector('.d3-flame-graph-label')?.textContent");
  }

  @Test
  void zoomsByClicking() throws Exception {
    open(ProfiledRun.of());
    assertThat(browser.text(SLOW + "figcaption")).contains("35.0 threads on average");
    assertThat(browser.text("[data-seconds=fast] figcaption")).contains("2.00 threads on average");
    assertThat(browser.text(BILLING + " title"))
        .isEqualTo("com.acme.order.Billing.reserve (line 88)\n9.50 threads, 27%");
    assertThat(share(BILLING)).isCloseTo(9.5 / 35, within(0.001));

    click(BILLING);
    assertThat(share(BILLING)).isCloseTo(1, within(0.001));
    click(ROOT);
    assertThat(share(BILLING)).isCloseTo(9.5 / 35, within(0.001));
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void marksAndAddsUpWhatIsSearchedFor() throws Exception {
    open(ProfiledRun.of());
    Object plain = fill(BILLING);
    Object root = fill(ROOT);
    assertThat(plain).isNotEqualTo(root);

    find(".profile input").sendKeys("acme.order.billing.reserve (");

    assertThat(fill(BILLING)).isNotIn(plain, root);
    assertThat(fill(ROOT)).isEqualTo(root);
    assertThat(browser.text(SLOW + "figcaption")).endsWith("found in 9.50 threads, 27%");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void showsHostileNamesAsTextInOneGraphPerProfile() throws Exception {
    List<Stack> stacks =
        Hostile.NAMES.stream()
            .map(name -> new Stack(List.of(new Frame(name, name, 0, true)), name, 0, 1))
            .toList();
    open(
        ProfiledRun.of(
            List.of(
                ProfiledRun.profile(Hostile.NAMES.get(1), 0, stacks),
                ProfiledRun.profile("idle", 0, List.of()))));
    browser.run(
        "document.querySelectorAll('.frame').forEach((one) => ['mouseover', 'click']"
            + ".forEach((type) => one.dispatchEvent(new MouseEvent(type))))");
    find(".profile input").sendKeys("<script>");

    assertThat(browser.run("return document.querySelectorAll('.profile figure').length"))
        .isEqualTo(2L);
    assertThat(browser.run("return document.querySelectorAll('.frame').length"))
        .isEqualTo(1 + 2L * stacks.size());
    assertThat(
            (String)
                browser.run("return document.querySelector('.flames').textContent.toWellFormed()"))
        .contains(Hostile.NAMES.subList(0, 9));
    assertThat(browser.run("return window." + Hostile.SIGN)).isNull();
    assertThat(browser.run("return document.querySelectorAll('script, img').length")).isEqualTo(2L);
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void appearsWhenLivePageBecomesTheReport() throws Exception {
    RunReport report = ProfiledRun.of();
    try (LivePage page = LivePage.open(0)) {
      browser.openAddress(page.address());
      page.started(report.info());
      page.progressed(SampleReports.progress(report, 5));
      browser.await("document.querySelector('#chart-latency canvas')");
      page.concluded(report.outcome(Deliveries.NONE));
      page.close();
      browser.await("document.querySelectorAll('.flames svg').length === 2");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  private WebElement find(String selector) {
    return browser.driver().findElement(By.cssSelector(selector));
  }

  private void click(String frame) {
    browser.run("arguments[0].scrollIntoView({block: 'center'})", find(frame));
    find(frame).click();
  }

  private double share(String frame) {
    return Double.parseDouble(find(frame).getDomAttribute("width"))
        / Double.parseDouble(find(ROOT).getDomAttribute("width"));
  }

  private Object fill(String frame) {
    return browser.run("return getComputedStyle(arguments[0]).fill", find(frame + " rect"));
  }
}
