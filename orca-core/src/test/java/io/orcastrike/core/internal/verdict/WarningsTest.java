package io.orcastrike.core.internal.verdict;

import static io.orcastrike.core.internal.verdict.ScriptedRun.notices;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Users;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.result.internal.wording.ReportedFaults;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class WarningsTest {
  private static final Users USERS = LoadProfile.users(10).hold(ofSeconds(60));

  @Test
  void warnsOfScenariosThatNeverRan() {
    SeriesKey warm = new SeriesKey("load", "b", "", IterationOutcome.SUCCEEDED, true);
    ScriptedRun run = ScriptedRun.of().second(s -> s.iterations(10, 0, 5).series(warm, 1, 5));

    assertThat(run.report().warnings())
        .containsExactly(
            "scenario \"b\" of workload \"load\" never ran after the warm-up; raise the load, or"
                + " the weight of scenario \"b\"",
            "scenario \"c\" of workload \"other\" never ran; raise the load, or the weight of"
                + " scenario \"c\"");
    assertThat(run.report(end -> end.failure(Optional.of("d1 was lost"))).warnings()).isEmpty();
  }

  @Test
  void doesNotBlameTheWeightsIfTheRunEndedInItsWarmUp() {
    SeriesKey warm = new SeriesKey("load", "b", "", IterationOutcome.SUCCEEDED, true);

    assertThat(ScriptedRun.of().second(s -> s.series(warm, 1, 5)).report().warnings())
        .anyMatch(text -> text.startsWith("scenario \"c\" of workload \"other\" never ran;"))
        .noneMatch(text -> text.startsWith("scenario \"b\""));
  }

  private static RunReport endedHolds(long early, long opened) {
    return ScriptedRun.of(USERS)
        .second(
            s ->
                s.iterations(10, 0, 5)
                    .opened("a", "grpc", opened)
                    .ended("a", "grpc", opened)
                    .counter("grpc holds ended early", early))
        .report();
  }

  @Test
  void warnsIfTheTargetEndsHeldConnectionsButNotIfOthersFinish() {
    RunReport report = endedHolds(3, 60);

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(notices(report))
        .isEqualTo(new ReportedFaults(report).warnings())
        .map(ReportedFault::toString)
        .containsExactly(
            "the target ended 3 of 60 grpc connections that the test was holding; look in the"
                + " service's log for why it ended the connections");
    assertThat(endedHolds(3, 61).warnings()).isEmpty();
    assertThat(endedHolds(2, 2).warnings()).isEmpty();
    assertThat(endedHolds(0, 60).warnings()).isEmpty();
  }

  @Test
  void warnsBesideTheVerdictAboutDuplicateReplies() {
    RunReport report =
        ScriptedRun.of(USERS)
            .second(s -> s.iterations(10, 0, 5).counter("duplicate replies", 1))
            .report();

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(notices(report))
        .map(ReportedFault::toString)
        .containsExactly(
            "1 duplicate reply arrived; check whether the service" + " handled a request twice");
  }

  /** After ten seconds of normal calls, nothing finishes for a while. */
  private static RunReport stall(long normalMillis, int seconds, long lateMillis) {
    long millis = seconds * 1_000L + 400;
    return ScriptedRun.of(USERS)
        .seconds(10, s -> s.iterations(10, 0, normalMillis).step("get", 10, 0, normalMillis))
        .seconds(seconds, s -> s.late(lateMillis))
        .second(s -> s.iterations(10, 0, millis).step("get", 10, 0, millis))
        .seconds(
            49 - seconds, s -> s.iterations(10, 0, normalMillis).step("get", 10, 0, normalMillis))
        .report();
  }

  @Test
  void warnsAboutLongStall() {
    RunReport report = stall(100, 6, 0);

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(notices(report))
        .isEqualTo(new ReportedFaults(report).warnings())
        .map(ReportedFault::toString)
        .containsExactly(
            "workload \"load\" stalled for 6 s from 00:10, while \"get\" waited"
                + " for a response");
  }

  @Test
  void ignoresShortTypicalOrGeneratorStalls() {
    assertThat(stall(100, 4, 0).warnings()).isEmpty();
    assertThat(stall(3_000, 15, 0).warnings()).isEmpty();
    assertThat(stall(100, 20, 20_000).warnings()).noneMatch(it -> it.contains("stalled"));
  }

  @Test
  void warnsOfACheckThatMostlyFailsInOneScenarioUnlessThePlanLimitsIt() {
    UnaryOperator<Slices> mostly =
        s -> s.iterations(10, 0, 5).check("a", "ok", 4, 6).check("b", "ok", 190, 0);
    assertThat(ScriptedRun.of(USERS).second(mostly).notices())
        .containsExactly("check \"ok\" failed 6 of 200 times");
    assertThat(ScriptedRun.of(USERS, Metric.checkRate("ok").atLeast(0.1)).second(mostly).notices())
        .isEmpty();
  }

  @Test
  void namesChecksThatEachFailedOnceInTheFirstLine() {
    assertThat(failOnce(10).report().loadAnswer().headline())
        .contains(", but check \"item 0\" failed 1 of 1 times; ")
        .endsWith(" and 7 more");
  }

  private static ScriptedRun failOnce(int checks) {
    return ScriptedRun.of(USERS)
        .second(
            s -> {
              Slices second = s.iterations(10, 0, 5);
              for (int i = 0; i < checks; i++) {
                second = second.check("a", "item " + i, 0, 1);
              }
              return second;
            });
  }

  /** The test catches the failures of a group, whose many requests all succeed. */
  private static ScriptedRun polls(int succeeded, int failed, Threshold... thresholds) {
    SeriesKey good = ScriptedRun.key(SeriesKey.Kind.GROUP, "", "job", IterationOutcome.SUCCEEDED);
    SeriesKey bad = ScriptedRun.key(SeriesKey.Kind.GROUP, "", "job", IterationOutcome.FAILED);
    SeriesKey unnamed = ScriptedRun.key(SeriesKey.Kind.UNTIMED, "", "", IterationOutcome.FAILED);
    return ScriptedRun.of(USERS, thresholds)
        .second(
            s ->
                s.iterations(succeeded + failed, 0, 5)
                    .requests("status", 1_000, 0, 1)
                    .series(good, succeeded, 5)
                    .series(bad, failed, 5)
                    .error("job", failed)
                    .series(unnamed, failed, 0));
  }

  @Test
  void namesAFailedPollThatALimitOnAllRequestsHardlyNotices() {
    Threshold fewErrors = Metric.errorRate().below(0.01);

    assertThat(polls(4, 6, fewErrors).verdict()).isEqualTo(Verdict.PASSED);
    assertThat(polls(4, 6, fewErrors).notices())
        .containsExactly("\"job\" failed 6 of 10 times: broken");
    assertThat(polls(9, 1, fewErrors).notices()).hasSize(1);
    assertThat(polls(9, 1, Metric.errorRate().step("job").below(0.2)).notices()).isEmpty();
  }
}
