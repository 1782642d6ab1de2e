package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.throughput;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Iteration;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.result.Verdict;
import java.util.List;

class MinimumThroughputTest extends Cases {
  private static final ArrivalRate RAMP =
      arrivalRate(perSecond(0)).rampTo(perSecond(40), ofSeconds(6)).hold(ofSeconds(14));
  private static final LoadProfile TRAPEZOID =
      users(0)
          .rampTo(20, ofSeconds(4))
          .hold(ofSeconds(12))
          .rampTo(0, ofSeconds(6))
          .warmUp(ofSeconds(4));

  @Case
  void doesNotAddTheRateOfABurst(int drones) throws Exception {
    plan.load("steady", open(10, 5))
        .scenario("steady", it -> call(it, "call", 10))
        .load("burst", iterations(10).users(10))
        .startAfter(ofSeconds(2))
        .scenario("burst", it -> call(it, "call", 10))
        .threshold(throughput().above(perSecond(100)));

    assertThat(failed(assertFails(drones, Kind.THROUGHPUT)).getFirst().observed())
        .hasValueCloseTo(12.0, within(0.01));
  }

  @Case
  void failsInARampOfArrivalsDespiteALittleLag(int drones) throws Exception {
    run.throttle(ofMillis(25), ofMillis(188), ofSeconds(30));
    plan.load("api", RAMP)
        .scenario("call", it -> call(it, "catalog", 40))
        .threshold(alwaysAbove(30));

    assertFailsInARamp(drones);
  }

  @Case
  void passesWithAWarmUpOverTheRamp(int drones) throws Exception {
    run.throttle(ofMillis(25), ofMillis(188), ofSeconds(30));
    plan.load("api", RAMP.warmUp(ofSeconds(6)))
        .scenario("call", it -> call(it, "catalog", 40))
        .threshold(alwaysAbove(30));

    assertVerdict(drones, Verdict.PASSED);
  }

  @Case
  void failsInARampOfUsers(int drones) throws Exception {
    plan.load("shoppers", users(0).rampTo(20, ofSeconds(6)).hold(ofSeconds(14)))
        .scenario("browse", this::browse)
        .threshold(alwaysAbove(25));

    assertFailsInARamp(drones);
  }

  @Case
  void failsInARampDown(int drones) throws Exception {
    plan.load("shoppers", TRAPEZOID).scenario("browse", this::browse).threshold(alwaysAbove(25));

    assertFailsInARamp(drones);
  }

  @Case
  void passesUntilTheRampDown(int drones) throws Exception {
    plan.load("shoppers", TRAPEZOID)
        .scenario("browse", this::browse)
        .threshold(alwaysAbove(25).until(ofSeconds(16)));

    assertPasses(drones);
  }

  private void assertFailsInARamp(int drones) throws Exception {
    assertThat(reasons(assertFails(drones, Kind.THROUGHPUT))).contains("warmUp", "until");
  }

  private static Threshold alwaysAbove(double rate) {
    return throughput().above(perSecond(rate)).over(ofSeconds(3));
  }

  private void browse(Iteration it) throws Exception {
    for (String page : List.of("catalog", "product")) {
      call(it, page, 40);
      it.pause(ofMillis(300), ofMillis(700));
    }
  }
}
