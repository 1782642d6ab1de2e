package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.p95;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.Users;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import org.junit.jupiter.api.Test;

class UserSlowdownTest {
  private static final Users USERS = users(6).hold(ofSeconds(40));

  /** Six users make calls of 50 ms for ten seconds, and of 3 s from then on. */
  private static ScriptedRun slowingDown(Plan plan) {
    return new ScriptedRun(plan, 1)
        .seconds(10, s -> s.iterations(120, 0, 50).step("pay", 120, 0, 50))
        .idle(3)
        .seconds(30, s -> s.iterations(2, 0, 3_000).step("pay", 2, 0, 3_000));
  }

  private static ScriptedRun slowingDown(LoadProfile profile, Threshold... thresholds) {
    return slowingDown(ScriptedRun.plan(profile, thresholds));
  }

  @Test
  void failsSlowCallsThatAreTooFewForAPercentile() {
    ScriptedRun run = slowingDown(USERS, p95().below(ofMillis(500)));
    ThresholdResult slowdown = run.result("slowdown");

    assertThat(run.state()).isEqualTo(State.PASSED);
    assertThat(run.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(slowdown.observed().orElseThrow()).isCloseTo(3 / 0.5, within(0.12));
    assertThat(slowdown.firstBreach()).hasValue(10);
    assertThat(slowdown.explanation())
        .isEqualTo(
            "step \"pay\" of \"a\" slowed to 3 s; from 00:12 to 00:40 the target served 1.93/s");
    assertThat(run.report().rates().throughput().orElseThrow()).isEqualTo(1_260.0 / 40);
  }

  @Test
  void allowsWhatAThresholdOnTimeAllows() {
    Threshold tight = p95().step("pay").below(ofMillis(500));

    assertThat(slowingDown(USERS, p95().below(ofMillis(3_100))).verdict())
        .isEqualTo(Verdict.PASSED);
    assertThat(slowingDown(USERS, p95().below(ofMillis(2_900))).verdict())
        .isEqualTo(Verdict.FAILED);
    assertThat(slowingDown(USERS, tight.holdingFor(ofSeconds(32))).verdict())
        .isEqualTo(Verdict.PASSED);
    assertThat(slowingDown(USERS, tight.holdingFor(ofSeconds(10))).verdict())
        .isEqualTo(Verdict.FAILED);
  }

  @Test
  void followsTheMostSpecificThresholdOnTimeAndThenTheTightest() {
    Threshold tight = p95().below(ofMillis(500));

    assertThat(slowingDown(USERS, tight, Metric.max().below(ofSeconds(30))).verdict())
        .isEqualTo(Verdict.FAILED);
    assertThat(slowingDown(USERS, tight, p95().step("pay").below(ofSeconds(5))).verdict())
        .isEqualTo(Verdict.PASSED);
  }

  /** As above, but the time is spread over five steps, each of which stays below a second. */
  private static ScriptedRun slowingInShortSteps(Threshold... thresholds) {
    return new ScriptedRun(ScriptedRun.plan(USERS, thresholds), 1)
        .seconds(10, s -> s.iterations(120, 0, 50).step("page", 600, 0, 10))
        .idle(3)
        .seconds(30, s -> s.iterations(2, 0, 3_000).step("page", 10, 0, 600));
  }

  @Test
  void failsShortStepsThatTogetherExceedTheThresholdOfTheirScenario() {
    ScriptedRun run = slowingInShortSteps(p95().below(ofMillis(500)));

    assertThat(run.state()).isEqualTo(State.PASSED);
    assertThat(run.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(run.result("slowdown").explanation()).startsWith("scenario \"a\" slowed to 3 s");
  }

  @Test
  void acceptsShortStepsThatNoThresholdOfTheirScenarioForbids() {
    assertThat(slowingInShortSteps().verdict()).isEqualTo(Verdict.PASSED);
    assertThat(slowingInShortSteps(p95().below(ofMillis(3_100))).verdict())
        .isEqualTo(Verdict.PASSED);
  }

  @Test
  void isReplacedByAThresholdOnSlowdown() {
    assertThat(slowingDown(USERS, Metric.slowdown().below(7)).verdict()).isEqualTo(Verdict.PASSED);
    assertThat(slowingDown(USERS, Metric.slowdown().below(5)).state()).isEqualTo(State.FAILED);
  }

  @Test
  void exemptsFixedIterations() {
    assertThat(slowingDown(iterations(1_260).users(6)).verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void acceptsSlowerCallsWhileAnotherWorkloadHasMoreUsers() {
    Plan plan =
        Plan.named("plan")
            .load("load", USERS)
            .scenario("a", it -> {})
            .load("crowd", users(0).hold(ofSeconds(10)).rampTo(500, ZERO).hold(ofSeconds(30)))
            .scenario("b", it -> {})
            .build();

    assertThat(slowingDown(plan).result("slowdown").observed()).hasValue(1);
  }

  @Test
  void comparesTheTimesBeforeAndAfterASpike() {
    Users spike =
        users(6)
            .hold(ofSeconds(10))
            .rampTo(60, ofSeconds(3))
            .rampTo(6, ofSeconds(3))
            .hold(ofSeconds(24));

    assertThat(slowingDown(spike).result("slowdown").state()).isEqualTo(State.FAILED);
  }

  @Test
  void leavesASingleStallToTheDefaultOnFailedTime() {
    ScriptedRun run =
        ScriptedRun.of(USERS)
            .seconds(12, s -> s.iterations(120, 0, 50).step("pay", 120, 0, 50))
            .idle(10)
            .second(s -> s.iterations(6, 0, 10_000).step("pay", 6, 0, 10_000))
            .seconds(17, s -> s.iterations(120, 0, 50).step("pay", 120, 0, 50));

    assertThat(run.result("slowdown").observed()).hasValue(1);
  }
}
