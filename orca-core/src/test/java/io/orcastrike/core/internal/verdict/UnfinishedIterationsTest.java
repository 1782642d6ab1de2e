package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.core.internal.verdict.ScriptedRun.notices;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.IterationTotalsBuilder;
import io.orcastrike.result.internal.wording.ReportedFault;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests iterations that are cut off 5 s after a load of 10 s. */
class UnfinishedIterationsTest {
  private static final ArrivalRate LOAD =
      LoadProfile.arrivalRate(perSecond(10)).hold(ofSeconds(10)).grace(ofSeconds(5));

  private static ScriptedRun afterSuccessesOf(long millis) {
    return ScriptedRun.of(LOAD).seconds(10, s -> s.iterations(10, 0, millis)).idle(4);
  }

  private static void assertCounts(ScriptedRun run, long failed, long interrupted) {
    assertThat(run.report().iterationTotals())
        .returns(failed, IterationTotals::failed)
        .returns(interrupted, IterationTotals::interrupted)
        .returns(true, IterationTotals::balanced);
  }

  @Test
  void failsIterationsThatAreStuck() {
    ScriptedRun run = afterSuccessesOf(4_000).second(s -> s.stuck("pay", 25, 6_000));

    assertCounts(run, 25, 0);
    assertThat(run.verdict()).isEqualTo(Verdict.FAILED);
  }

  @Test
  void doesNotBlameTheTargetIfTheDroneWasFrozen() {
    ScriptedRun run =
        ScriptedRun.of(LOAD)
            .seconds(10, s -> s.iterations(10, 0, 1_000))
            .seconds(4, s -> s.late(4_000))
            .second(s -> s.stuck("pay", 9, 5_500));

    assertThat(run.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(run.result("errorRate").state()).isEqualTo(ThresholdResult.State.UNDECIDED);
  }

  @Test
  void doesNotPassAHangBecauseTheDroneWasBrieflyLate() {
    ScriptedRun run = afterSuccessesOf(1_000).second(s -> s.stuck("pay", 40, 6_000).late(400));

    assertThat(run.result("errorRate").state()).isEqualTo(ThresholdResult.State.FAILED);
  }

  @ParameterizedTest
  @CsvSource({"true, 100, PASSED", "true, 101, FAILED", "false, 5, PASSED", "false, 6, FAILED"})
  void limitsArrivalsThatAreCutOff(boolean hasGrace, long cut, Verdict verdict) {
    LoadProfile load = hasGrace ? LOAD : LoadProfile.arrivalRate(perSecond(10)).hold(ofSeconds(10));

    RunReport report =
        ScriptedRun.of(load)
            .seconds(10, s -> s.iterations(10, 0, 400))
            .second(s -> s.interrupted(cut, 6_000))
            .report();

    assertThat(report.verdict()).isEqualTo(verdict);
    assertThat(notices(report))
        .map(ReportedFault::text)
        .singleElement()
        .asString()
        .endsWith(
            "%s of %s arrivals of scenario \"a\" were cut off before they finished"
                .formatted(cut, 100 + cut));
    assertThat(notices(report).getFirst().advice())
        .hasValue(
            "find out why they took so long, or raise grace(...) to let the iterations finish");
  }

  @Test
  void acceptsArrivalsThatThePlanAllowsToBeCutOff() {
    ScriptedRun run =
        ScriptedRun.of(LOAD, Metric.interrupted().atMost(1))
            .seconds(10, s -> s.requests("page", 10, 0, 5))
            .second(s -> s.interrupted(100, 6_000));

    assertThat(run.verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void doesNotCompleteFixedIterationsThatRanOutOfTime() {
    ScriptedRun run =
        ScriptedRun.of(LoadProfile.iterations(100).users(2).maxDuration(ofSeconds(10)))
            .seconds(10, s -> s.iterations(4, 0, 500));
    Map<String, IterationTotals> totals =
        Map.of(
            "load",
            IterationTotalsBuilder.builder(run.report().iterationTotals())
                .planned(100)
                .notReached(60)
                .build());

    RunReport report = run.report(end -> end.workloads(totals));

    assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(notices(report))
        .map(ReportedFault::toString)
        .containsExactly(
            "only 40 of 100 iterations of workload \"load\" started within its maximum duration;"
                + " raise maxDuration(...), or add users");
    assertThat(run.report(end -> end.workloads(totals).isTrial(true)).verdict())
        .isEqualTo(Verdict.PASSED);
  }

  @Test
  void doesNotJudgeUsersWhoLoopForEverAndOffersIsActive() {
    ScriptedRun run =
        ScriptedRun.of(LoadProfile.users(5).hold(ofSeconds(10)))
            .seconds(10, s -> s.requests("segment", 5, 0, 5))
            .second(s -> s.interrupted(5, 10_000));
    assertThat(run.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThat(run.notices())
        .containsExactly(
            "cut-off share of scenario \"a\" was 100%, limit 75% by default: 5 of 5 iterations of"
                + " scenario \"a\" were cut off before they finished; raise"
                + " grace(...) to let the iterations finish, or let a loop end with while"
                + " (it.isActive())");
  }
}
