package io.orcastrike.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.cli.Examples;
import io.orcastrike.report.TextSummary;
import io.orcastrike.report.internal.text.TerminalCapabilities;
import io.orcastrike.result.CustomValues;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Delivery;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.CustomValuesData;
import io.orcastrike.result.internal.DroneResultData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.RunReportDataBuilder;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.testkit.SampleReports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class SummaryTest {
  private static final TerminalCapabilities UNICODE = new TerminalCapabilities(false, false, true);

  @Test
  void ordersSectionsByImportance() {
    assertThat(text(UNICODE))
        .containsSubsequence(
            "FAILED  shop",
            "Load     2,000 arrivals a second for 4 minutes",
            "Result   4,000 requests, 1,000 failed (25%)",
            "limit  failed",
            "✗  p99.9 of all requests",
            "212 ms  200 ms  00:41 (2,000/s) to the end",
            "Next     ",
            "Files    out/result.json",
            "Repeat   orca run shop.jar --seed 42",
            "Note     the clock of d1 was stepped",
            "a file could not be written",
            "all thresholds",
            "requests, with the times of those that succeeded",
            "browse",
            "errors",
            "201  00:03-01:10  pay / card",
            "checks",
            "custom metrics",
            "orders  1,234",
            "validity",
            "data is missing",
            "1 drone sent the requests, using up to 61% CPU",
            "iterations: started 144,000, interrupted 412, dropped by the in-flight limit 300",
            "incomplete data",
            "why",
            "because");
  }

  @Test
  void listsSlowestDronesOnlyIfRunDidNotPass() {
    RunReport big = SampleReports.big();
    DistributionBuilder slow = new DistributionBuilder();
    slow.record(250_000);
    List<DroneResult> drones = new ArrayList<>(big.drones());
    drones.set(
        77,
        DroneResultData.toBuilder(drones.get(77))
            .name("far")
            .requests(2)
            .failedRequests(1)
            .requestTimesMicros(slow.build())
            .build());
    RunReportDataBuilder report = RunReportData.toBuilder(big).drones(drones).losses(List.of());

    assertThat(TextSummary.of(report.verdict(Verdict.FAILED).build()).text())
        .containsPattern("requests +errors +p95 ms .*\\R +far +2 +50% +250 ")
        .contains("190 more in result.json");
    assertThat(TextSummary.of(report.verdict(Verdict.PASSED).build()).text())
        .doesNotContain("lag p99");
  }

  @Test
  void putsTheVerdictLastOnlyOnATerminal() {
    TerminalCapabilities terminal = new TerminalCapabilities(true, false, true);
    String verdict = Console.styled(TextSummary.of(Examples.report()), terminal).brief();

    assertThat(verdict).startsWith("FAILED  shop");
    assertThat(text(terminal))
        .containsOnlyOnce("FAILED  shop")
        .containsSubsequence("validity", "thresholds", verdict);
    assertThat(text(UNICODE)).containsOnlyOnce("FAILED  shop").startsWith("FAILED  shop");
  }

  @Test
  void showsTheTimesOfScenariosAndRequests() {
    assertThat(text(UNICODE).lines().map(line -> line.replaceAll(" +", " ")))
        .contains(
            " browse 2,000 27.8 0% 16.2 54.9 59.8 61.0",
            " search 1,000 13.9 0% 30.5 58.0 60.4 61.0");
  }

  @Test
  void showsFractionsAndSharesOfCustomMetrics() {
    RunReport report =
        RunReportData.toBuilder(Examples.report())
            .distributions(
                Map.of("price", values(false, 0.125), "cached", values(true, 1, 0, 0, 0)))
            .build();

    assertThat(text(report, UNICODE)).contains("cached  25% of 4", "price   p50 0.125  p95 0.125");
  }

  @Test
  void omitsStepPhases() {
    assertThat(text(UNICODE)).doesNotContain("first byte  ", "parts of steps");
  }

  @Test
  void foldsPassedThresholdsIntoOneLineIfOneFailed() {
    RunReport report =
        RunReportData.toBuilder(Examples.report())
            .thresholds(
                List.of(
                    threshold("p99 < 250 ms", Origin.PLAN, State.PASSED),
                    threshold("errorRate(scenario pay) < 5%", Origin.DEFAULT, State.PASSED),
                    threshold("errorRate(scenario browse) <= 5%", Origin.DEFAULT, State.FAILED),
                    threshold("slowdown < 2", Origin.DEFAULT, State.PASSED)))
            .build();
    assertThat(text(report, UNICODE))
        .containsSubsequence(
            "✗  failed requests of scenario \"browse\"",
            "1 more limit passed",
            "all thresholds",
            "✓  p99 of all requests")
        .containsOnlyOnce("p99 of all requests")
        .doesNotContain("scenario \"pay\"", "slowdown");
  }

  @Test
  void sanitizesEscapeSequences() {
    assertThat(text(UNICODE))
        .doesNotContain("\u001b")
        .contains("http 503 from GET /items ?[31mred");
  }

  @Test
  void fallsBackToAscii() {
    assertThat(text(TerminalCapabilities.PLAIN)).isASCII();
  }

  @Test
  void printsOnlyTheAnswerAndFilesWhenQuiet() {
    assertThat(
            TextSummary.of(Examples.report())
                .files(List.of(Path.of("out/result.json")))
                .brief()
                .lines())
        .startsWith("FAILED  shop: p99.9 of all requests was too high")
        .anyMatch(line -> line.endsWith("212 ms  200 ms  00:41 (2,000/s) to the end"))
        .doesNotContain("all thresholds", "errors", "validity")
        .endsWith("  Files    out/result.json");
  }

  @Test
  void reportsDeliveryOnce() {
    Delivery delivery = new Delivery("es", false, "9 of 10 arrived");
    Deliveries optional = new Deliveries(List.of(delivery), List.of(), List.of());
    assertThat(TextSummary.of(Examples.report(), optional).text())
        .containsOnlyOnce("9 of 10 arrived");
    Deliveries required =
        new Deliveries(List.of(delivery), List.of(delivery.description()), List.of());
    assertThat(TextSummary.of(Examples.report(), required).text())
        .startsWith(
            "NOT COMPLETED  shop: the verdict is FAILED, but the results were not delivered")
        .containsOnlyOnce("9 of 10 arrived")
        .contains("es  is missing data: see the verdict");
  }

  @Test
  void staysShortForLargeRun() {
    assertThat(text(SampleReports.big(), UNICODE).lines()).hasSizeLessThan(130);
  }

  private static CustomValues values(boolean isShare, double... values) {
    DistributionBuilder scaled = new DistributionBuilder();
    Arrays.stream(values).forEach(value -> scaled.record(CustomValuesData.scale(value)));
    return new CustomValuesData(isShare, scaled.build());
  }

  private static ThresholdResult threshold(String rule, Origin origin, State state) {
    return ThresholdResultData.builder(Threshold.parse(rule), origin, state)
        .observed(OptionalDouble.of(0.01))
        .build();
  }

  private static String text(TerminalCapabilities capabilities) {
    return text(Examples.report(), capabilities);
  }

  private static String text(RunReport report, TerminalCapabilities capabilities) {
    return Console.styled(TextSummary.of(report), capabilities)
        .warnings(List.of("a file could not be written"))
        .files(List.of(Path.of("out/result.json")))
        .text();
  }
}
