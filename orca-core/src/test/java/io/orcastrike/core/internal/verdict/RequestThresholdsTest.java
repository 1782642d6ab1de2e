package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.Answer;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.DroneHealthData;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Thresholds on the requests of ten visitors a second, for ten seconds. */
class RequestThresholdsTest {
  private static final LoadProfile USERS = LoadProfile.users(100).hold(ofSeconds(10));
  private static final Threshold RATE = Metric.throughput().above(perSecond(96));
  private static final ArrivalRate LOAD = arrivalRate(perSecond(10)).hold(ofSeconds(10));

  /** Each visitor makes nine requests of 100 ms, and one of 900 ms. */
  private static ScriptedRun shop(Threshold... thresholds) {
    return ScriptedRun.of(LOAD, thresholds)
        .seconds(
            10,
            s ->
                s.iterations(10, 0, 1_800)
                    .requests("page", 90, 0, 100)
                    .requests("pay", 10, 0, 900));
  }

  /** The test catches the failures of a quarter of its requests. */
  private static ScriptedRun carryingOn(Threshold... thresholds) {
    return ScriptedRun.of(LOAD, thresholds)
        .seconds(
            10,
            s -> s.iterations(10, 0, 10).requests("offers", 5, 5, 5).requests("home", 10, 0, 5));
  }

  @Test
  void limitsAllRequestsTogether() {
    assertThat(shop(Metric.p90().below(ofMillis(300))).state()).isEqualTo(State.PASSED);
    assertThat(shop(Metric.p95().scenario("a").below(ofMillis(300))).state())
        .isEqualTo(State.FAILED);
    assertThat(shop(Metric.throughput().above(perSecond(1))).result().observed()).hasValue(100);
  }

  @Test
  void namesTheWorstOfEachRequest() {
    assertThat(shop(Metric.p50().eachRequest().below(ofMillis(950))).state())
        .isEqualTo(State.PASSED);
    assertThat(shop(Metric.p50().eachRequest().below(ofMillis(50))).result())
        .returns(State.FAILED, ThresholdResult::state)
        .returns("worst: \"pay\"; also failed: \"page\"", ThresholdResult::explanation);
  }

  @Test
  void isOnlyRoughIfOneRequestFailedAndAnotherIsUndecided() {
    ScriptedRun run =
        ScriptedRun.of(LOAD, Metric.p95().eachRequest().below(ofMillis(300)))
            .seconds(
                10,
                s ->
                    s.iterations(10, 0, 1_202)
                        .requests("page", 10, 0, 302)
                        .requests("pay", 10, 0, 900)
                        .late(10));

    assertThat(run.result().requests())
        .map(ThresholdResult::state)
        .containsExactly(State.FAILED, State.UNDECIDED);
    assertThat(run.report().validity()).isEqualTo(Validity.UNDECIDED);
    assertThat(run.report().loadAnswer().trust()).isEqualTo(Answer.Trust.ROUGH);
  }

  @Test
  void checksWindowsOfARequestThatAppearsLate() {
    ScriptedRun run =
        ScriptedRun.of(
                LOAD, Metric.p50().eachRequest().below(ofMillis(300)).over(ofSeconds(2)).abort())
            .seconds(5, s -> s.iterations(10, 0, 10).requests("home", 10, 0, 10))
            .second(s -> s.requests("pay", 10, 0, 900));

    assertThat(run.aborts()).isTrue();
    assertThat(run.period().from()).hasSeconds(5);
  }

  @Test
  void doesNotAbortBecauseTheFirstJourneysToEndAreThoseThatFailed() {
    ScriptedRun run =
        ScriptedRun.of(LOAD, Metric.errorRate().below(0.05).abort())
            .seconds(8, s -> s.load(10, 10, 0).requests("page", 100, 0, 10))
            .second(s -> s.iterations(0, 3, 500).requests("page", 100, 3, 10).oldest(9_000));

    assertThat(run.aborts()).isFalse();
  }

  @Test
  void failsRequestsThatTheTestCatches() {
    assertThat(carryingOn().verdict()).isEqualTo(Verdict.FAILED);
    ThresholdResult result = carryingOn(Metric.errorRate().below(0.01)).result();
    assertThat(result.observed()).hasValue(0.25);
    assertThat(result.explanation()).isEqualTo("50 of 200 requests of the run failed");
  }

  @Test
  void abortsIfIterationsWithoutStepsFailSlowly() {
    ScriptedRun run =
        ScriptedRun.of(LOAD, Metric.errorRate().below(0.01).abort())
            .seconds(5, s -> s.load(10, 10, 0).oldest(2_000))
            .second(s -> s.iterations(0, 10, 5_000).error("", 10).oldest(4_000));

    assertThat(run.aborts()).isTrue();
  }

  @Test
  void doesNotExcuseASlowTargetByAShortPauseEveryFewSeconds() {
    assertThat(afterPauses(120, Metric.p95().step("page")).state()).isEqualTo(State.FAILED);
    assertThat(afterPauses(120, Metric.p95()).state()).isEqualTo(State.FAILED);
    assertThat(afterPauses(120, Metric.mean().step("page")).state()).isEqualTo(State.FAILED);
  }

  @Test
  void excusesTheSecondAfterALongPause() {
    assertThat(afterPauses(400, Metric.p95().step("page")).state()).isEqualTo(State.UNDECIDED);
  }

  @Test
  void excusesAFewSlowRequestsInTheSecondAfterAShortPause() {
    Distribution wakeUps = wakeUps(120);
    ScriptedRun run =
        ScriptedRun.of(LOAD, Metric.max().step("page").below(ofMillis(20)))
            .second(s -> s.generator(Distribution.EMPTY, wakeUps, DroneHealthData.UNKNOWN, false))
            .second(s -> s.requests("page", 4_600, 0, 1))
            .second(s -> s.requests("page", 4_600, 0, 1).requests("page", 400, 0, 120));

    assertThat(run.state()).isEqualTo(State.UNDECIDED);
  }

  @Test
  void doesNotBlameTheTargetForUsersWhosePausesEndLate() {
    assertThat(thinking(0).verdict()).isEqualTo(Verdict.FAILED);
    assertThat(thinking(70).state()).isEqualTo(State.UNDECIDED);
    assertThat(thinking(70).report().reasons())
        .noneMatch(reason -> reason.contains("of their time to Orca's delays"));
    assertThat(thinking(200).report().reasons())
        .anyMatch(reason -> reason.contains("lost up to 19% of their time to Orca's delays"));
  }

  @Test
  void doesNotFailAWindowForUsersWhosePausesEndLate() {
    Threshold windowed = RATE.over(ofSeconds(3));

    assertThat(thinking(USERS, windowed, 0).verdict()).isEqualTo(Verdict.FAILED);
    assertThat(thinking(USERS, windowed, 70).state()).isEqualTo(State.UNDECIDED);
  }

  @Test
  void latePausesDoNotReduceTheLoadOfArrivals() {
    var arrivals = LoadProfile.arrivalRate(perSecond(93)).hold(ofSeconds(10));

    assertThat(thinking(arrivals, RATE, 200).state()).isEqualTo(State.FAILED);
  }

  /** A hundred users think for a second, and make 93 requests a second instead of 96. */
  private static ScriptedRun thinking(long lateMillis) {
    return thinking(USERS, RATE, lateMillis);
  }

  private static ScriptedRun thinking(LoadProfile load, Threshold threshold, long lateMillis) {
    ScriptedRun run = ScriptedRun.of(load, threshold);
    for (long pauses = 93; pauses <= 930; pauses += 93) {
      long soFar = pauses;
      run.second(
          s -> s.iterations(93, 0, 0).requests("page", 93, 0, 0).late(0).paused(soFar, lateMillis));
    }
    return run;
  }

  /** Returns the wake-ups that a single pause delays. */
  private static Distribution wakeUps(long millis) {
    DistributionBuilder wakeUps = new DistributionBuilder();
    LongStream.iterate(millis, late -> late > 0, late -> late - 10)
        .forEach(late -> wakeUps.record(late * 1_000));
    return wakeUps.build();
  }

  /** Requests take 100 ms against a limit of 20, and the drone stops in every other second. */
  private static ScriptedRun afterPauses(long millis, Metric.Latency metric) {
    Distribution wakeUps = wakeUps(millis);
    ScriptedRun run = ScriptedRun.of(LOAD, metric.below(ofMillis(20)));
    for (int i = 0; i < 5; i++) {
      run.second(
              s ->
                  s.requests("page", 1_000, 0, 100)
                      .generator(Distribution.EMPTY, wakeUps, DroneHealthData.UNKNOWN, false))
          .second(s -> s.requests("page", 1_000, 0, 100));
    }
    return run;
  }

  @Test
  void doesNotExcuseALowRateByStallsAfterTheLoad() {
    ScriptedRun run =
        shop(Metric.throughput().step("pay").above(perSecond(15))).seconds(5, s -> s.late(900));

    assertThat(run.state()).isEqualTo(State.FAILED);
  }

  @Test
  void letsNoThresholdChangeAnother() {
    Threshold offers = Metric.errorRate().step("offers").atMost(0.6);
    ScriptedRun run =
        carryingOn(
            offers, Metric.errorRate().below(0.01), Metric.errorRate().eachRequest().below(0.01));
    assertThat(run.report().thresholds())
        .map(each -> each.observed().orElseThrow())
        .containsExactly(0.5, 0.25, 0.5);
    assertThat(run.verdict()).isEqualTo(Verdict.FAILED);
  }

  @Test
  void saysThatAThroughputLeavesOutWhatEndedAfterTheLoad() {
    ScriptedRun run =
        shop(Metric.throughput().step("leave").above(perSecond(1)))
            .second(s -> s.requests("leave", 100, 0, 5));
    assertThat(run.notices())
        .containsExactly(
            "throughput of \"leave\" was 0/s, minimum 1/s: 100 of 100 ended after the load, which a"
                + " throughput leaves out");
  }

  @Test
  void letsAGroupStandForARequestOfTheSameNameInsideIt() {
    SeriesKey request =
        ScriptedRun.key(SeriesKey.Kind.REQUEST, "pay", "pay", IterationOutcome.SUCCEEDED);
    SeriesKey group = ScriptedRun.key(SeriesKey.Kind.GROUP, "", "pay", IterationOutcome.SUCCEEDED);
    ScriptedRun run =
        ScriptedRun.of(
                LOAD,
                Metric.count().step("pay").atLeast(1),
                Metric.count().eachRequest().atLeast(1))
            .seconds(10, s -> s.iterations(10, 0, 5).series(request, 20, 2).series(group, 10, 5));
    assertThat(run.report().thresholds())
        .map(each -> each.observed().orElseThrow())
        .containsExactly(100.0, 200.0);
  }
}
