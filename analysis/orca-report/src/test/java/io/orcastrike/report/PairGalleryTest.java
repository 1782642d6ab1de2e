package io.orcastrike.report;

import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Launch;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers of the {@link Gallery} for pairs, in simulated time. */
@Timeout(120)
@Tag("slow")
class PairGalleryTest {
  private static final String OLD = "http://localhost:8080";
  private static final String NEW = "http://localhost:8081";

  /** In place of a time, this makes a request fail, as one that the build does not know. */
  private static final int MISSING = -1;

  private static final Map<List<Integer>, RunReport> SIMULATED = new HashMap<>();

  @TempDir Path folder;

  private OldBuild oldBuild = OldBuild.at(Map.of("url", OLD));
  private Launch launch = launch(Launch.Tool.COMMAND_LINE, "orca run Shop.java", " --against ");

  @ParameterizedTest
  @CsvSource({
    "unchanged, 40, 100, 40, 100, 0",
    "worse, 40, 100, 40, 124, 99",
    "all-slower, 40, 100, 52, 300, 99",
    "better, 40, 100, 40, 80, 0",
    "old-failed, 40, 600, 40, 100, 0",
    "new-failed, 40, 100, 40, 600, 99",
    "new-request, 40, -1, 40, 100, 0",
    "old-is-down, -1, -1, 40, 100, 98"
  })
  void compares(String name, int oldCatalog, int oldPay, int catalog, int pay, int exitCode)
      throws Exception {
    assertAnswer(name, exitCode, run(OLD, oldCatalog, oldPay), run(NEW, catalog, pay));
  }

  @Test
  void refusesRunsThatCalledTheSameAddress() throws Exception {
    assertAnswer("same-address", 98, run(NEW, 40, 100), run(NEW, 40, 124));
  }

  @Test
  void acceptsAWorseBuildButNoFailedOne() throws Exception {
    oldBuild = oldBuild.accepting();

    assertAnswer("accepted", 0, run(OLD, 40, 100), run(NEW, 40, 124));
    assertAnswer("new-failed", 99, run(OLD, 40, 100), run(NEW, 40, 600));
  }

  @Test
  void namesAcceptingInTermsOfMaven() throws Exception {
    launch = launch(Launch.Tool.MAVEN, "mvn orca:run", " -Dorca.against.");

    assertAnswer("worse-under-maven", 99, run(OLD, 40, 100), run(NEW, 40, 124));
  }

  private static Launch launch(Launch.Tool tool, String run, String against) {
    return new Launch(tool, run + against + "url=" + OLD, run, "orca find Shop.java", "", "");
  }

  private void assertAnswer(String name, int exitCode, RunReport old, RunReport current)
      throws IOException {
    Conclusion result = oldBuild.compare(old, current, Deliveries.NONE);
    Gallery.assertIs("pair-" + name, TextSummary.of(result));
    assertThat(result.exitCode()).isEqualTo(exitCode);

    Path saved = Files.writeString(folder.resolve(ResultJson.NAME), ResultJson.text(result));
    assertThat(TextSummary.of(ResultJson.readConclusion(saved)).text())
        .isEqualTo(TextSummary.of(result).text());
  }

  private RunReport run(String url, int catalog, int pay) throws Exception {
    List<Integer> settings = List.of(catalog, pay);
    if (!SIMULATED.containsKey(settings)) {
      SIMULATED.put(settings, simulate(catalog, pay));
    }
    RunReport report = SIMULATED.get(settings);
    return RunReportData.toBuilder(report)
        .info(
            RunInfoData.toBuilder(report.info())
                .startedAt(Instant.parse("2027-01-04T10:15:00Z"))
                .targets(List.of(url))
                .parameters(Map.of("url", url))
                .launch(launch)
                .build())
        .build();
  }

  private static RunReport simulate(int catalog, int pay) throws Exception {
    SimulatedRun run = new SimulatedRun();
    Plan plan =
        Plan.named("shop")
            .load("buyers", LoadProfile.arrivalRate(perSecond(10)).hold(ofSeconds(30)))
            .scenario(
                "buy",
                it -> {
                  it.step("catalog", () -> answer(run, catalog, it.number()));
                  it.step("pay", () -> answer(run, pay, it.number()));
                })
            .threshold(p95().eachRequest().below(ofMillis(500)))
            .build();
    RunReport report = run.run(plan, 1);
    return RunReportData.toBuilder(report).elapsed(ofMillis(run.millis())).build();
  }

  private static void answer(SimulatedRun run, int millis, long number)
      throws IOException, InterruptedException {
    run.sleep(Math.max(1, millis) + number % 7);
    if (millis == MISSING) {
      throw new IOException("status 404");
    }
  }
}
