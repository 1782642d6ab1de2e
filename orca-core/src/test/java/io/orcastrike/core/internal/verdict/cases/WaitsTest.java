package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.orcastrike.api.Iteration;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Scenario;
import io.orcastrike.api.Users;
import io.orcastrike.result.Stats;
import io.orcastrike.result.Verdict;
import java.io.IOException;
import java.time.Duration;

/** The waits between iterations. Ten users who wait for 4 s make 30 calls in 12 s. */
class WaitsTest extends Cases {
  private static final Users TEN = users(10).hold(ofMillis(11_950));
  private static final Duration WAIT = ofSeconds(4);

  @Case
  void pausesBetweenFailedIterations(int drones) throws Exception {
    assertThat(calls(drones, TEN.pauseBetween(WAIT, WAIT), this::broken)).isEqualTo(30);
  }

  @Case
  void sendsAServiceThatDiesNoMoreLoadThanBefore(int drones) throws Exception {
    plan.load("shoppers", users(6).hold(ofSeconds(20)))
        .scenario("buy", it -> call(it, "pay", now() < 10 ? 100 : 1, now() >= 10));

    Stats pay = assertVerdict(drones, Verdict.FAILED).measured().step("pay");

    assertThat(pay.failed()).isEqualTo(pay.succeeded()).isEqualTo(600);
  }

  @Case
  void doesNotCountTheRestOfARefusedIterationAsLostTime(int drones) throws Exception {
    plan.load("shoppers", users(6).hold(ofSeconds(20)))
        .scenario("buy", it -> call(it, "pay", now() < 8 ? 100 : 1, now() >= 8))
        .threshold(Metric.errorRate().step("pay").atMost(1))
        .threshold(Metric.failedTime("shoppers").atMost(0.2));

    assertVerdict(drones, Verdict.PASSED);
  }

  @Case
  void addsNoWaitToAPauseOfZero(int drones) throws Exception {
    assertThat(calls(drones, TEN.pauseBetween(ZERO, ZERO), this::broken)).isEqualTo(240);
  }

  @Case
  void addsNoWaitToAPauseInAFinallyBlock(int drones) throws Exception {
    Scenario visit =
        it -> {
          try {
            broken(it);
          } finally {
            it.pause(WAIT);
          }
        };

    assertThat(calls(drones, TEN, it -> it.step("group", () -> visit.run(it)))).isEqualTo(30);
  }

  @Case
  void doesNotWaitAfterACaughtFailure(int drones) throws Exception {
    assertThat(calls(drones, TEN, this::caught)).isEqualTo(240);
  }

  @Case
  void waitsIfThePauseFollowedAnEarlierFailure(int drones) throws Exception {
    Scenario visit =
        it -> {
          caught(it);
          it.pause(WAIT);
          throw new IOException("no token");
        };

    assertThat(calls(drones, TEN, visit)).isEqualTo(20);
  }

  @Case
  void endsThePauseWithTheLoad(int drones) throws Exception {
    plan.load("l", TEN.pauseBetween(ofHours(1), ofHours(2)))
        .scenario("s", it -> call(it, "call", 500));

    assertThat(assertPasses(drones).measured().iterations().succeeded()).isEqualTo(10);
    assertThat(now()).isLessThan(15);
  }

  private long calls(int drones, Users users, Scenario visit) throws Exception {
    plan.load("l", users).scenario("s", visit);
    return assertVerdict(drones, Verdict.FAILED).measured().step("call").count();
  }

  private void broken(Iteration it) throws Exception {
    refuse(it, "call", 500);
  }

  private void caught(Iteration it) {
    assertThatIOException().isThrownBy(() -> broken(it));
  }
}
