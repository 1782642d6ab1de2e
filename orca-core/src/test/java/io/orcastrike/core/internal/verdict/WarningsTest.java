package io.orcastrike.core.internal.verdict;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Users;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Notice;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WarningsTest {
  private static final Users USERS = LoadProfile.users(10).hold(ofSeconds(60));

  private static RunReport poolWait(long millis) {
    return ScriptedRun.of(USERS)
        .second(
            s ->
                s.iterations(10, 0, 100)
                    .step("get", 10, 0, 100)
                    .series(
                        Slices.key("a", "", IterationOutcome.SUCCEEDED)
                            .withStep(SeriesKey.Kind.PHASE, "get", "get > pool wait"),
                        10,
                        millis))
        .report();
  }

  @Test
  void namesTheSettingIfMostTimeWasSpentWaitingForAConnection() {
    assertThat(poolWait(40).warnings()).isEmpty();
    assertThat(poolWait(80).reasons())
        .isEqualTo(poolWait(80).warnings())
        .map(Notice::toString)
        .containsExactly(
            "80% of the time was spent waiting for one of Orca's own connections; unless"
                + " the target stalled, raise sharedConnections or connectionsPerUser");
  }

  @Test
  void warnsOfScenariosThatNeverRan() {
    SeriesKey warm = new SeriesKey("load", "b", "", IterationOutcome.SUCCEEDED, true);
    ScriptedRun run = ScriptedRun.of().second(s -> s.iterations(10, 0, 5).series(warm, 1, 5));

    assertThat(run.report().warnings())
        .map(Notice::toString)
        .containsExactly(
            "scenario \"b\" of workload \"load\" never ran after the warm-up; raise its weight or"
                + " the load",
            "scenario \"c\" of workload \"other\" never ran; raise its weight or the load");
    assertThat(run.report(end -> end.failure(Optional.of("d1 was lost"))).warnings()).isEmpty();
  }

  private static List<String> failures(int first, int second) {
    return new ScriptedRun(ScriptedRun.plan(USERS), 2)
            .add(0, Slices.second(0).iterations(100 - first, first, 5))
            .add(1, Slices.second(0).iterations(100 - second, second, 5))
            .report()
            .warnings()
            .stream()
            .map(Notice::toString)
            .toList();
  }

  @Test
  void namesADroneThatHasNearlyAllTheErrors() {
    assertThat(failures(2, 50))
        .containsExactly(
            "50 of 52 failed iterations ran on d2; check its network and configuration");
    assertThat(failures(6, 50)).isEmpty();
    assertThat(failures(0, 9)).isEmpty();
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
    assertThat(report.reasons())
        .isEqualTo(report.warnings())
        .map(Notice::toString)
        .containsExactly(
            "the target ended 3 of 60 grpc connections that the test was holding; a normal end is"
                + " not a loss, so check its log and its timeouts");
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
    assertThat(report.reasons())
        .map(Notice::toString)
        .containsExactly(
            "1 duplicate reply arrived; duplicates are not errors, so check whether the target"
                + " handled a request twice");
  }

  /** After ten seconds of normal calls, nothing finishes for a while. */
  private static RunReport stall(long normalMillis, int seconds, long lateMillis) {
    long millis = seconds * 1_000L + 400;
    return ScriptedRun.of(USERS)
        .seconds(10, s -> s.iterations(10, 0, normalMillis).step("get", 10, 0, normalMillis))
        .seconds(seconds, s -> s.late(lateMillis))
        .second(s -> s.iterations(10, 0, millis).step("get", 10, 0, millis))
        .seconds(10, s -> s.iterations(10, 0, normalMillis).step("get", 10, 0, normalMillis))
        .report();
  }

  @Test
  void warnsAboutLongStall() {
    RunReport report = stall(100, 6, 0);

    assertThat(report.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(report.reasons())
        .isEqualTo(report.warnings())
        .map(Notice::toString)
        .containsExactly(
            "workload \"load\" stalled: nothing finished from 00:10 to 00:16, while step \"get\" of"
                + " \"a\" waited for a response");
  }

  @Test
  void failsAStallThatTakesAThirdOfTheLoad() {
    assertThat(stall(100, 11, 0).reasons().getFirst().toString()).contains("failedTime");
  }

  @Test
  void ignoresShortTypicalOrGeneratorStalls() {
    assertThat(stall(100, 4, 0).warnings()).isEmpty();
    assertThat(stall(3_000, 20, 0).warnings()).isEmpty();
    assertThat(stall(100, 20, 5_000).warnings()).isEmpty();
  }
}
