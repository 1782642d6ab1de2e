package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.p95;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.api.Users;
import io.orcastrike.result.Answer;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests pauses in the responses, both those that the service causes and those that it does not. */
class StallsTest extends Cases {
  private static final Threshold HALF_A_SECOND = p95().eachRequest().below(ofMillis(500));

  @Case
  void reportsAFreezeOfTheServiceAlthoughTheDronesAreOftenLate(int drones) throws Exception {
    run.throttle(ofMillis(150), ofMillis(50), ofSeconds(30));
    plan.load("shoppers", open(20, 30))
        .scenario(
            "buy", it -> call(it, "pay", now() > 14 && now() < 21 ? 21_000 - run.millis() : 20));

    assertThat(stalls(drones))
        .singleElement()
        .satisfies(stall -> assertThat(stall.length()).isBetween(ofSeconds(6), ofSeconds(7)));
  }

  @Case
  void measuresAStallThatBeginsAndEndsWithinSeconds(int drones) throws Exception {
    plan.load("shoppers", open(20, 30))
        .scenario(
            "buy",
            it -> call(it, "pay", now() > 14.4 && now() < 21.4 ? 21_400 - run.millis() : 20));

    assertThat(stalls(drones)).map(Fault.Stall::length).containsExactly(ofSeconds(7));
  }

  @Case
  void doesNotBlameTheServiceForAFreezeOfTheDrones(int drones) throws Exception {
    run.throttle(ofSeconds(7), ofSeconds(14), ofSeconds(20));
    plan.load("shoppers", users(9).hold(ofSeconds(30))).scenario("buy", it -> call(it, "pay", 90));

    assertThat(stalls(drones)).isEmpty();
  }

  @Case
  void reportsNoStallAfterTheLoad(int drones) throws Exception {
    plan.load("shoppers", users(15).hold(ofSeconds(20)))
        .scenario("buy", it -> pay(it, it.user() < 3 && now() > 5));

    assertThat(stalls(drones)).isEmpty();
  }

  @Case
  void endsAStallWithTheLoad(int drones) throws Exception {
    plan.load("shoppers", users(15).hold(ofSeconds(20)))
        .scenario("buy", it -> call(it, "pay", now() > 9.5 ? 15_000 : 100));

    assertThat(stalls(drones))
        .singleElement()
        .satisfies(
            stall -> assertThat(stall.since()).isEqualTo(ofSeconds(10)),
            stall -> assertThat(stall.length()).isEqualTo(ofSeconds(10)));
  }

  @Case
  void failsUsersWhoHangForGoodAlthoughThePlansLimitsAreMet(int drones) throws Exception {
    plan.load("shoppers", users(6).hold(ofSeconds(30)))
        .scenario("buy", it -> pay(it, now() > 20))
        .threshold(FEW_ERRORS)
        .threshold(QUICK.over(ofSeconds(10)));

    RunReport report = assertVerdict(drones, Verdict.FAILED);

    assertThat(failed(report))
        .singleElement()
        .returns(ThresholdResult.Origin.DEFAULT, ThresholdResult::origin)
        .returns(Optional.of("pay"), ThresholdResult::step)
        .returns(Optional.of(ofSeconds(21)), it -> it.period().map(FailurePeriod::from))
        .returns(
            List.of(
                new Fault.Hang(
                    "shoppers", new Fault.Place("buy", "pay", false), ofSeconds(21), true)),
            ThresholdResult::faults);
    assertThat(report.faults(Fault.Stall.class)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"cart, pay", "item, search", "a, b", "login, logout", "home, order"})
  void blamesTheFirstByNameOfTwoStepsThatHangTogether(String first, String second)
      throws Exception {
    plan.load("shoppers", users(6).hold(ofSeconds(30)))
        .scenario(
            "buy",
            it ->
                call(
                    it, it.user() % 2 == 0 ? second : first, now() > 20 ? 30_000 : 100, now() > 20))
        .threshold(FEW_ERRORS);

    assertThat(failed(assertVerdict(1, Verdict.FAILED)))
        .map(ThresholdResult::step)
        .containsOnly(Optional.of(first));
  }

  @Case
  void onlyWarnsOfOneTimeoutAtTheEnd(int drones) throws Exception {
    plan.load("shoppers", users(1).hold(ofSeconds(30))).scenario("buy", it -> pay(it, now() > 20));

    assertThat(assertVerdict(drones, Verdict.PASSED).faults(Fault.Stall.class)).hasSize(1);
  }

  @Case
  void failsASingleUserWhoTimesOutAgain(int drones) throws Exception {
    plan.load("shoppers", users(1).hold(ofSeconds(160)))
        .scenario("buy", it -> pay(it, now() > 120))
        .threshold(FEW_ERRORS);

    assertThat(failed(assertVerdict(drones, Verdict.FAILED)))
        .flatMap(ThresholdResult::faults)
        .filteredOn(Fault.Hang.class::isInstance)
        .hasSize(1);
  }

  @Case
  void leavesAHangToThePlansOwnLimitOnTheErrorsOfThatStep(int drones) throws Exception {
    plan.load("shoppers", users(6).hold(ofSeconds(30)))
        .scenario("buy", it -> pay(it, now() > 20))
        .threshold(Metric.errorRate().step("pay").atMost(1));

    assertThat(assertVerdict(drones, Verdict.PASSED).faults(Fault.Stall.class)).hasSize(1);
  }

  @Case
  void expectsAStallInATimeThatThePlanLeavesOut(int drones) throws Exception {
    loseThirtySeconds().threshold(FEW_ERRORS.from(ofSeconds(60)));

    assertPasses(drones);
  }

  @Case
  void warnsOfAStallInATimeThatALimitOnTimeStillJudges(int drones) throws Exception {
    loseThirtySeconds().threshold(FEW_ERRORS.from(ofSeconds(60))).threshold(QUICK);

    assertThat(assertVerdict(drones, Verdict.PASSED).faults(Fault.Stall.class)).hasSize(1);
  }

  @Case
  void failsUsersWhoLostMuchTimeToAFewTimeouts(int drones) throws Exception {
    loseThirtySeconds().threshold(FEW_ERRORS);

    assertFails(drones, Threshold.Kind.FAILED_TIME);
  }

  private Plan.Builder loseThirtySeconds() {
    return plan.load("shoppers", users(6).hold(ofSeconds(80)))
        .scenario("buy", it -> pay(it, now() > 20 && now() < 25));
  }

  @Case
  void failsAHangWhateverTimeThePlanLetsUsersLose(int drones) throws Exception {
    plan.load("shoppers", users(6).hold(ofSeconds(30)))
        .scenario("buy", it -> pay(it, now() > 20))
        .threshold(Metric.failedTime("shoppers").below(0.5));

    assertThat(reasons(assertVerdict(drones, Verdict.FAILED))).contains("\"pay\" hung");
  }

  @Case
  void failsUsersOfAServiceThatStandsStillForFourSecondsInEveryFifteen(int drones)
      throws Exception {
    freezing(users(5).hold(ofSeconds(60)), 4, 15).threshold(HALF_A_SECOND);

    RunReport report = assertFails(drones, Kind.STALLED_TIME);

    assertThat(failed(report).getFirst().observed().orElseThrow()).isBetween(0.24, 0.27);
    assertThat(report.loadAnswer().firstLine())
        .contains("4 times, at 00:05, 00:20, 00:35 and later", "lost to stalls", "10% by default");
  }

  @Case
  void failsUsersOfAServiceThatStandsStillForHalfOfTheRun(int drones) throws Exception {
    freezing(users(5).hold(ofSeconds(30)), 15, 999).threshold(HALF_A_SECOND);

    Answer answer = assertFails(drones, Kind.STALLED_TIME).loadAnswer();

    assertThat(answer.firstLine()).contains("answered nothing for 15 s, from 00:05");
    assertThat(answer.warnings()).isEmpty();
  }

  /** The server's own schedule of freezes is the judge, on both sides of each limit. */
  @ParameterizedTest
  @CsvSource({
    "3, 0, 10, 60, PASSED",
    "3, 0.3, 10, 60, PASSED",
    "3, 1.8, 10, 60, PASSED",
    "3, 2.4, 10, 60, FAILED",
    "2, 4, 10, 60, PASSED",
    "3, 4, 10, 60, FAILED",
    "3, 4.5, 999, 20, PASSED",
    "3, 6, 999, 20, FAILED",
    "3, 6, 999, 70, PASSED",
    "3, 9, 999, 70, FAILED",
    "3, 120, 999, 200, FAILED",
    "20, 4, 15, 45, FAILED",
    "4, 4, 60, 130, PASSED"
  })
  void countsStallsOfThreeUsersFromTwoSecondsUntilTheyAddUp(
      int users, double length, int every, int seconds, Verdict verdict) throws Exception {
    freezing(users(users).hold(ofSeconds(seconds)), length, every).threshold(HALF_A_SECOND);

    assertVerdict(1, verdict);
  }

  @Case
  void letsThePlanReplaceTheLimitOnStalls(int drones) throws Exception {
    freezing(users(5).hold(ofSeconds(60)), 4, 15)
        .threshold(HALF_A_SECOND)
        .threshold(Metric.stalledTime("shoppers").atMost(0.3));

    assertPasses(drones);
  }

  @Case
  void countsEveryStallForThePlansOwnLimitIfItHasNoneOnTime(int drones) throws Exception {
    freezing(users(5).hold(ofSeconds(60)), 3, 999)
        .threshold(Metric.stalledTime("shoppers").atMost(0));

    assertFails(drones, Kind.STALLED_TIME);
  }

  static Stream<Threshold> limitsThatAllowTheStalls() {
    return Stream.of(
        p95().below(ofSeconds(5)),
        HALF_A_SECOND.from(ofSeconds(54)),
        HALF_A_SECOND.until(ofSeconds(18)),
        p95().step("home").below(ofMillis(500)),
        p95().eachRequest().except("pay").below(ofMillis(500)),
        FEW_ERRORS);
  }

  @ParameterizedTest
  @MethodSource("limitsThatAllowTheStalls")
  void countsNoStallThatExceedsNoLimitOnTime(Threshold limit) throws Exception {
    freezing(users(5).hold(ofSeconds(60)), 4, 15).threshold(limit);

    assertPasses(1);
  }

  @Case
  void letsARequestTakeAsLongAsItsOwnLimitAllows(int drones) throws Exception {
    freezing(users(5).hold(ofSeconds(30)), 4, 15)
        .threshold(p95().below(ofMillis(500)))
        .threshold(p95().step("pay").below(ofSeconds(5)));

    assertPasses(drones);
  }

  @Case
  void countsNoStallInTheWarmUp(int drones) throws Exception {
    freezing(users(5).hold(ofSeconds(20)).warmUp(ofSeconds(15)), 9, 999).threshold(HALF_A_SECOND);

    assertVerdict(drones, Verdict.PASSED);
  }

  @Case
  void countsNoStallInAnExcusedPeriod(int drones) throws Exception {
    freezing(users(5).hold(ofSeconds(40)), 9, 999)
        .threshold(HALF_A_SECOND)
        .disrupt("restart", ofSeconds(5), () -> {})
        .threshold(Metric.recovery("restart").below(ofSeconds(15)));

    assertVerdict(drones, Verdict.PASSED);
  }

  @Case
  void countsNoColdStartEvenBehindAQuickFirstPage(int drones) throws Exception {
    plan.load("shoppers", users(5).hold(ofSeconds(30)))
        .scenario(
            "buy",
            it -> {
              call(it, "home", 20);
              call(it, "pay", Math.max(20, 8_000 - run.millis()));
            })
        .threshold(HALF_A_SECOND);

    assertVerdict(drones, Verdict.PASSED);
  }

  @Case
  void countsNoRequestThatIsAlwaysSlow(int drones) throws Exception {
    plan.load("shoppers", users(5).hold(ofSeconds(60)))
        .scenario(
            "buy",
            it -> {
              for (int i = 0; i < 30; i++) {
                call(it, "home", 20);
              }
              call(it, "export", 6_000);
            })
        .threshold(p95().below(ofMillis(500)));

    assertPasses(drones);
  }

  @Case
  void countsNoFreezeOfTheDrones(int drones) throws Exception {
    run.throttle(ofSeconds(4), ofSeconds(11), ofSeconds(60));
    freezing(users(9).hold(ofSeconds(60)), 0, 999).threshold(HALF_A_SECOND);

    assertThat(run.run(plan.build(), drones).thresholds())
        .extracting(ThresholdResult::kind)
        .doesNotContain(Kind.STALLED_TIME);
  }

  static Stream<Threshold> limitsThatDoNotAllowTheTimeouts() {
    return Stream.of(
        FEW_ERRORS,
        Metric.failedTime("shoppers").atMost(0.19),
        Metric.errorRate().step("home").atMost(0.5));
  }

  /** Otherwise a service would do better by not answering at all. */
  @ParameterizedTest
  @MethodSource("limitsThatDoNotAllowTheTimeouts")
  void countsAStallThatEndsInTimeouts(Threshold limit) throws Exception {
    plan.load("shoppers", users(3).hold(ofSeconds(40)))
        .scenario(
            "buy",
            it -> {
              call(it, "home", 50);
              boolean isDown = now() > 20 && now() < 22;
              call(it, "pay", isDown ? 6_000 : 50, isDown);
            })
        .threshold(HALF_A_SECOND)
        .threshold(limit);

    assertFails(1, Kind.STALLED_TIME);
  }

  /** A service that stands still from 00:05 on, for some seconds in every so many. */
  private Plan.Builder freezing(Users load, double length, int every) {
    return plan.load("shoppers", load)
        .scenario(
            "buy",
            it -> {
              if (it.userState("visited", AtomicBoolean::new).compareAndSet(false, true)) {
                call(it, "home", 20);
              }
              double left = now() < 5 ? 0 : length - (now() - 5) % every;
              call(it, "pay", 20 + Math.round(1e3 * Math.max(0, left)));
              it.pause(ofMillis(100));
            });
  }

  private void pay(Iteration it, boolean timesOut) throws Exception {
    call(it, "pay", timesOut ? 30_000 : 100, timesOut);
  }

  private List<Fault.Stall> stalls(int drones) throws Exception {
    return run.run(plan.build(), drones).faults(Fault.Stall.class);
  }
}
