package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.Fault;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** When, and at which load, a threshold on the whole run first failed. */
class FirstBreachTest {
  private static final Threshold P95 = Metric.p95().below(ofMillis(100));
  private static final LoadProfile RAMP =
      LoadProfile.arrivalRate(perSecond(0)).rampTo(perSecond(200), ofSeconds(100));
  private static final LoadProfile USERS = LoadProfile.users(40).hold(ofSeconds(60));
  private static final UnaryOperator<Slices> GOOD = s -> s.iterations(100, 0, 10);
  private static final UnaryOperator<Slices> SLOW = s -> s.iterations(100, 0, 500);

  @Test
  void namesWhereARampBrokeAlthoughTheWholeRunCrossesLater() {
    Threshold median = Metric.p50().below(ofMillis(100));
    for (Threshold threshold : List.of(P95, median, median.abort())) {
      ThresholdResult result =
          ScriptedRun.of(RAMP, threshold).seconds(40, GOOD).seconds(60, SLOW).result();

      assertThat(result.firstFailedAt()).as("%s", threshold).hasValue(ofSeconds(41));
      assertThat(result.loadAtBreach()).isEqualTo("81/s");
    }
  }

  @Test
  void keepsTheEarliestTimeAlthoughTheRunRecovers() {
    ScriptedRun run =
        ScriptedRun.of(RAMP, P95, Metric.max().below(ofMillis(100)))
            .seconds(2, SLOW)
            .seconds(38, GOOD)
            .seconds(60, SLOW);

    assertThat(run.result("p95").firstFailedAt()).hasValue(ofSeconds(1));
    assertThat(run.result("max").firstFailedAt()).hasValue(ofSeconds(1));
  }

  @Test
  void namesTheFirstOfTwoOutages() {
    ScriptedRun lasting =
        ScriptedRun.of(RAMP, P95)
            .seconds(10, GOOD)
            .seconds(5, SLOW)
            .seconds(10, GOOD)
            .seconds(75, SLOW);
    ScriptedRun similar =
        ScriptedRun.of(RAMP, P95)
            .seconds(10, GOOD)
            .seconds(2, SLOW)
            .seconds(10, GOOD)
            .seconds(4, SLOW);

    assertThat(lasting.result().firstFailedAt()).hasValue(ofSeconds(11));
    assertThat(similar.result().firstFailedAt()).hasValue(ofSeconds(11));
  }

  @Test
  void givesNoTimeToAThresholdThatPassed() {
    ThresholdResult result = ScriptedRun.of(RAMP, P95).second(SLOW).seconds(99, GOOD).result();

    assertThat(result.firstFailedAt()).isEmpty();
    assertThat(result.loadAtBreach()).isEmpty();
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
            result -> {
              assertThat(result.firstFailedAt()).as(result.expression()).hasValue(ofSeconds(21));
              assertThat(result.loadAtBreach()).as("those who really ran").isEqualTo("43 users");
            });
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
  void namesTheLoadOfAllWorkloadsAndTheLastOneAfterTheirEnd() {
    Plan plan =
        Plan.named("plan")
            .load("load", RAMP)
            .scenario("a", iteration -> {})
            .load("other", USERS)
            .scenario("b", iteration -> {})
            .threshold(P95)
            .build();

    assertThat(
            new ScriptedRun(plan, 1)
                .seconds(40, GOOD)
                .seconds(9, s -> SLOW.apply(s).users(64))
                .result()
                .loadAtBreach())
        .isEqualTo("81/s and 40 users");
    assertThat(new ScriptedRun(plan, 1).seconds(102, GOOD).seconds(9, SLOW).result().loadAtBreach())
        .isEqualTo("199/s");
  }
}
