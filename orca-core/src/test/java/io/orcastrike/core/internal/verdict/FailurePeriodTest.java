package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When, and at which load, a threshold failed, and whether the service recovered. */
class FailurePeriodTest {
  private static final Threshold P95 = Metric.p95().below(ofMillis(100));
  private static final LoadProfile RAMP =
      LoadProfile.arrivalRate(perSecond(0)).rampTo(perSecond(200), ofSeconds(100));
  private static final LoadProfile USERS = LoadProfile.users(40).hold(ofSeconds(60));
  private static final UnaryOperator<Slices> GOOD = s -> s.iterations(100, 0, 10);
  private static final UnaryOperator<Slices> SLOW = s -> s.iterations(100, 0, 500);

  private static final UnaryOperator<Slices> DOWN = s -> s.iterations(0, 100, 10);
  private static final Threshold ERRORS = Metric.errorRate().below(0.01);

  /** Returns the first 20 s of a minute of load, of which the second half had only errors. */
  private static ScriptedRun afterOutage(Threshold... others) {
    Threshold[] all = Stream.concat(Stream.of(ERRORS), Stream.of(others)).toArray(Threshold[]::new);
    return ScriptedRun.of(USERS, all).seconds(10, GOOD).seconds(10, DOWN);
  }

  private static void assertPeriod(ThresholdResult result, int from, int until) {
    assertThat(result.period().orElseThrow())
        .as(result.expression())
        .returns(ofSeconds(from), FailurePeriod::from)
        .returns(Optional.of(ofSeconds(until)), FailurePeriod::until);
  }

  @Test
  void namesWhereARampBrokeAlthoughTheWholeRunCrossesLater() {
    Threshold median = Metric.p50().below(ofMillis(100));
    for (Threshold threshold : List.of(P95, median, median.abort())) {
      assertThat(ScriptedRun.of(RAMP, threshold).seconds(40, GOOD).seconds(60, SLOW).period())
          .as("%s", threshold)
          .returns(ofSeconds(40), FailurePeriod::from)
          .returns(Optional.empty(), FailurePeriod::until)
          .returns(0L, FailurePeriod::users)
          .returns(false, FailurePeriod::recovered)
          .satisfies(it -> assertThat(it.arrivalRate()).isCloseTo(81, within(1e-6)));
    }
  }

  @Test
  void leavesOutASlowStartThatTheAllowanceCoversButAMaximumHasNone() {
    ScriptedRun run =
        ScriptedRun.of(RAMP, P95, Metric.max().below(ofMillis(100)))
            .second(SLOW)
            .seconds(39, GOOD)
            .seconds(50, SLOW)
            .seconds(10, GOOD);

    assertPeriod(run.result("p95"), 40, 90);
    assertPeriod(run.result("max"), 0, 90);
  }

  @Test
  void joinsTwoOutagesUnlessTheTimeBetweenThemMakesUpForOne() {
    IntFunction<ThresholdResult> apart =
        seconds ->
            ScriptedRun.of(RAMP, P95)
                .second(SLOW)
                .seconds(seconds, GOOD)
                .seconds(9, SLOW)
                .seconds(10, GOOD)
                .result();

    assertPeriod(apart.apply(18), 0, 28);
    assertPeriod(apart.apply(20), 21, 30);
  }

  @Test
  void givesNoPeriodToAThresholdThatPassed() {
    assertThat(ScriptedRun.of(RAMP, P95).second(SLOW).seconds(99, GOOD).result().period())
        .isEmpty();
  }

  @Test
  void givesAMeanItsFirstFailingWindowsOrNoPeriod() {
    Threshold mean = Metric.mean().below(ofMillis(100));
    ScriptedRun run =
        ScriptedRun.of(USERS, mean, mean.over(ofSeconds(4)))
            .seconds(20, GOOD)
            .seconds(10, SLOW)
            .seconds(15, GOOD)
            .seconds(15, SLOW);

    assertThat(run.state()).isEqualTo(State.FAILED);
    assertThat(run.result().period()).isEmpty();
    assertPeriod(run.report().thresholds().get(1), 17, 33);
  }

  @Test
  void givesEachRequestItsOwnPeriodAndShowsThatOfTheWorst() {
    ThresholdResult result =
        ScriptedRun.of(USERS, Metric.p95().eachRequest().below(ofMillis(100)))
            .seconds(5, s -> s.requests("home", 10, 0, 200).requests("pay", 10, 0, 10))
            .seconds(5, s -> s.requests("home", 10, 0, 10).requests("pay", 10, 0, 900))
            .seconds(5, s -> s.requests("home", 10, 0, 10).requests("pay", 10, 0, 10))
            .result();

    assertThat(result.step()).hasValue("pay");
    assertPeriod(result, 5, 10);
    assertPeriod(result.requests().getLast(), 0, 5);
  }

  @Test
  void recoversOnlyIfThePeriodEndedFiveSecondsBeforeTheLoad() {
    assertThat(afterOutage().seconds(35, DOWN).seconds(5, GOOD).period().recovered()).isTrue();
    assertThat(afterOutage().seconds(36, DOWN).seconds(4, GOOD).period().recovered()).isFalse();
  }

  @Test
  void countsBackFromWhereTheLoadWasStopped() {
    UnaryOperator<Slices> draining = s -> GOOD.apply(s).stopped(24);

    assertThat(afterOutage().seconds(5, GOOD).period().recovered()).isTrue();
    assertThat(afterOutage().seconds(4, GOOD).seconds(9, draining).period().recovered()).isFalse();
  }

  @Test
  void doesNotRecoverWhileAnotherLimitIsBroken() {
    assertThat(afterOutage(P95).seconds(35, SLOW).seconds(5, GOOD).period().recovered()).isTrue();
    assertThat(afterOutage(P95).seconds(39, GOOD).second(SLOW).period().recovered()).isFalse();
  }

  @Test
  void doesNotRecoverWhileADefaultIsBroken() {
    ScriptedRun run =
        ScriptedRun.of(USERS, P95)
            .seconds(10, SLOW)
            .seconds(45, GOOD)
            .seconds(5, s -> s.iterations(90, 10, 10));

    assertThat(run.period().recovered()).isFalse();
  }

  @Test
  void doesNotRecoverIfTheFewLastCallsOfARequestFailed() {
    ScriptedRun run =
        ScriptedRun.of(USERS)
            .seconds(20, s -> GOOD.apply(s).requests("pay", 0, 1, 10))
            .seconds(30, s -> GOOD.apply(s).requests("pay", 1, 0, 10))
            .seconds(8, GOOD)
            .seconds(2, s -> GOOD.apply(s).requests("pay", 0, 1, 10));

    assertThat(run.result("errorRate(scenario a, step pay)").period().orElseThrow().recovered())
        .isFalse();
  }

  @Test
  void doesNotRecoverWhileTooFewRequestsSucceed() {
    Threshold minimum = Metric.throughput().above(perSecond(50));
    UnaryOperator<Slices> few = s -> s.iterations(10, 0, 10);

    assertThat(afterOutage(minimum).seconds(40, GOOD).period().recovered()).isTrue();
    assertThat(afterOutage(minimum).seconds(35, GOOD).seconds(5, few).period().recovered())
        .isFalse();
    assertThat(
            afterOutage(minimum.until(ofSeconds(55)))
                .seconds(35, GOOD)
                .seconds(5, few)
                .period()
                .recovered())
        .as("a ramp down that the limit leaves out")
        .isTrue();
  }

  @Test
  void doesNotRecoverIfNothingAnswersUntilTheLoadHasEnded() {
    assertThat(afterOutage().seconds(35, GOOD).idle(5).second(GOOD).period().recovered()).isFalse();
  }

  @Test
  void doesNotRecoverIfTheLastRequestsAreTooSlowAfterTheLoad() {
    assertThat(afterOutage(P95).seconds(40, GOOD).idle(9).second(SLOW).period().recovered())
        .isFalse();
  }

  @Test
  void doesNotTakeTheEndOfAThresholdsPeriodForRecovery() {
    Threshold early = P95.until(ofSeconds(20));
    ScriptedRun slow = ScriptedRun.of(USERS, early).seconds(10, GOOD).seconds(50, SLOW);

    assertPeriod(slow.result(), 10, 20);
    assertThat(slow.period().recovered()).isFalse();
    assertThat(
            ScriptedRun.of(USERS, early).seconds(10, SLOW).seconds(50, GOOD).period().recovered())
        .isTrue();
  }

  @Test
  void doesNotRecoverIfDataIsMissing() {
    RunReport report = afterOutage().seconds(40, GOOD).report(end -> end.complete(false));

    assertThat(report.thresholds().getFirst().period().orElseThrow().recovered()).isFalse();
  }

  @Test
  void timesEveryDefaultOnFailures() {
    AtomicLong lost = new AtomicLong();
    ScriptedRun run =
        ScriptedRun.of(USERS)
            .seconds(20, GOOD)
            .seconds(
                40,
                s ->
                    s.iterations(0, 100, 400)
                        .step("pay", 0, 100, 5)
                        .error("pay", 100)
                        .check("a", "ok", 0, 9)
                        .users(43)
                        .lostToFailures(lost.addAndGet(40_000)));

    assertThat(run.report().thresholds())
        .filteredOn(result -> result.state() == State.FAILED)
        .hasSize(3)
        .allSatisfy(
            result ->
                assertThat(result.period().orElseThrow())
                    .as(result.expression())
                    .returns(ofSeconds(20), FailurePeriod::from)
                    .returns(Optional.empty(), FailurePeriod::until)
                    .returns(40L, FailurePeriod::users));
  }

  @Test
  void timesASlowdown() {
    ScriptedRun run =
        ScriptedRun.of(RAMP)
            .seconds(50, GOOD)
            .idle(3)
            .seconds(47, s -> s.iterations(100, 0, 3_000));

    assertThat(((Fault.Slowdown) run.result("slowdown").faults().getFirst()).since().toSeconds())
        .isBetween(48L, 53L);
  }

  @Test
  void namesTheLoadOfAllWorkloadsAndNoneAfterTheirEnd() {
    Plan plan =
        Plan.named("plan")
            .load("load", RAMP)
            .scenario("a", _ -> {})
            .load("other", USERS)
            .scenario("b", _ -> {})
            .threshold(P95)
            .build();

    FailurePeriod during = new ScriptedRun(plan, 1).seconds(40, GOOD).seconds(9, SLOW).period();
    FailurePeriod after = new ScriptedRun(plan, 1).seconds(102, GOOD).seconds(9, SLOW).period();

    assertThat(during.arrivalRate()).isCloseTo(81, within(1e-6));
    assertThat(during.users()).isEqualTo(40);
    assertThat(after.arrivalRate()).isZero();
    assertThat(after.users()).isZero();
  }

  @Test
  void listsBurstsInsideAndOutsideThePeriod() {
    ScriptedRun run = ScriptedRun.of(USERS, P95);
    for (int gap : new int[] {3, 5, 40}) {
      run.seconds(gap, GOOD).seconds(2, SLOW);
    }

    assertPeriod(run.result(), 3, 12);
    assertThat(run.period().bursts()).containsExactly(ofSeconds(3), ofSeconds(10), ofSeconds(52));
  }

  @Test
  void listsNoBurstsForAnOutageAndABlipOutsideItsPeriod() {
    ScriptedRun run =
        afterOutage().seconds(20, GOOD).second(s -> s.iterations(90, 10, 10)).seconds(19, GOOD);

    assertPeriod(run.result(), 10, 20);
    assertThat(run.period().bursts()).isEmpty();
  }

  @Test
  void listsBurstsOfAnySizeThatThePeriodJoinsAcrossALongCalm() {
    for (int[] lengths : new int[][] {{1, 12}, {12, 1}, {15, 15}}) {
      ScriptedRun run = ScriptedRun.of(USERS, ERRORS).seconds(3, GOOD).seconds(lengths[0], DOWN);
      run.seconds(41 - lengths[0], GOOD).seconds(lengths[1], DOWN).seconds(16 - lengths[1], GOOD);

      assertThat(run.period().bursts()).containsExactly(ofSeconds(3), ofSeconds(44));
    }
  }

  @Test
  void listsNoBurstsIfALongOneLastsToTheEnd() {
    ScriptedRun run =
        ScriptedRun.of(USERS, ERRORS).seconds(3, GOOD).seconds(2, DOWN).seconds(25, GOOD);

    assertThat(run.seconds(30, DOWN).period().bursts()).isEmpty();
  }

  @Test
  void measuresNoCalmFromABlip() {
    ScriptedRun run =
        ScriptedRun.of(USERS, ERRORS).second(s -> s.iterations(98, 2, 10)).seconds(24, GOOD);
    run.seconds(15, DOWN).seconds(6, GOOD).seconds(12, DOWN).seconds(2, GOOD);

    assertThat(run.period().bursts()).isEmpty();
  }

  @Test
  void listsNoBurstsForALongOutageWithAShortBreak() {
    ScriptedRun run = ScriptedRun.of(USERS, ERRORS).seconds(25, DOWN).seconds(10, GOOD);

    assertThat(run.seconds(25, DOWN).period().bursts()).isEmpty();
  }

  @Test
  void takesWavesOfTimeoutsForOneFailure() {
    ScriptedRun run = ScriptedRun.of(USERS, ERRORS).seconds(30, GOOD);

    assertThat(run.idle(9).second(DOWN).idle(9).second(DOWN).period().bursts()).isEmpty();
  }
}
