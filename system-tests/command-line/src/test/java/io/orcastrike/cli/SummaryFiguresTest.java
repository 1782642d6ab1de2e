package io.orcastrike.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.internal.Durations;
import io.orcastrike.fixtures.StubScript;
import io.orcastrike.fixtures.StubServer;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the summary of real runs whose figures are known in advance. */
@Tag("slow")
class SummaryFiguresTest {
  @TempDir Path folder;
  private TestConsole console;

  @BeforeEach
  void createConsole() {
    console = new TestConsole().in(folder);
  }

  @Test
  void namesThePoolIfOnlyTheWaitForConnectionsBreaksALimit() throws Exception {
    assertThat(poolWaits(1_000, Verdict.INCONCLUSIVE)).hasSize(1);
    assertThat(console.out()).containsSubsequence("Cause", "Next", "sharedConnections");
  }

  @Test
  void doesNotBlameThePoolForASlowTarget() throws Exception {
    assertThat(poolWaits(50, Verdict.FAILED)).isEmpty();
    assertThat(console.out()).doesNotContain("sharedConnections");
  }

  @Test
  void computesErrorSharePerCallWhenRetried() throws Exception {
    run(
        "iterations(20).users(2)",
        """
        for (int attempt = 1; attempt <= 4; attempt++) {
          boolean fails = attempt < 4;
          try {
            it.step("pay", () -> { if (fails) throw new java.io.IOException("busy"); });
          } catch (java.io.IOException retry) {
          }
        }
        """,
        "",
        // Users who do nothing but make these attempts also spend most of their time in failures.
        """
        .threshold(Metric.errorRate().step("pay").below(0.8))
        .threshold(Metric.failedTime("buyers").atMost(1))
        """);

    // 60 errors in 20 iterations, which made 80 calls.
    assertThat(console.out())
        .contains("\nPASSED")
        .containsPattern("(?m)^ +pay +80 +\\S+ +75% ")
        .containsPattern("(?m)^ +60 .* buy / pay");
    assertThat(page().select("#errors-table tbody td").eachText()).startsWith("60");
    assertThat(page().select("#steps-table tr:contains(pay) td").eachText())
        .containsSubsequence("80", "75");
  }

  @Test
  void ratesExcludeTheWarmUp() throws Exception {
    // Steps count by the clock, so none is due shortly before the warm-up or the load ends.
    run(
        """
        arrivalRate(perSecond(50)).hold(ofSeconds(1)).rampTo(perSecond(0), ZERO).hold(ofSeconds(1))
            .rampTo(perSecond(20), ZERO).hold(ofSeconds(1)).rampTo(perSecond(0), ZERO).hold(ofSeconds(1))
            .warmUp(ofSeconds(2))
        """,
        "it.step(\"pay\", () -> {});");

    RunReport report = ResultJson.read(folder.resolve("out/result.json")).report();
    assertThat(Durations.seconds(report.rates().loadTime())).isCloseTo(2, within(0.005));
    assertThat(
            List.of(
                report.rates().plannedPerSecond(),
                report.rates().startedPerSecond(),
                report.measured().iterations().throughput()))
        .allSatisfy(rate -> assertThat(rate).hasValueCloseTo(10.0, within(0.05)));
    assertThat(console.out())
        .containsPattern("(?m)^ *buy +\\w* +20 +10\\.0 ")
        .containsPattern("(?m)^ *pay +\\w* +20 +10\\.0 ");
    assertThat(page().select("#steps tbody tr"))
        .isNotEmpty()
        .allSatisfy(
            row -> assertThat(row.select("td").eachText()).containsSequence(List.of("20", "10.0")));
  }

  /** Twelve users share one connection to a service that takes 100 ms. */
  private List<Fault.PoolWait> poolWaits(int limitMillis, Verdict expected) throws IOException {
    try (StubServer server = StubServer.start(StubScript.after(Duration.ofMillis(100)))) {
      run(
          "iterations(36).users(12)",
          "http.user(it).get(\"/\");",
          """
          private Http http;

          public void prepare(DroneContext drone) {
            http = Http.to("%s").sharedConnections(1).open(drone);
          }
          """
              .formatted(server.address()),
          ".threshold(Metric.p95().below(java.time.Duration.ofMillis(%s)))".formatted(limitMillis),
          expected);
    }
    return ResultJson.read(folder.resolve("out/result.json")).report().faults(Fault.PoolWait.class);
  }

  private void run(String load, String body) throws IOException {
    run(load, body, "");
  }

  private void run(String load, String body, String members) throws IOException {
    run(load, body, members, "");
  }

  private void run(String load, String body, String members, String thresholds) throws IOException {
    run(load, body, members, thresholds, Verdict.PASSED);
  }

  private void run(String load, String body, String members, String thresholds, Verdict expected)
      throws IOException {
    Files.writeString(
        folder.resolve("Figures.java"),
        """
        import static io.orcastrike.api.LoadProfile.*;
        import static io.orcastrike.api.Rate.perSecond;
        import static java.time.Duration.*;
        import io.orcastrike.api.*;
        import io.orcastrike.http.Http;

        public final class Figures implements LoadTest {
          public Plan plan(Parameters parameters) {
            return Plan.named("figures").load("buyers", %s).scenario("buy", it -> { %s })%s.build();
          }
          %s
        }
        """
            .formatted(load, body, thresholds, members));
    int exit = console.run("run", "Figures.java", "--max-lag", "1m", "--out", "out", "-v");
    assertThat(exit).as("%s%s", console.out(), console.err()).isEqualTo(expected.exitCode());
  }

  private Document page() throws IOException {
    return Jsoup.parse(folder.resolve("out/report.html"));
  }
}
