package io.orcastrike.report;

import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.report.compare.CompareSettings;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.compare.RunComparer;
import io.orcastrike.report.file.ResultJson;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Launch;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.CostResultData;
import io.orcastrike.result.internal.DroneResultData;
import io.orcastrike.result.internal.DroneResultDataBuilder;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers of the {@link Gallery} for comparisons and baselines, in simulated time. */
@Timeout(120)
@Tag("slow")
class ComparisonGalleryTest {
  /** Equal settings give equal runs, so each is simulated once. */
  private static final Map<List<Integer>, RunReport> SIMULATED = new HashMap<>();

  @TempDir Path folder;
  private Launch launch = launch(Launch.Tool.COMMAND_LINE, "orca run Shop.java", "");
  private int runs;

  @ParameterizedTest
  @CsvSource({
    "worse, 100, 300",
    "unchanged, 100, 100",
    "better, 100, 30",
    "may-be-slower, 100, 150",
    "now-passes, 3200, 120",
    "now-fails, 120, 3200",
    "now-fails-narrowly, 480, 510",
    "still-fails, 3200, 800"
  })
  void compares(String name, int before, int after) throws Exception {
    Gallery.assertIs("comparison-" + name, compared(paying(before), paying(after)));
  }

  @Test
  void isWorseByCost() throws Exception {
    Gallery.assertIs(
        "comparison-worse-by-cost",
        compared(costing(paying(100), 200, 9), costing(paying(100), 307, 20)));
  }

  @Test
  void isBetterWithOtherProbes() throws Exception {
    Gallery.assertIs(
        "comparison-other-probes", compared(costing(paying(3200), 200, 9), paying(120)));
  }

  @Test
  void isNotComparableWithLessLoad() throws Exception {
    Gallery.assertIs("comparison-not-comparable", compared(paying(100), run(5, 30, 100)));
  }

  @Test
  void addsTablesAndNotesIfVerbose() throws Exception {
    Gallery.assertVerboseIs("comparison-verbose", compared(paying(100), paying(70)));
  }

  @Test
  void storesFirstRun() throws Exception {
    assertAnswer("first-run", 0, baseline().check(paying(100)));
  }

  @ParameterizedTest
  @CsvSource({"unchanged, 100, 0", "worse, 300, 99", "now-fails, 3200, 99"})
  void judgesRunByStoredOnes(String name, int millis, int exitCode) throws Exception {
    assertAnswer(name, exitCode, filled(3).check(paying(millis)));
  }

  @Test
  void namesAcceptingInTermsOfTheTool() throws Exception {
    Baseline baseline = filled(1);
    launch = launch(Launch.Tool.MAVEN, "mvn orca:run", " -Dorca.baseline=kept");
    assertAnswer("worse-under-maven", 99, baseline.check(paying(300)));
    launch = Launch.by(Launch.Tool.JUNIT);
    assertAnswer("worse-under-junit", 99, baseline.check(paying(300)));
  }

  @Test
  void offersTheRemedyBeforeAccepting() throws Exception {
    Baseline baseline = baseline();
    baseline.check(costing(paying(100), 200, 9));

    assertAnswer("worse-by-cost", 99, baseline.check(costing(paying(100), 307, 20)));
  }

  @Test
  void acceptsWorseRun() throws Exception {
    Baseline baseline = filled(1).accepting();
    assertAnswer("accepted-read-only", 0, baseline.readOnly().check(paying(300)));
    assertAnswer("accepted", 0, baseline.check(paying(300)));
  }

  @Test
  void cannotCompareTimesOnAMuchBusierMachine() throws Exception {
    Baseline baseline = baseline();
    for (int i = 0; i < 3; i++) {
      baseline.check(late(paying(100), 200));
    }
    assertAnswer("busier", 98, baseline.check(onBusyMachine(paying(300))));
    assertAnswer("busier-unchanged", 0, baseline.check(onBusyMachine(paying(100))));
  }

  @Test
  void advisesAJvmProbeOnlyToARunWithoutOne() throws Exception {
    RunReport before = late(paying(100), 200);
    RunReport after = onBusyMachine(paying(300));
    UnaryOperator<RunReport> probed =
        run ->
            RunReportData.toBuilder(run).probes(List.of(new ProbeResult("JvmProbe", true))).build();

    assertThat(compared(before, after).brief()).startsWith("NOT COMPARABLE").contains("CPU time");
    assertThat(compared(probed.apply(before), probed.apply(after)).brief())
        .startsWith("NOT COMPARABLE")
        .contains("--scale 0.5")
        .doesNotContain("CPU time", "--jvm");
  }

  @Test
  void isWorseByCostOnAMuchBusierMachine() throws Exception {
    Gallery.assertIs(
        "comparison-busier-worse-by-cost",
        compared(
            costing(late(paying(100), 200), 200, 9), costing(onBusyMachine(paying(300)), 307, 9)));
  }

  @Test
  void cannotCompareABrokenThresholdOnAMuchBusierMachine() throws Exception {
    Gallery.assertIs(
        "comparison-busier-now-fails",
        compared(late(paying(480), 200), onBusyMachine(paying(510))));
  }

  @Test
  void cannotCompareOtherLoad() throws Exception {
    Baseline baseline = filled(1);
    assertAnswer("not-comparable", 98, baseline.readOnly().check(run(10, 20, 100)));
    assertAnswer("other-load", 0, baseline.check(run(10, 20, 100)));
  }

  @Test
  void failsFirstRunOnItsLimits() throws Exception {
    assertAnswer("failed", 99, baseline().check(paying(3200)));
  }

  private void assertAnswer(String name, int exitCode, Conclusion result) throws IOException {
    assertThat(result.exitCode()).isEqualTo(exitCode);
    Gallery.assertIs("baseline-" + name, TextSummary.of(result));
    Path saved = Files.writeString(folder.resolve(ResultJson.NAME), ResultJson.text(result));
    assertThat(TextSummary.of(ResultJson.readConclusion(saved)).text())
        .isEqualTo(TextSummary.of(result).text());
  }

  private static TextSummary compared(RunReport before, RunReport after) {
    return TextSummary.of(before, after, RunComparer.runs(before, after, CompareSettings.DEFAULT));
  }

  private Baseline baseline() {
    launch = launch(Launch.Tool.COMMAND_LINE, "orca run Shop.java", " --baseline kept");
    return Baseline.in(folder);
  }

  private Baseline filled(int stored) throws Exception {
    Baseline baseline = baseline();
    for (int i = 0; i < stored; i++) {
      baseline.check(paying(100));
    }
    return baseline;
  }

  private static Launch launch(Launch.Tool tool, String run, String baseline) {
    return new Launch(tool, run + baseline, run, "orca find Shop.java", "", "");
  }

  private static RunReport costing(RunReport run, double kilobytesInPay, double statements) {
    double all = 558 + kilobytesInPay;
    List<CostResult.Method> methods =
        List.of(
            new CostResult.Method("shop.Catalog.list", "Catalog.list", 558 / all, 0.01),
            new CostResult.Method("shop.Orders.pay", "Orders.pay", kilobytesInPay / all, 0.01));
    return RunReportData.toBuilder(run)
        .probes(List.of(new ProbeResult("JvmProbe", true)))
        .costs(
            List.of(
                new CostResultData("allocatedBytes", all * 1_000, 0, 1, methods),
                new CostResultData("sqlStatements", statements, 0, 1, List.of())))
        .build();
  }

  private static RunReport onBusyMachine(RunReport run) {
    return RunReportData.toBuilder(late(run, 4_000))
        .faults(
            Stream.concat(
                    run.faults().stream(), Stream.of(new Fault.MachineBusy(1, Optional.empty())))
                .toList())
        .build();
  }

  private static RunReport late(RunReport run, long micros) {
    DistributionBuilder wakeUps = new DistributionBuilder();
    wakeUps.record(micros);
    DroneResult drone =
        DroneResultDataBuilder.builder((DroneResultData) run.drones().getFirst())
            .wakeUpLagMicros(wakeUps.build())
            .build();
    return RunReportData.toBuilder(run).drones(List.of(drone)).build();
  }

  private RunReport paying(int millis) throws Exception {
    return run(10, 30, millis);
  }

  private RunReport run(int rate, int seconds, int millis) throws Exception {
    List<Integer> settings = List.of(rate, seconds, millis);
    if (!SIMULATED.containsKey(settings)) {
      SIMULATED.put(settings, simulate(rate, seconds, millis));
    }
    RunReport report = SIMULATED.get(settings);
    runs++;
    return RunReportData.toBuilder(report)
        .info(
            RunInfoData.toBuilder(report.info())
                .runId("run-" + runs)
                .startedAt(Instant.parse("2027-01-04T10:15:00Z").plusSeconds(3_600L * runs))
                .targets(List.of("http://localhost:8080"))
                .launch(launch)
                .build())
        .build();
  }

  private static RunReport simulate(int rate, int seconds, int millis) throws Exception {
    SimulatedRun run = new SimulatedRun();
    Plan plan =
        Plan.named("shop")
            .load("buyers", LoadProfile.arrivalRate(perSecond(rate)).hold(ofSeconds(seconds)))
            .scenario(
                "buy",
                it -> {
                  it.step("catalog", () -> run.sleep(40));
                  it.step("pay", () -> run.sleep(millis + it.number() % 7));
                })
            .threshold(p95().eachRequest().below(ofMillis(500)))
            .threshold(errorRate().below(0.01))
            .build();
    RunReport report = run.run(plan, 1);
    return RunReportData.toBuilder(report).elapsed(ofMillis(run.millis())).build();
  }
}
