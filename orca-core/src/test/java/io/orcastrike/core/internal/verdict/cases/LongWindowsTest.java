package io.orcastrike.core.internal.verdict.cases;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.count;
import static io.orcastrike.api.Metric.errorRate;
import static io.orcastrike.api.Metric.p95;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold.Kind;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;

/** A window that is longer than the run is the whole run. */
class LongWindowsTest extends Cases {
  @Case
  void passesAHealthyTrialOfFiveSecondsWithoutAWarning(int drones) throws Exception {
    plan.load("shoppers", users(10).hold(ofSeconds(5)))
        .scenario(
            "browse",
            it -> {
              call(it, "catalog", 30);
              it.pause(ofMillis(300), ofMillis(700));
            })
        .threshold(p95().eachRequest().below(ofMillis(500)).over(ofMinutes(1)))
        .threshold(errorRate().below(0.01))
        .threshold(errorRate().iterations().below(0.01));

    assertThat(assertPasses(drones).warnings()).isEmpty();
  }

  @Case
  void judgesTheTimesAndCountsOfTheWholeRun(int drones) throws Exception {
    plan.load("api", open(20, 5))
        .scenario("call", it -> call(it, "catalog", 600))
        .threshold(p95().below(ofMillis(500)).over(ofMinutes(1)))
        .threshold(count().atMost(99).over(ofMinutes(1)))
        .threshold(count().atMost(100).over(ofMinutes(1)))
        .threshold(count().atLeast(100).over(ofMinutes(1)))
        .threshold(count().atLeast(101).over(ofMinutes(1)));

    assertThat(assertFails(drones, Kind.LATENCY).thresholds())
        .map(ThresholdResult::state)
        .containsExactly(State.FAILED, State.FAILED, State.PASSED, State.PASSED, State.FAILED);
  }
}
