package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Totals;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.TotalsBuilder;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What becomes of the iterations that are cut off 5 s after a load of 10 s. */
class UnfinishedIterationsTest {
  private static final ArrivalRate LOAD =
      LoadProfile.arrivalRate(perSecond(10)).hold(ofSeconds(10)).grace(ofSeconds(5));

  private static ScriptedRun afterSuccessesOf(long millis) {
    return ScriptedRun.of(LOAD).seconds(10, s -> s.iterations(10, 0, millis)).idle(4);
  }

  private static void assertCounts(ScriptedRun run, long failed, long interrupted) {
    assertThat(run.report().totals())
        .returns(failed, Totals::failed)
        .returns(interrupted, Totals::interrupted)
        .returns(true, Totals::balanced);
  }

  @Test
  void failsIterationsStuckInOneStepForWholeGracePeriod() {
    ScriptedRun run = afterSuccessesOf(4_000).second(s -> s.unfinished("pay", 25, 6_000));

    assertCounts(run, 25, 0);
    assertThat(run.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(run.report().reasons())
        .map(Notice::toString)
        .contains(
            "threshold failed: errorRate(a) was 20% (default limit 5%); most often in step \"pay\""
                + " of \"a\": no response within the grace period");
  }

  @Test
  void failsIterationsThreeTimesOlderThanSlowestSuccess() {
    ScriptedRun run =
        afterSuccessesOf(2_000).second(s -> s.unfinished("", 2, 6_100).unfinished("", 3, 5_900));

    assertCounts(run, 2, 3);
    assertThat(run.report().errors())
        .extracting(ErrorGroup::count, ErrorGroup::message)
        .containsExactly(tuple(2L, "never finished: still running at the end of the grace period"));
    assertThat(run.report().rates().throughput()).isEqualTo(10.3);
  }

  @Test
  void failsIterationsFromFirstHalfIfNoneSucceeded() {
    assertCounts(
        ScriptedRun.of(LOAD)
            .idle(14)
            .second(s -> s.unfinished("", 4, 10_100).unfinished("", 6, 9_900)),
        4,
        6);
  }

  @Test
  void comparesWithTheSlowestSuccessOfAnyDrone() {
    ScriptedRun run =
        new ScriptedRun(ScriptedRun.plan(LOAD), 2)
            .seconds(14, s -> s.iterations(5, 0, 100))
            .second(s -> s.unfinished("", 3, 8_000).unfinished("", 1, 13_000))
            .add(1, Slices.of(0, 14))
            .add(1, Slices.second(14).iterations(1, 0, 4_000).unfinished("", 2, 12_500));

    assertCounts(run, 3, 3);
    assertThat(run.results().aggregation().drones())
        .extracting(drone -> drone.sums().totals(workload -> true, true).failed())
        .containsExactly(1L, 2L);
  }

  @Test
  void considersNoStepStuckWithoutAGracePeriod() {
    ScriptedRun run =
        ScriptedRun.of(LOAD.grace(Duration.ZERO))
            .seconds(9, s -> s.iterations(10, 0, 200))
            .second(s -> s.unfinished("pay", 8, 150).unfinished("pay", 1, 700));

    assertCounts(run, 1, 8);
    assertThat(run.verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void doesNotBlameTheTargetIfTheDroneWasFrozen() {
    ScriptedRun run =
        ScriptedRun.of(LOAD)
            .seconds(10, s -> s.iterations(10, 0, 1_000))
            .seconds(4, s -> s.late(2_000))
            .second(s -> s.unfinished("pay", 9, 5_500));

    assertCounts(run, 9, 0);
    assertThat(run.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(run.report().thresholds().getFirst().state())
        .isEqualTo(ThresholdResult.State.UNDECIDED);
  }

  @Test
  void doesNotPassAHangBecauseTheDroneWasBrieflyLate() {
    ScriptedRun run = afterSuccessesOf(1_000).second(s -> s.unfinished("pay", 40, 6_000).late(400));

    assertCounts(run, 40, 0);
    assertThat(run.result("errorRate").state()).isEqualTo(ThresholdResult.State.FAILED);
  }

  @Test
  void warnsIfMostIterationsWereInterrupted() {
    RunReport most = afterSuccessesOf(4_000).second(s -> s.unfinished("", 101, 6_000)).report();
    RunReport half = afterSuccessesOf(4_000).second(s -> s.unfinished("", 100, 6_000)).report();

    assertThat(most.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(most.reasons())
        .isEqualTo(most.warnings())
        .map(Notice::toString)
        .containsExactly(
            "101 of 201 iterations of workload \"load\" were interrupted at the end and not"
                + " measured; raise grace(...) to let them finish");
    assertThat(half.warnings()).isEmpty();
  }

  @Test
  void doesNotCompleteFixedIterationsThatRanOutOfTime() {
    ScriptedRun run =
        ScriptedRun.of(LoadProfile.iterations(100).users(2).maxDuration(ofSeconds(10)))
            .seconds(10, s -> s.iterations(4, 0, 500));
    Map<String, Totals> totals =
        Map.of(
            "load",
            TotalsBuilder.builder(run.report().totals()).planned(100).notReached(60).build());

    RunReport report = run.report(end -> end.workloads(totals));

    assertThat(report.verdict()).isEqualTo(Verdict.NOT_COMPLETED);
    assertThat(report.reasons())
        .map(Notice::toString)
        .containsExactly(
            "only 40 of 100 iterations of workload \"load\" started within its maximum duration");
    assertThat(run.report(end -> end.workloads(totals).isTrial(true)).verdict())
        .isEqualTo(Verdict.PASSED);
  }
}
