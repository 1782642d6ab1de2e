package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.count;
import static io.orcastrike.api.Metric.failedTime;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.throughput;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.Feeder;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Users;
import io.orcastrike.core.internal.leader.SimulatedRun;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Ending a run because its users have left improves neither its verdict nor any threshold, and
 * loses no request. Each plan runs twice on three drones, once until its planned end.
 */
@Timeout(120)
class EarlyEndLawTest {
  private static final Users SIX = users(6).hold(ofSeconds(40));

  @ParameterizedTest
  @CsvSource({"0, 0", "0, 5", "12, 0", "12, 5", "30, 0"})
  void passesNoThresholdThatTheIdleTimeFails(int leaveAt, int warmUp) throws Exception {
    assertLaw(
        Verdict.FAILED,
        leaveAt + 1,
        shop ->
            shop.staff(warmUp == 0 ? SIX : SIX.warmUp(ofSeconds(warmUp)), leaveAt, _ -> true)
                .threshold(throughput().above(perSecond(10)))
                .threshold(throughput().iterations().above(perSecond(10)))
                .threshold(throughput().step("page").above(perSecond(1)).over(ofSeconds(5)))
                .threshold(throughput().above(perSecond(1)).from(ofSeconds(35)))
                .threshold(count().atLeast(1).over(ofSeconds(5)))
                .threshold(count().atLeast(1).from(ofSeconds(35)))
                .threshold(p95().below(ofSeconds(1)).from(ofSeconds(35)))
                .threshold(failedTime("staff").atMost(0.2)));
  }

  @Test
  void failsAlthoughTheLimitsThatIdlingCannotBreakHeld() throws Exception {
    RunReport report =
        assertLaw(
            Verdict.FAILED,
            21,
            shop ->
                shop.staff(SIX, 20, _ -> true)
                    .threshold(failedTime("staff").atMost(1))
                    .threshold(throughput().above(perSecond(5)).until(ofSeconds(10)))
                    .threshold(count().atLeast(100))
                    .threshold(p95().below(ofSeconds(1))));

    assertThat(unmet(report)).isEmpty();
    assertThat(report.thresholds().getFirst().observed()).hasValueCloseTo(0.5, within(0.01));
  }

  @Test
  void goesOnIfOnlyOneDroneLostItsUsers() throws Exception {
    assertLaw(Verdict.FAILED, 40, shop -> shop.staff(SIX, 0, user -> user % 3 == 0));
  }

  @Test
  void endsIfADroneNeverHadUsers() throws Exception {
    assertLaw(Verdict.FAILED, 1, shop -> shop.staff(users(2).hold(ofSeconds(40)), 0, _ -> true));
  }

  @ParameterizedTest
  @CsvSource({"1, PASSED, 40", "12, FAILED, 12"})
  void waitsForTheUsersOfALaterRamp(int leaving, Verdict verdict, int end) throws Exception {
    Users ramp = users(1).hold(ofSeconds(10)).rampTo(12, ofSeconds(1)).hold(ofSeconds(29));

    assertLaw(verdict, end, shop -> shop.staff(ramp, 0, user -> user < leaving));
  }

  @Test
  void waitsForALaterWorkloadAndItsLastJourney() throws Exception {
    assertLaw(
        Verdict.FAILED,
        25,
        shop ->
            shop.staff(SIX, 0, _ -> true)
                .load("guests", Cases.open(1, 5))
                .startAfter(ofSeconds(10))
                .scenario(
                    "visit",
                    it -> {
                      it.pause(ofSeconds(10));
                      it.step("home", () -> shop.run.sleep(100));
                    }));
  }

  @Test
  void reportsAnotherWorkloadThatRanOutOfTime() throws Exception {
    assertLaw(
        Verdict.NOT_COMPLETED,
        10,
        shop ->
            shop.staff(SIX, 0, _ -> true)
                .load("jobs", iterations(1_000).users(3).maxDuration(ofSeconds(10)))
                .scenario("job", it -> it.step("job", () -> shop.run.sleep(500))));
  }

  @Test
  void goesOnIfTheOtherUsersOnlyUsedUpTheirRows() throws Exception {
    Feeder<Integer> rows = Feeder.of("rows", List.of(1, 2, 3, 4, 5, 6)).untilUsedUp();

    assertLaw(
        Verdict.FAILED,
        40,
        shop -> shop.staff(users(3).hold(ofSeconds(40)), 0, user -> user == 0).feed(rows));
  }

  @Test
  void isNotMadeInvalidByAColdStart() throws Exception {
    assertLaw(
        Verdict.FAILED,
        3,
        shop -> {
          shop.run.throttle(ofMillis(600), ofMillis(100), ofSeconds(2));
          shop.staff(SIX, 2, _ -> true);
        });
  }

  private static RunReport assertLaw(Verdict verdict, int end, Consumer<Shop> planner)
      throws Exception {
    Shop idling = new Shop();
    idling.run.neverEndEarly();
    RunReport whole = idling.report(planner);
    Shop ending = new Shop();
    RunReport early = ending.report(planner);

    assertThat(early.verdict()).isEqualTo(whole.verdict()).isEqualTo(verdict);
    assertThat(unmet(whole)).isSubsetOf(unmet(early));
    assertThat(early.iterationTotals()).isEqualTo(whole.iterationTotals());
    assertThat(early.measured().count()).isEqualTo(whole.measured().count());
    assertThat(ending.run.millis() / 1e3).isCloseTo(end, within(1.5));
    assertThat(early.faults(Fault.EndedWithoutUsers.class)).hasSize(end < 40 ? 1 : 0);
    return early;
  }

  private static List<String> unmet(RunReport report) {
    return report.thresholds().stream()
        .filter(each -> each.state() != State.PASSED)
        .map(ThresholdResult::expression)
        .toList();
  }

  private static final class Shop {
    final SimulatedRun run = new SimulatedRun();
    final Plan.Builder plan = Plan.named("shop");

    Plan.Builder staff(LoadProfile load, int leaveAt, LongPredicate leaves) {
      return plan.load("staff", load)
          .scenario(
              "work",
              it -> {
                it.step("page", () -> run.sleep(470));
                if (run.millis() >= leaveAt * 1_000L && leaves.test(it.user())) {
                  it.leave("logged out");
                }
              });
    }

    RunReport report(Consumer<Shop> planner) throws Exception {
      planner.accept(this);
      return run.run(plan.build(), 3);
    }
  }
}
