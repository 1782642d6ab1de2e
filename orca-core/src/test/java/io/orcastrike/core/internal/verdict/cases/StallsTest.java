package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.p95;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests pauses in the responses, both those that the service causes and those that it does not. */
class StallsTest extends Cases {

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
        .threshold(QUICK.over(ofSeconds(10)).byCount());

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

  /** The server's own schedule of freezes is the judge. */
  @ParameterizedTest
  @CsvSource({"0, 15, 0", "1, 15, 0", "3, 999, 0.05", "4, 15, 0.267", "30, 999, 0.5"})
  void addsUpStallsOfTwoSecondsOrMore(int length, int every, double share) throws Exception {
    plan.load("shoppers", users(5).hold(ofSeconds(60)))
        .scenario("buy", it -> call(it, "pay", 100 + frozen(5.3, length, every)))
        .threshold(Metric.stalledTime("shoppers").atMost(0.9));

    assertThat(assertVerdict(1, Verdict.PASSED).thresholds().getFirst().observed())
        .hasValueCloseTo(share, within(0.01));
  }

  @Case
  void judgesTheStalledTimeWhateverTheLimitsOnTimeCover(int drones) throws Exception {
    plan.load("shoppers", users(5).hold(ofSeconds(20)))
        .scenario(
            "buy",
            it -> {
              call(it, "home", 100);
              call(it, "pay", 100 + frozen(5, 8, 999));
            })
        .threshold(Metric.stalledTime("shoppers").atMost(0))
        .threshold(p95().step("home").below(ofMillis(500)));

    assertFails(drones, Kind.STALLED_TIME);
  }

  private void pay(Iteration it, boolean timesOut) throws Exception {
    call(it, "pay", timesOut ? 30_000 : 100, timesOut);
  }

  private List<Fault.Stall> stalls(int drones) throws Exception {
    return run.run(plan.build(), drones).faults(Fault.Stall.class);
  }
}
