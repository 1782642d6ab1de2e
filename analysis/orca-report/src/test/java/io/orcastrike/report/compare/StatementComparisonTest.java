package io.orcastrike.report.compare;

import static io.orcastrike.report.compare.Comparisons.changed;
import static io.orcastrike.report.internal.answer.Regression.grown;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.TextSummary;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.file.SummaryMarkdown;
import io.orcastrike.report.internal.html.ReportPage;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.StatementResult;
import io.orcastrike.result.internal.CostResultData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.StatementResultData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class StatementComparisonTest {
  private static final RunReport PLAIN = new SimulatedRun(1).report();
  private static final String PETS = "select a from pets";
  private static final StatementResult OWNERS = statement("select a from owners", 1, 4, 1_000);

  @Test
  void namesStatementThatLostItsIndexAndNoMethod() {
    RunReport before = withTime(run(OWNERS, statement(PETS, 2, 3, 50_000)), 2, 0.6);
    RunReport after = withTime(run(OWNERS, statement(PETS, 2, 381, 60_000)), 4, 0.7);

    Comparison comparison = judged(before, after);

    assertThat(changed(comparison))
        .containsExactly(
            "database blocks per iteration rose from 10 to 766",
            "processor time per iteration rose from 2 ms to 4 ms");
    assertThat(grown(comparison))
        .containsExactly("\"select a from pets\" reads more (blocks per call: 3 to 381)");
    assertThat(SummaryMarkdown.text(before, after, comparison))
        .containsIgnoringWhitespaces("\"select a from pets\" reads more");
  }

  @Test
  void blamesMethodForTimeOnlyIfItsShareGrew() {
    RunReport before = withTime(run(), 2, 0.6);

    assertThat(judged(before, withTime(run(), 4, 0.6)).costs())
        .anyMatch(cost -> cost.outcome() == Outcome.WORSE && cost.methods().isEmpty());
    assertThat(grown(judged(before, withTime(run(), 4, 0.8))).getFirst())
        .endsWith("mostly in org.thymeleaf");
  }

  @Test
  void namesStatementThatLostItsIndexInOverloadedRun() {
    RunReport after =
        RunReportData.toBuilder(run(statement(PETS, 2, 381, 50_000)))
            .faults(List.of(new Fault.DataMissing()))
            .build();

    RunReport before = run(statement(PETS, 2, 3, 50_000));
    assertThat(TextSummary.of(before, after, judged(before, after)).brief())
        .containsIgnoringWhitespaces(
            "\"select a from pets\" reads more (blocks per call: 3 to 381)");
  }

  @Test
  void namesStatementThatLostItsIndexInUnevenRun() {
    RunReport after =
        RunReportData.toBuilder(run(statement(PETS, 1, 487, 90_000)))
            .costs(List.of(new CostResultData("databaseBlocks", 487, 200, 1, List.of())))
            .build();
    RunReport before = run(statement(PETS, 1, 3, 30_000));

    assertThat(TextSummary.of(before, after, judged(before, after)).brief())
        .containsIgnoringWhitespaces(
            "\"select a from pets\" reads more (blocks per call: 3 to 487)");
  }

  @Test
  void namesStatementThatIsNewOrRunsMoreOften() {
    RunReport after = run(OWNERS, statement(PETS, 14, 3, 100));

    Comparison comparison = judged(run(OWNERS), after);
    assertThat(changed(comparison))
        .startsWith("database statements per iteration rose from 1 to 15");
    assertThat(grown(comparison)).startsWith("\"select a from pets\" is new (calls: 14)");
    assertThat(grown(judged(run(OWNERS, statement(PETS, 2, 3, 100)), after)).getFirst())
        .endsWith("\"select a from pets\" runs more often (calls: 2 to 14)");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "deeper index,        select a from pets,    2,   400,    3,     410,   NOISE",
    "index replaces scan, select a from pets,    1,   100,    4,     100,   NOISE",
    "scan of more rows,   select a from pets,    100, 10000,  3000,  200000, NOISE",
    "scan of fewer rows,  select a from pets,    3000, 200000, 100,  10000, NOISE",
    "one more column,     'select a, b from pets', 100, 10000, 300,  30000, NOISE",
    "lost index,          select a from pets,    3,   10000,  1000,  100000, WORSE",
    "lost with a column,  'select a, b from pets', 3, 10000,  100,   10000, WORSE",
    "new index,           select a from pets,    100, 10000,  3,     10000, BETTER"
  })
  void allowsForGrowthOfTables(
      String name, String text, int was, int rowsBefore, int is, int rowsAfter, Outcome outcome) {
    RunReport before = run(statement(PETS, 1, was, rowsBefore));
    RunReport after = run(statement(text, 1, is, rowsAfter));

    assertThat(judged(before, after).outcome()).isEqualTo(outcome);
    assertThat(judged(cutOff(before), cutOff(after)).outcome())
        .isEqualTo(outcome == Outcome.WORSE ? Outcome.WORSE : Outcome.NOISE);
  }

  @Test
  void raisesNoAlarmWhileEveryBuildAddsRows() {
    List<RunReport> history = new ArrayList<>();
    for (int build = 1; build <= 25; build++) {
      // On average, half of a run's own rows are there when it scans.
      RunReport run = run(statement(PETS, 1, 100 * build - 50, 10_000 * build));
      if (build > 1) {
        assertThat(RunComparer.history(history, Set.of(), run, CompareSettings.DEFAULT).outcome())
            .isEqualTo(Outcome.NOISE);
      }
      history.add(run);
    }
  }

  @Test
  void raisesNoAlarmIfRareStatementRanTwiceAsOftenByChance() {
    StatementResult rare =
        new StatementResultData(PETS, 5, 5, 5_000, 1, OptionalDouble.of(1_000), Map.of());
    StatementResult twice =
        new StatementResultData(PETS, 12, 12, 12_000, 1, OptionalDouble.of(1_000), Map.of());

    assertThat(judged(run(OWNERS, rare), run(OWNERS, twice)).outcome()).isEqualTo(Outcome.NOISE);
  }

  @Test
  void judgesOnlyBlocksPerCallIfIterationsAreUnknown() {
    RunReport known = run(statement(PETS, 1, 3, 100));
    RunReport unknown =
        run(new StatementResultData(PETS, 50, 50, 5_000, 1, OptionalDouble.empty(), Map.of()));
    GrownStatements grown = new GrownStatements(List.of(known), unknown);

    assertThat(grown.calling(1)).isEmpty();
    assertThat(grown.reading(1)).isEmpty();
    assertThat(grown.readingPerCall()).hasSize(1);
    assertThat(
            new GrownStatements(List.of(unknown), run(statement(PETS, 1, 900, 100)))
                .readingPerCall())
        .hasSize(1);
  }

  @Test
  void namesStatementThatLostItsIndexIfJourneysWereCutOff() {
    RunReport known = run(OWNERS, statement(PETS, 1, 5, 90_000));
    RunReport before = cutOff(known);
    RunReport scan = run(OWNERS, statement(PETS, 1, 842, 90_000));
    RunReport after = cutOff(scan);

    Comparison comparison = RunComparer.runs(before, after, CompareSettings.DEFAULT);

    String named = "\"select a from pets\" reads more (blocks per call: 5 to 842)";
    assertThat(grown(comparison)).containsExactly(named);
    assertThat(TextSummary.of(before, after, comparison).text()).containsIgnoringWhitespaces(named);
    assertThat(SummaryMarkdown.text(before, after, comparison)).containsIgnoringWhitespaces(named);
    assertThat(ReportPage.of(after).against(before, comparison).html())
        .contains(named.replace("\"", "&quot;"));
    assertThat(List.of(comparison, judged(known, after), judged(before, scan)))
        .allMatch(each -> each.outcome() == Outcome.WORSE)
        .allMatch(each -> grown(each).getFirst().endsWith(named));
  }

  @Test
  void saysOnceWhyCostsOfLongJourneysAreUnknown() {
    RunReport run = cutOff(run(OWNERS));

    Comparison comparison = judged(run, run);

    assertThat(comparison.outcome()).isEqualTo(Outcome.NOISE);
    assertThat(comparison.doubts()).isEmpty();
    assertThat(comparison.unjudged()).containsExactly("costs");
    assertThat(comparison.notes())
        .filteredOn(note -> !note.contains("p95"))
        .containsExactly(
            "Orca cannot compare costs per iteration, because too many iterations of both runs"
                + " were cut off or too long; run much longer than an iteration, or leave out the"
                + " warm-up and let every iteration finish.");
    assertThat(judged(run, run(OWNERS)).notes())
        .filteredOn(note -> !note.contains("p95"))
        .singleElement()
        .asString()
        .contains("iterations of the earlier run were cut off");
  }

  @Test
  void isNotComparableIfOnlyLaterJourneysWereCutOff() {
    Comparison comparison = judged(run(OWNERS), cutOff(run(OWNERS)));

    assertThat(comparison.outcome()).isEqualTo(Outcome.NOT_COMPARABLE);
    assertThat(comparison.doubts())
        .singleElement()
        .asString()
        .contains("iterations of the later run were cut off");
  }

  @Test
  void blamesProbeThatFailedDuringLongJourneys() {
    RunReport run = cutOff(run(OWNERS));
    RunReport failed =
        RunReportData.toBuilder(run)
            .probes(List.of(new ProbeResult("PostgresProbe", false)))
            .build();

    Comparison comparison = judged(run, failed);

    assertThat(comparison.outcome()).isEqualTo(Outcome.NOT_COMPARABLE);
    assertThat(comparison.doubts()).allMatch(reason -> reason.endsWith("check its probes"));
  }

  @Test
  void raisesNoAlarmForSmallShareOfAllBlocks() {
    StatementResult heavy = statement("select a from visits", 1, 1_000, 100_000);
    RunReport before = cutOff(run(heavy, statement(PETS, 1, 3, 100)));
    RunReport after = cutOff(run(heavy, statement(PETS, 1, 20, 100)));

    assertThat(judged(before, after).outcome()).isEqualTo(Outcome.NOISE);
  }

  @Test
  void raisesNoAlarmIfTwoStatementsOfLongJourneysGainColumn() {
    RunReport before =
        run(
            statement("select a from pets", 9, 3, 100),
            statement("select b from pets", 1, 90, 100));
    RunReport after =
        run(
            statement("select a, c from pets", 9, 3, 100),
            statement("select b, c from pets", 1, 90, 100));

    assertThat(judged(cutOff(before), cutOff(after)).outcome()).isEqualTo(Outcome.NOISE);
  }

  @Test
  void saysThatTotalsLeaveOutWarmUp() {
    assertThat(TextSummary.of(cutOff(run(OWNERS))).text())
        .contains("calls in total, without the warm-up");
  }

  @Test
  void doesNotTakeMissingExtensionForZero() {
    RunReport without = RunReportData.toBuilder(run()).costs(List.of()).build();

    assertThat(judged(without, run(OWNERS)).outcome()).isEqualTo(Outcome.NOISE);
    assertThat(judged(run(OWNERS), without).outcome()).isEqualTo(Outcome.NOT_COMPARABLE);
  }

  @Test
  void showsHostileStatementAsCode() {
    RunReport run = run(statement("select a || \"`<img src=x>@all\u001b\" from pets", 2, 3, 1));

    assertThat(SummaryMarkdown.text(run))
        .contains("| `` select a \\|\\| \"`<img src=x>@all \" from pets `` | 2 | 0.5 | 1 | 3 |");
    assertThat(ReportPage.of(run).html()).contains("&lt;img src=x").doesNotContain("<img src=x");
    assertThat(TextSummary.of(run).text()).contains("from pets").doesNotContain("\u001b");
  }

  private static Comparison judged(RunReport before, RunReport after) {
    return RunComparer.history(
        Collections.nCopies(4, before), Set.of(), after, CompareSettings.DEFAULT);
  }

  /** Returns a statement of 1,000 iterations, whose last word is its table. */
  private static StatementResult statement(String text, long calls, long blocks, long tableRows) {
    Map<String, Long> tables = Map.of(text.substring(text.lastIndexOf(' ') + 1), tableRows);
    long all = 1_000 * calls;
    return new StatementResultData(
        text, all, all, all * blocks, all / 2.0, OptionalDouble.of(1_000), tables);
  }

  private static RunReport run(StatementResult... statements) {
    double calls = Stream.of(statements).mapToDouble(each -> each.calls() / 1e3).sum();
    double blocks = Stream.of(statements).mapToDouble(each -> each.blocks() / 1e3).sum();
    return RunReportData.toBuilder(PLAIN)
        .probes(List.of(new ProbeResult("PostgresProbe", true)))
        .costs(
            List.of(
                new CostResultData("databaseStatements", calls, 0, 1, List.of()),
                new CostResultData("databaseBlocks", blocks, 0, 1, List.of())))
        .statements(List.of(statements))
        .build();
  }

  /** Returns a run as it is reported if too many of its iterations were only partly measured. */
  private static RunReport cutOff(RunReport run) {
    OptionalDouble unknown = OptionalDouble.empty();
    List<CostResult> costs = new ArrayList<>(run.costs());
    costs.replaceAll(cost -> new CostResultData(cost.name(), unknown, unknown, 0, List.of()));
    List<StatementResult> statements = new ArrayList<>(run.statements());
    statements.replaceAll(
        each ->
            new StatementResultData(
                each.text(),
                each.calls(),
                each.rows(),
                each.blocks(),
                each.time().toNanos() / 1e6,
                unknown,
                each.tables()));
    return RunReportData.toBuilder(run).costs(costs).statements(statements).build();
  }

  private static RunReport withTime(RunReport run, double millis, double share) {
    CostResult.Method templates =
        new CostResult.Method("org.thymeleaf", "org.thymeleaf", share, 0.01);
    List<CostResult> costs = new ArrayList<>(run.costs());
    costs.addFirst(new CostResultData("processorMillis", millis, 0, 1, List.of(templates)));
    return RunReportData.toBuilder(run).costs(costs).build();
  }
}
