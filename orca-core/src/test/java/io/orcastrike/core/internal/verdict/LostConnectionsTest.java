package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.lostConnections;
import static io.orcastrike.core.internal.verdict.ScriptedRun.notices;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.ConnectionResult;
import io.orcastrike.result.ConnectionResult.Reason;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.wording.ReportedFault;
import org.junit.jupiter.api.Test;

class LostConnectionsTest {
  private static ScriptedRun losing(long lost, long opened, Threshold... thresholds) {
    return ScriptedRun.of(thresholds)
        .second(s -> s.iterations(10, 0, 5).opened("a", "websocket", opened))
        .idle(2)
        .second(s -> s.lost("a", "websocket", lost, "reset"));
  }

  @Test
  void appliesWithoutConnectionsOnlyIfPlanned() {
    assertThat(losing(0, 0).report().thresholds())
        .extracting(ThresholdResult::kind)
        .doesNotContain(Threshold.Kind.LOST_CONNECTIONS);
    assertThat(losing(0, 0, lostConnections().below(0.1)).state()).isEqualTo(State.NO_DATA);
    assertThat(losing(1, 999, lostConnections().atMost(0)).state()).isEqualTo(State.FAILED);
  }

  @Test
  void namesTheScenarioAndTheCommonestReason() {
    ScriptedRun run =
        losing(7, 10)
            .second(
                s ->
                    s.opened("b", "websocket", 9_000).lost("a", "websocket", 1, "close code 1011"));

    assertThat(notices(run.report()))
        .map(ReportedFault::toString)
        .containsExactly(
            "the share of lost connections of scenario \"a\" was 80%, limit 5% by default;"
                + " it failed from 00:03 (200 arrivals a second) to the end: scenario \"a\" lost 8"
                + " of 10 connections, 7 of them with: reset");
    assertThat(run.period().from()).hasSeconds(3);
  }

  @Test
  void headlineNamesTheScenario() {
    ScriptedRun run = losing(7, 10, lostConnections().atMost(0));
    run.second(s -> s.opened("b", "sse", 10).lost("b", "sse", 3, "reset"));

    assertThat(run.report().loadAnswer().headline())
        .contains("scenario \"a\" lost 7 of 10 connections");
  }

  @Test
  void blamesTargetUnlessDroneWasFrozen() {
    assertThat(losing(0, 10).second(s -> s.late(2_000).lost("a", "websocket", 9, "idle")).state())
        .isEqualTo(State.UNDECIDED);
    assertThat(losing(0, 10).second(s -> s.late(50).lost("a", "websocket", 9, "idle")).state())
        .isEqualTo(State.FAILED);
  }

  @Test
  void lossesAfterFreezeAlsoExcuseTheErrorRate() {
    assertThat(errorRateAfter(2_000, 9)).isEqualTo(State.UNDECIDED);
    assertThat(errorRateAfter(50, 9)).isEqualTo(State.FAILED);
    assertThat(errorRateAfter(2_000, 1)).as("one failure for each loss").isEqualTo(State.FAILED);
  }

  private static State errorRateAfter(long lateMillis, long lost) {
    return losing(0, 10, errorRate().below(0.01))
        .second(s -> s.late(lateMillis).lost("a", "websocket", lost, "idle").iterations(0, 9, 5))
        .state();
  }

  @Test
  void frozenDroneDoesNotExcuseLossesOfAnother() {
    ScriptedRun run =
        new ScriptedRun(Slices.plan(), 2)
            .add(0, Slices.second(0).late(2_000))
            .add(1, Slices.second(0).opened("a", "sse", 10).lost("a", "sse", 9, "reset"));

    assertThat(run.state()).isEqualTo(State.FAILED);
  }

  @Test
  void isInconclusiveIfMissingDataCouldChangeIt() {
    assertThat(losing(0, 10, lostConnections().atMost(0.05)).stateWithMissing(10))
        .isEqualTo(State.INCONCLUSIVE);
  }

  @Test
  void keepsReasonOfOneDroneWhileAnotherFloods() {
    Slices flood = Slices.second(0);
    for (int i = 0; i < 500; i++) {
      flood.lost("a", "sse", 1, "reason " + i);
    }
    ScriptedRun run =
        new ScriptedRun(Slices.plan(), 2)
            .add(0, flood)
            .add(1, Slices.second(0).lost("a", "sse", 2, "reset"));

    ConnectionResult result = run.report().connections().getFirst();

    assertThat(result.lost()).isEqualTo(502);
    assertThat(result.reasons()).hasSizeLessThan(52).startsWith(new Reason(true, "reset", 2));
  }

  @Test
  void namesLossesFirstAndAdvisesHoldIfNoIterationEnds() {
    ScriptedRun run =
        ScriptedRun.of(users(10).hold(ofSeconds(6)).grace(ofSeconds(2)))
            .second(s -> s.opened("a", "sse", 10).lost("a", "sse", 10, "reset"))
            .idle(7)
            .second(s -> s.interrupted(10, 5));

    assertThat(notices(run.report()))
        .map(ReportedFault::toString)
        .satisfiesExactly(
            first -> assertThat(first).contains("lost connections of scenario \"a\" was 100%"),
            second -> assertThat(second).contains("call hold()"));
  }

  @Test
  void doesNotAdviseHoldForAnswersThatWereCutOff() {
    ScriptedRun run =
        ScriptedRun.of(users(10).hold(ofSeconds(6)).grace(ofSeconds(2)))
            .second(s -> s.opened("a", "sse", 10))
            .idle(7)
            .second(s -> s.interruptedAnswers(10, 5));

    assertThat(notices(run.report()).toString()).contains("grace(...)").doesNotContain("hold()");
  }
}
