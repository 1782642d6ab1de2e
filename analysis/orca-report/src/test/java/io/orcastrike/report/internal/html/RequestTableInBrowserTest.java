package io.orcastrike.report.internal.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.ThresholdResultData;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which requests the report's table shows and marks, and how it fits a phone. */
@InBrowser
class RequestTableInBrowserTest {
  @TempDir Path folder;

  private final Browser browser;

  RequestTableInBrowserTest(Browser browser) {
    this.browser = browser;
  }

  @Test
  void marksANameOnlyInTheScenarioWhereItFailed() throws Exception {
    Fault failed =
        new Fault.StepFailed(
            new Fault.Place("buy", "home", true), 50, 150, Optional.empty(), Optional.empty());
    for (String rule : List.of("errorRate < 5%", "errorRate(step home) < 5%")) {
      open(
          rule,
          List.of(failed),
          scenario("browse", request("home", 10, 0)),
          scenario("buy", request("home", 10, 50)));

      assertThat(marked()).as(rule).isEqualTo(List.of("buy home"));
    }
  }

  @Test
  void marksANameOnlyInTheScenariosWhereItWasTooSlow() throws Exception {
    Stats[] scenarios = {
      scenario("browse", request("home", 10, 0)),
      scenario("buy", request("home", 900, 0)),
      scenario("sell", request("home", 700, 0))
    };

    open("p95(step home) < 500 ms", List.of(), scenarios);
    assertThat(marked()).isEqualTo(List.of("buy home", "sell home"));

    open("p95(scenario sell, step home) < 500 ms", List.of(), scenarios);
    assertThat(marked()).isEqualTo(List.of("sell home"));
  }

  @Test
  void cutsHealthyRequestsFromALongTable() throws Exception {
    List<Stats> requests = new ArrayList<>();
    IntStream.range(0, 700).forEach(i -> requests.add(request("page " + i, 100, 0)));
    requests.add(request("pay", 10, 1));
    requests.add(request("ping", 20, 0));

    open("p95(step ping) < 5 ms", List.of(), StatsData.scenario("shop", requests));

    assertThat(marked()).isEqualTo(List.of("shop ping"));
    assertThat(browser.text("#steps-table")).contains("pay");
    assertThat(browser.text("#steps")).contains("202 more in result.json");
  }

  @Test
  void keepsTheNamesAndTheHeaderInViewOnAPhone() throws Exception {
    Stats[] requests =
        IntStream.range(0, 60)
            .mapToObj(i -> request("GET /api/catalogue/products/{id}/reviews/" + i, 100, 0))
            .toArray(Stats[]::new);
    open("p95 < 5 ms", List.of(), scenario("returning customer", requests));
    String hidden =
        """
        const table = document.getElementById('steps-table');
        const row = table.rows[50];
        table.parentElement.scrollIntoView();
        row.cells[8].scrollIntoView({ block: 'nearest', inline: 'end' });
        return [row.cells[0], row.cells[1], row.cells[8], table.rows[0].cells[8]].filter((cell) => {
          const { x, y, width, height } = cell.getBoundingClientRect();
          return [x + 3, x + width - 3].some((at) => !cell.contains(document.elementFromPoint(at, y + height / 2)));
        }).map((cell) => cell.textContent);
        """;

    browser.atSize(360, 700, () -> assertThat(browser.run(hidden)).isEqualTo(List.of()));
  }

  private Object marked() {
    return browser.run(
        "return [...document.querySelectorAll('#steps tr.bad')]"
            + ".map(({ cells }) => cells[0].textContent + ' ' + cells[1].textContent)");
  }

  private void open(String rule, List<Fault> faults, Stats... scenarios) throws Exception {
    ThresholdResult limit =
        ThresholdResultData.builder(Threshold.parse(rule), Origin.PLAN, State.FAILED)
            .observed(900)
            .faults(faults)
            .build();
    RunReport report =
        RunReportData.toBuilder(MadeUpRun.of(5))
            .measured(StatsData.run(List.of(scenarios)))
            .thresholds(List.of(limit))
            .faults(List.of(new Fault.ThresholdNotPassed(limit)))
            .build();
    ReportPage.of(report).writeTo(folder.resolve(ReportPage.NAME));
    browser.open(folder.resolve(ReportPage.NAME));
  }

  private static Stats scenario(String name, Stats... requests) {
    return StatsData.scenario(name, List.of(requests));
  }

  private static Stats request(String name, long millis, long failed) {
    DistributionBuilder times = new DistributionBuilder();
    IntStream.range(0, 100).forEach(_ -> times.record(millis * 1_000));
    return StatsData.builder(Stats.Kind.REQUEST, name)
        .succeeded(100)
        .failed(failed)
        .timesMicros(times.build())
        .build();
  }
}
