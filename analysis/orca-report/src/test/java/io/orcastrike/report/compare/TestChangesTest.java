package io.orcastrike.report.compare;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Plan;
import io.orcastrike.api.Scenario;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.report.Baseline;
import io.orcastrike.report.TextSummary;
import io.orcastrike.result.LockedFile;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.CostResultData;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import io.orcastrike.result.internal.StatementResultData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** In each test, an iteration of the later run costs more or takes longer. */
@Timeout(120)
@Tag("slow")
class TestChangesTest {
  private static final String BLAME = "Look at what changed in the code";
  private static final Scenario ITEM = it -> it.recordRequest("GET /item", ofMillis(5));
  private static final Scenario BOTH =
      it -> {
        ITEM.run(it);
        it.recordRequest("GET /search", ofMillis(5));
      };

  @Test
  void namesANewRequestAndOffersToAcceptTheRun(@TempDir Path folder) throws Exception {
    RunReport before = run(ITEM, "a", 1, 4);
    RunReport after = run(BOTH, "b", 3, 4);
    Baseline.in(folder).check(before);

    assertThat(
            List.of(
                answer(before, after), TextSummary.of(Baseline.in(folder).check(after)).brief()))
        .allSatisfy(
            answer ->
                assertThat(answer)
                    .startsWith("WORSE")
                    .containsIgnoringWhitespaces(
                        "rose from 1 to 3 after a change of the test",
                        "The test has changed: the request \"GET /search\" is new.",
                        "If the change of the test is intended, accept")
                    .doesNotContain(BLAME));
  }

  @Test
  void namesALostRequest() throws Exception {
    assertThat(answer(run(BOTH, "a", 1, 4), run(ITEM, "b", 3, 4)))
        .containsIgnoringWhitespaces("The test has changed: the request \"GET /search\" is gone.")
        .doesNotContain(BLAME);
  }

  @Test
  void blamesTheServiceIfARequestOfBothRunsIsSlower(@TempDir Path folder) throws Exception {
    Scenario slow = it -> it.recordRequest("GET /item", ofMillis(400));
    Scenario slowAndNew =
        it -> {
          slow.run(it);
          it.recordRequest("GET /search", ofMillis(5));
        };
    RunReport before = run(ITEM, "a", 1, 4);
    RunReport after = run(slowAndNew, "b", 1, 4);
    Baseline.in(folder).check(before);

    assertThat(
            List.of(
                answer(before, after),
                answer(run(BOTH, "a", 1, 4), run(slow, "b", 1, 4)),
                TextSummary.of(Baseline.in(folder).check(after)).brief()))
        .allSatisfy(
            answer ->
                assertThat(answer.replaceAll("\\s+", " "))
                    .startsWith("WORSE")
                    .contains("The test has changed too: the request \"GET /search\" is")
                    .doesNotContain("change of the test"));
  }

  @Test
  void namesOnlyNewRequestsOfATestWhoseFilesAreUnknown() throws Exception {
    assertThat(answer(run(ITEM, "", 1, 4), run(BOTH, "", 3, 4))).doesNotContain(BLAME);
    assertBlamesService(run(BOTH, "", 1, 4), run(ITEM, "", 3, 4));
  }

  @Test
  void stillPointsToAStatementThatLostItsIndex() throws Exception {
    assertThat(answer(run(ITEM, "a", 1, 4), run(BOTH, "b", 1, 400)))
        .containsIgnoringWhitespaces("\"GET /search\" is new", "reads more", BLAME);
  }

  @Test
  void takesNoRareRequestForAChange() throws Exception {
    Scenario rarely = it -> (it.number() % 50 == 0 ? BOTH : ITEM).run(it);

    assertBlamesService(run(ITEM, "a", 1, 4), run(rarely, "b", 3, 4));
    assertBlamesService(run(rarely, "a", 1, 4), run(ITEM, "b", 3, 4));
  }

  @Test
  void blamesTheServiceIfTheSameTestMakesOtherRequests() throws Exception {
    assertBlamesService(run(BOTH, "a", 1, 4), run(ITEM, "a", 3, 4));
    assertBlamesService(run(ITEM, "a", 1, 4), run(BOTH, "a", 3, 4));
  }

  @Test
  void blamesTheServiceIfFailuresAddOrRemoveARequest() throws Exception {
    Scenario retrying =
        it -> {
          boolean fails = it.number() % 4 == 0;
          it.recordRequest("GET /item", ofMillis(5), fails ? new IOException("reset") : null);
          if (fails) {
            it.recordRequest("GET /mirror", ofMillis(5));
          }
        };

    assertBlamesService(run(BOTH, "a", 1, 4), run(retrying, "b", 3, 4));
  }

  private static void assertBlamesService(RunReport before, RunReport after) {
    assertThat(answer(before, after)).contains(BLAME).doesNotContain("of the test");
  }

  private static String answer(RunReport before, RunReport after) {
    return TextSummary.of(before, after, RunComparer.runs(before, after, CompareSettings.DEFAULT))
        .brief();
  }

  /**
   * Runs a scenario whose iterations call one statement.
   *
   * @param version a digit that stands for the content of the test's file; empty if it is unknown
   */
  private static RunReport run(Scenario scenario, String version, int calls, int blocksPerCall)
      throws Exception {
    Plan plan =
        Plan.named("items")
            .load("readers", arrivalRate(perSecond(10)).hold(ofSeconds(15)))
            .scenario("read", scenario)
            .threshold(errorRate().below(0.5))
            .build();
    RunReport run = new SimulatedRun().run(plan, 1);
    List<LockedFile> lock =
        version.isEmpty() ? List.of() : List.of(new LockedFile("Items.java", version.repeat(64)));
    long all = 150L * calls;
    return RunReportData.toBuilder(run)
        .info(RunInfoData.toBuilder(run.info()).runId("run-" + version).lock(lock).build())
        .probes(List.of(new ProbeResult("PostgresProbe", true)))
        .costs(
            List.of(
                new CostResultData("databaseStatements", calls, 0, 1, List.of()),
                new CostResultData("databaseBlocks", calls * blocksPerCall, 0, 1, List.of())))
        .statements(
            List.of(
                new StatementResultData(
                    "select a from items",
                    all,
                    all,
                    all * blocksPerCall,
                    1,
                    OptionalDouble.of(150),
                    Map.of("items", 1_000L))))
        .build();
  }
}
