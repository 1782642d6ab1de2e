package io.orcastrike.report.compare;

import static io.orcastrike.report.compare.Comparisons.changed;
import static io.orcastrike.report.compare.Comparisons.possibly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.answer.Regression;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.report.internal.html.ReportPage;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.CostResultData;
import io.orcastrike.result.internal.RatesData;
import io.orcastrike.result.internal.RatesDataBuilder;
import io.orcastrike.result.internal.RunReportData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class CostComparisonTest {
  private static final List<ProbeResult> BOTH =
      List.of(new ProbeResult("JvmProbe", true), new ProbeResult("PrometheusProbe", true));
  private static final RunReport PLAIN = new SimulatedRun(1).report();

  @Test
  void namesGrowthAndMethodInEveryOutput() {
    List<RunReport> history =
        DoubleStream.of(756, 758, 760).mapToObj(kb -> run(bytes(kb, 200, 0.01), sql(9))).toList();
    RunReport change = run(bytes(865, 307, 0.01), sql(20));

    Comparison comparison = judged(history, change);

    String allocation = "allocation per iteration rose from 758 kB to 865 kB";
    String method = "mostly in Owners.show";
    String statements = "SQL statements per iteration";
    assertThat(comparison.outcome()).isEqualTo(Outcome.WORSE);
    assertThat(changed(comparison)).containsExactly(allocation, statements + " rose from 9 to 20");
    assertThat(SummaryMarkdown.text(PLAIN, change, comparison))
        .startsWith("## ❌ WORSE: shop")
        .containsSubsequence(allocation, statements, "9.45", method);
    assertThat(TextSummary.of(PLAIN, change, comparison).text())
        .containsIgnoringWhitespaces(allocation, statements, "9.45", method);
    assertThat(ReportPage.of(change).against(PLAIN, comparison).html())
        .contains("3 earlier runs", allocation, statements, "9.45", method);
  }

  @Test
  void namesNoMethodFromFewSamples() {
    Comparison comparison = judged(List.of(run(bytes(758, 200, 0.1))), run(bytes(865, 307, 0.1)));

    assertThat(changed(comparison))
        .containsExactly("allocation per iteration rose from 758 kB to 865 kB");
    assertThat(Regression.grown(comparison)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "allocatedBytes, 1000, 1029, NOISE", "allocatedBytes, 1000, 1031, WORSE",
        "allocatedBytes, 1031, 1000, BETTER",
    "sqlStatements, 20, 20.9, NOISE", "sqlStatements, 20, 21.1, WORSE",
        "orders_total, 0, 0.04, NOISE",
    "processorMillis, 10, 12.1, NOISE", "processorMillis, 10, 12.3, WORSE"
  })
  void ignoresSmallChanges(String name, double before, double after, Outcome outcome) {
    assertThat(judged(history(name, before, before, before), run(cost(name, after))).outcome())
        .isEqualTo(outcome);
  }

  @Test
  void judgesCostsAgainstTheirSpread() {
    List<RunReport> history = history("processorMillis", 22.6, 31.6, 25, 29, 27);

    assertThat(judged(history, run(cost("processorMillis", 36))).outcome())
        .isEqualTo(Outcome.NOISE);
    assertThat(judged(history, run(cost("processorMillis", 81))).outcome())
        .isEqualTo(Outcome.WORSE);
  }

  @Test
  void judgesTimesAgainstTheirSpread() {
    List<RunReport> history =
        IntStream.range(0, 5)
            .mapToObj(day -> new SimulatedRun(day).slower(0.8 + day / 10.0).report())
            .toList();
    RunReport slower = new SimulatedRun(9).slower(1.4).report();

    assertThat(possibly(Outcome.WORSE, judged(history.subList(2, 3), slower))).isNotEmpty();
    assertThat(judged(history, slower).outcome()).isEqualTo(Outcome.NOISE);
    assertThat(judged(history, new SimulatedRun(9).slower(6).report()).outcome())
        .isEqualTo(Outcome.WORSE);
  }

  @Test
  void allowsProcessorTimeToVaryWithTheHost() {
    assertThat(
            judged(history("processorMillis", 4.02, 4.2), run(cost("processorMillis", 5.27)))
                .outcome())
        .isEqualTo(Outcome.NOISE);
  }

  @Test
  void judgesProcessorTimeFromTheFirstRunAndDownToTwentyPercent() {
    RunReport usual = run(cost("processorMillis", 10));
    assertThat(judged(List.of(usual), run(cost("processorMillis", 19))).outcome())
        .isEqualTo(Outcome.WORSE);
    assertThat(judged(Collections.nCopies(7, usual), run(cost("processorMillis", 12.1))).outcome())
        .isEqualTo(Outcome.WORSE);
  }

  @Test
  void allowsForChanceWithinSingleRuns() {
    Comparison comparison =
        judged(
            List.of(run(new CostResultData("sqlStatements", 6, 0.4, 1, List.of()))),
            run(new CostResultData("sqlStatements", 7, 0.4, 1, List.of())));

    assertThat(comparison.outcome()).isEqualTo(Outcome.NOISE);
    assertThat(comparison.costs().getFirst().allowed()).isCloseTo(7.7, within(0.01));
  }

  @ParameterizedTest
  @CsvSource({"1, 1000, NOISE", "4, 1002, NOISE", "5, 800, WORSE", "16, 800, WORSE"})
  void setsLevelOnceGainHasLastedFiveRuns(int lowRuns, double level, Outcome backAgain) {
    List<RunReport> history =
        new ArrayList<>(history("allocatedBytes", 1000, 1004, 996, 1002, 1004));
    history.addAll(Collections.nCopies(lowRuns, run(cost("allocatedBytes", 800))));

    Comparison comparison = judged(history, run(cost("allocatedBytes", 1000)));

    assertThat(comparison.outcome()).isEqualTo(backAgain);
    assertThat(comparison.costs().getFirst().before()).isCloseTo(level, within(10.0));
  }

  @ParameterizedTest
  @CsvSource({"sqlStatements, 20, 12, 13", "allocatedBytes, 2000, 1000, 1040"})
  void catchesSmallRegressionAfterGain(String name, double old, double gained, double now) {
    List<RunReport> history = new ArrayList<>(Collections.nCopies(5, run(cost(name, old))));
    history.addAll(Collections.nCopies(5, run(cost(name, gained))));

    assertThat(judged(history, run(cost(name, now))).outcome()).isEqualTo(Outcome.WORSE);
  }

  @Test
  void noticesThatGainInTimeIsLost() {
    List<RunReport> history =
        IntStream.range(0, 20)
            .mapToObj(day -> new SimulatedRun(day).rate(10).slower(day < 12 ? 1 : 0.5).report())
            .toList();

    assertThat(judged(history, history.getFirst()).outcome()).isEqualTo(Outcome.WORSE);
  }

  @Test
  void warnsOfVanishedCounterAndKeepsItsLevel() {
    List<RunReport> history = List.of(run(sql(5)), run(sql(5)), run(sql(5)), run());

    Comparison gone = judged(history.subList(0, 3), run());

    assertThat(gone.outcome()).isEqualTo(Outcome.NOISE);
    assertThat(gone.notes()).anyMatch(note -> note.contains("SQL statements is gone"));
    assertThat(judged(history, run(sql(5))).outcome()).isEqualTo(Outcome.NOISE);
    assertThat(judged(history, run(sql(6))).outcome()).isEqualTo(Outcome.WORSE);
  }

  @Test
  void isNotGreenIfChanceHidesLargeRise() {
    RunReport change = run(cost("processorMillis", 1240));

    Comparison comparison = judged(history("processorMillis", 950, 1050, 1000), change);

    assertThat(SummaryMarkdown.text(PLAIN, change, comparison))
        .startsWith("## ⚠️ NO CLEAR CHANGE, with a warning")
        .contains("processor time per iteration rose");
  }

  @Test
  void judgesOnlyRiseOfCounterAtHigherRate() {
    List<RunReport> history = Collections.nCopies(3, atRate(10, sql(5)));

    Comparison same = judged(history, atRate(12, sql(5)));

    assertThat(judged(history, atRate(12, sql(20))).outcome()).isEqualTo(Outcome.WORSE);
    assertThat(same.unjudged()).containsExactly("SQL statements");
    assertThat(same.notes().getFirst()).contains("shoppers rose from 10.0 to 12.0 iterations");
  }

  @Test
  void startsLevelsAgainAtHigherRate() {
    List<RunReport> history = new ArrayList<>(Collections.nCopies(9, atRate(10, bytes(100, 0, 0))));
    history.add(atRate(20, bytes(110, 0, 0)));

    assertThat(judged(history, history.getLast()).outcome()).isEqualTo(Outcome.NOISE);
  }

  @Test
  void claimsNoChangeInCostsOfInvalidOrOverloadedRun() {
    List<RunReport> history = Collections.nCopies(3, atRate(10, sql(8)));
    RunReport invalid =
        RunReportData.toBuilder(atRate(10, sql(8.8))).verdict(Verdict.INVALID).build();
    RunReport overloaded = atRate(10, new SimulatedRun(1).capacity(0.5), sql(8.8));

    for (RunReport run : List.of(invalid, overloaded)) {
      assertThat(judged(history, run).costs()).isEmpty();
      assertThat(judged(history, run).unjudged()).contains("costs");
    }
  }

  @Test
  void beginsSummaryOfFailedRunWithRegression() {
    RunReport failed = RunReportData.toBuilder(run(sql(20))).verdict(Verdict.FAILED).build();

    assertThat(SummaryMarkdown.text(PLAIN, failed, judged(List.of(run(sql(9))), failed)))
        .containsSubsequence("## ❌ WORSE", "now fails", "SQL statements per iteration rose")
        .containsOnlyOnce("## ");
  }

  @Test
  void comparesSeveralRunsOnEachSide() {
    List<RunReport> before = history("processorMillis", 20, 22, 21, 23);
    List<RunReport> after = history("processorMillis", 37, 39, 38, 40);

    assertThat(RunComparer.runs(before, after, CompareSettings.DEFAULT).outcome())
        .isEqualTo(Outcome.WORSE);
    assertThat(RunComparer.runs(after, before, CompareSettings.DEFAULT).outcome())
        .isEqualTo(Outcome.BETTER);
  }

  @ParameterizedTest
  @CsvSource({
    "allocatedBytes, 1029, NOISE", "allocatedBytes, 1031, WORSE",
    "sqlStatements, 1049, NOISE", "sqlStatements, 1051, WORSE"
  })
  void noticesSmallestChangeBetweenTwoRuns(String name, double after, Outcome outcome) {
    Comparison comparison =
        RunComparer.runs(history(name, 1000), history(name, after), CompareSettings.DEFAULT);

    assertThat(comparison.outcome()).isEqualTo(outcome);
  }

  @Test
  void takesAbsentWellKnownCounterForZero() {
    Comparison comparison =
        judged(List.of(run(sql(9))), run(sql(9), cost("httpCalls", 1), cost("orders_total", 1)));

    assertThat(changed(comparison))
        .containsExactly("outgoing HTTP calls per iteration rose from 0 to 1");
    assertThat(comparison.notes()).contains("Only one side has a figure for orders_total.");
  }

  @Test
  void isNotComparableIfProbeFailed() {
    RunReport failed =
        RunReportData.toBuilder(run())
            .probes(List.of(BOTH.getFirst(), new ProbeResult("PrometheusProbe", false)))
            .build();

    assertThat(judged(List.of(run(sql(9))), failed).outcome()).isEqualTo(Outcome.NOT_COMPARABLE);
  }

  @Test
  void isNotComparableIfProbeCoveredLittleOfTheRun() {
    RunReport brief = run(new CostResultData("sqlStatements", 0, 0, 0.1, List.of()));

    assertThat(judged(List.of(run(sql(9))), brief).outcome()).isEqualTo(Outcome.NOT_COMPARABLE);
  }

  @Test
  void isNotComparableIfOneOfSeveralRunsFailed() {
    RunReport failed = RunReportData.toBuilder(run()).verdict(Verdict.FAILED).build();

    assertThat(
            RunComparer.runs(List.of(run()), List.of(run(), run(), failed), CompareSettings.DEFAULT)
                .outcome())
        .isEqualTo(Outcome.NOT_COMPARABLE);
  }

  @Test
  void showsSmallChangeOfCounterWithMoreDigits() {
    assertThat(changed(judged(List.of(run(sql(1.16))), run(sql(1.24)))))
        .containsExactly("SQL statements per iteration rose from 1.16 to 1.24");
  }

  @ParameterizedTest
  @CsvSource({
    "databaseBlocks, Postgres, Postgres Jvm Prometheus, true",
    "databaseStatements, Jvm Postgres, Postgres, true",
    "sqlStatements, Prometheus, Prometheus Jvm, true",
    "allocatedBytes, Jvm, Jvm Postgres, true",
    "orders_total, Prometheus, Prometheus Jvm Own, true",
    "orders, Own, Own Jvm, true",
    "databaseStatements, Postgres, Postgres Postgres, false",
    "allocatedBytes, Jvm, Jvm Jvm, false",
    "process_cpu_seconds_total, Prometheus, Prometheus Jvm, false"
  })
  void comparesACostWhoseSourceBothRunsHad(
      String name, String earlier, String later, boolean isCompared) {
    Comparison comparison =
        judged(List.of(watched(earlier, cost(name, 0))), watched(later, cost(name, 8)));

    assertThat(comparison.outcome()).isEqualTo(isCompared ? Outcome.WORSE : Outcome.NOISE);
    assertThat(comparison.unjudged()).hasSize(isCompared ? 0 : 1);
  }

  @Test
  void namesTheCostsOfAProbeThatOnlyOneRunHad() {
    RunReport database = watched("Postgres", cost("databaseStatements", 2));
    RunReport both = watched("Postgres Prometheus", cost("databaseStatements", 2), sql(2));

    assertThat(List.of(judged(List.of(database), both), judged(List.of(both), database)))
        .allSatisfy(
            comparison ->
                assertThat(comparison)
                    .returns(Outcome.NOISE, Comparison::outcome)
                    .returns(List.of("SQL statements"), Comparison::unjudged));
    assertThat(judged(List.of(both, database), database).unjudged()).isEmpty();
  }

  @Test
  void pointsToTheAddressesIfTheyMakeACostUnknown() {
    OptionalDouble unknown = OptionalDouble.empty();
    RunReport before = run(sql(4));
    RunReport after =
        RunReportData.toBuilder(
                run(new CostResultData("sqlStatements", unknown, unknown, 0, List.of())))
            .faults(List.of(new Fault.SeveralAddresses("http://shop/metrics")))
            .build();

    assertThat(TextSummary.of(before, after, judged(List.of(before), after)).brief())
        .startsWith("NOT COMPARABLE")
        .containsIgnoringWhitespaces("only one of several addresses", "Next If each IP address")
        .doesNotContain("cut off");
  }

  @Test
  void pointsToTheProbesWarningsIfItMayHaveMissedAReplica() {
    OptionalDouble unknown = OptionalDouble.empty();
    RunReport after =
        RunReportData.toBuilder(
                run(new CostResultData("sqlStatements", unknown, unknown, 0, List.of())))
            .faults(List.of(new Fault.Message(Fault.Topic.PROBE, "shop: a replica has left")))
            .build();

    assertThat(judged(List.of(run(sql(4))), after).doubts())
        .singleElement()
        .asString()
        .contains("a probe of the later run missed an instance", "the probes' warnings")
        .doesNotContain("run much longer");
  }

  @Test
  void doesNotCountTheMemoryThatANewMetricsProbeCosts() {
    RunReport other =
        RunReportData.toBuilder(run(cost("allocatedBytes", 1))).probes(BOTH.subList(0, 1)).build();
    RunReport change = run(cost("allocatedBytes", 1000));

    assertThat(judged(List.of(other), change).notes())
        .contains("Costs are not compared, because the runs had different probes.");
    assertThat(judged(List.of(change, other), change).outcome()).isEqualTo(Outcome.NOISE);
  }

  private static Comparison judged(List<RunReport> history, RunReport run) {
    return RunComparer.history(history, Set.of(), run, CompareSettings.DEFAULT);
  }

  private static List<RunReport> history(String name, double... values) {
    return DoubleStream.of(values).mapToObj(value -> run(cost(name, value))).toList();
  }

  private static RunReport run(CostResult... costs) {
    return RunReportData.toBuilder(PLAIN).probes(BOTH).costs(List.of(costs)).build();
  }

  private static RunReport watched(String probes, CostResult... costs) {
    return RunReportData.toBuilder(run(costs))
        .probes(
            Stream.of(probes.split(" ")).map(it -> new ProbeResult(it + "Probe", true)).toList())
        .build();
  }

  private static RunReport atRate(int rate, CostResult cost) {
    return atRate(rate, new SimulatedRun(1), cost);
  }

  /** Returns a run whose iterations were due at a rate. */
  private static RunReport atRate(int rate, SimulatedRun run, CostResult cost) {
    RunReport report = run.rate(rate).lasting(300, 30).report();
    long due = 300L * rate;
    return RunReportData.toBuilder(report)
        .rates(
            RatesDataBuilder.builder((RatesData) report.rates())
                .workloadArrivals(Map.of("shoppers", (double) rate))
                .workloadScenarios(Map.of("shoppers", Map.of("browse", 1.0)))
                .build())
        .workloadTotals(
            Map.of(
                "shoppers",
                new IterationTotals(due, due, due, 0, 0, IterationTotals.Dropped.ZERO, 0, 0)))
        .probes(BOTH)
        .costs(List.of(cost))
        .build();
  }

  private static CostResult cost(String name, double value) {
    return new CostResultData(name, value, 0, 1, List.of());
  }

  private static CostResult sql(double statements) {
    return cost("sqlStatements", statements);
  }

  /** Returns kilobytes, of which some are in one method and the rest in a larger one. */
  private static CostResult bytes(double all, double inShow, double error) {
    return new CostResultData(
        "allocatedBytes",
        all * 1_000,
        0,
        1,
        List.of(
            new CostResult.Method("shop.Vets.list", "Vets.list", 1 - inShow / all, error),
            new CostResult.Method("shop.Owners.show", "Owners.show", inShow / all, error)));
  }
}
