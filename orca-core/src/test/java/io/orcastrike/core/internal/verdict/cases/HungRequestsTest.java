package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.errorRate;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.client.ClientIteration;
import io.orcastrike.api.client.ClientRequest;
import io.orcastrike.result.Fault;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

/**
 * Tests one request that hangs while the others succeed, and timeouts that do not count as a hang.
 */
@Tag("slow")
class HungRequestsTest extends Cases {
  private static final Fault PAY_HUNG =
      new Fault.Hang("buyers", new Fault.Place("buy", "pay", false), ofSeconds(40), false);

  HungRequestsTest() {
    plan.threshold(errorRate().below(0.5));
  }

  @Case
  void failsARequestThatOnlyTimesOutUntilTheEnd(int drones) throws Exception {
    plan.load("buyers", open(4, 60)).scenario("buy", it -> buy(it, now() > 39.7, 10_000));

    assertThat(failed(assertVerdict(drones, Verdict.FAILED)))
        .flatMap(ThresholdResult::faults)
        .containsExactly(PAY_HUNG);
  }

  @Case
  void failsAlthoughTheUsersAreThinkingWhenTheLoadEnds(int drones) throws Exception {
    plan.load("buyers", users(3).hold(ofSeconds(210)))
        .scenario(
            "buy",
            it -> {
              try {
                buy(it, now() > 100, 2_000);
              } catch (IOException _) {
                call(it, "help", 100);
              }
              it.pause(ofSeconds(30));
            });

    assertThat(failed(assertVerdict(drones, Verdict.FAILED)))
        .flatMap(ThresholdResult::faults)
        .singleElement()
        .isInstanceOf(Fault.Hang.class);
  }

  @Case
  void failsUsersWhoAllHangAtOnceAlthoughTheyLogOutAfterTheLoad(int drones) throws Exception {
    plan.load("buyers", users(3).hold(ofSeconds(60)))
        .scenario(
            "buy",
            it -> {
              try {
                buy(it, now() > 39.3, 30_000);
              } finally {
                call(it, "log out", 100);
              }
            });

    assertThat(failed(assertVerdict(drones, Verdict.FAILED)))
        .flatMap(ThresholdResult::faults)
        .containsExactly(PAY_HUNG);
  }

  @Case
  void stillFailsIfARequestThatMayTimeOutHangsToo(int drones) throws Exception {
    plan.load("buyers", users(3).hold(ofSeconds(70)))
        .scenario(
            "buy",
            it -> {
              if (now() > 55) {
                timeOut(it, "search", 30_000);
              }
              buy(it, now() > 39.3, 10_000);
            })
        .threshold(errorRate().step("search").atMost(1));

    assertThat(failed(assertVerdict(drones, Verdict.FAILED)))
        .flatMap(ThresholdResult::faults)
        .containsExactly(PAY_HUNG);
  }

  @Case
  void failsARequestThatTimesOutInAProxy(int drones) throws Exception {
    plan.load("buyers", open(4, 60))
        .scenario(
            "buy",
            it -> {
              boolean hangs = now() > 39.7;
              ClientRequest pay = ClientIteration.of(it).request("pay");
              pay.run(
                  () -> {
                    run.sleep(hangs ? 3_000 : 100);
                    pay.responded(hangs ? "504" : "200", 0, 0);
                    if (hangs) {
                      throw new IOException("HTTP 504");
                    }
                    return true;
                  });
            });

    assertThat(failed(assertVerdict(drones, Verdict.FAILED)))
        .flatMap(ThresholdResult::faults)
        .containsExactly(PAY_HUNG);
  }

  @Case
  void passesIfThePlanAllowsAllErrorsOfThatRequest(int drones) throws Exception {
    plan.load("buyers", open(4, 60))
        .scenario("buy", it -> buy(it, now() > 39.7, 10_000))
        .threshold(errorRate().step("pay").atMost(1));

    assertPasses(drones);
  }

  @Case
  void acceptsOccasionalTimeoutsAlthoughTheyAreTheLastCallsToEnd(int drones) throws Exception {
    plan.load("buyers", open(5, 60)).scenario("buy", it -> buy(it, it.number() % 25 == 0, 30_000));

    assertPasses(drones);
  }

  @Case
  void acceptsTimeoutsOfARequestThatIsOnlyMadeAtTheStart(int drones) throws Exception {
    plan.load("buyers", open(1, 120))
        .scenario(
            "buy",
            it -> {
              call(it, "search", 100);
              if (it.number() < 20) {
                buy(it, it.number() >= 15, 10_000);
              }
            });

    assertPasses(drones);
  }

  @Case
  void acceptsARequestThatRecovers(int drones) throws Exception {
    plan.load("buyers", open(4, 60))
        .scenario("buy", it -> buy(it, now() > 40 && now() < 55, 30_000));

    assertVerdict(drones, Verdict.PASSED);
  }

  @Case
  void acceptsTimeoutsInTheLastThreeSeconds(int drones) throws Exception {
    plan.load("buyers", open(4, 60)).scenario("buy", it -> buy(it, now() > 57, 10_000));

    assertVerdict(drones, Verdict.PASSED);
  }

  private void buy(Iteration it, boolean timesOut, long timeoutMillis) throws Exception {
    call(it, "home", 100);
    if (timesOut) {
      timeOut(it, "pay", timeoutMillis);
    } else {
      call(it, "pay", 100);
    }
  }
}
