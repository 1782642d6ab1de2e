package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.core.internal.probe.ProbeBatch;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** A paused run gets the verdict that it would get without the pause. */
class PausedRunTest {
  private static final Threshold RATE = Metric.throughput().above(perSecond(90)).over(ofSeconds(2));
  private static final Threshold ERRORS = Metric.errorRate().below(0.4).over(ofSeconds(4));
  private static final UnaryOperator<Slices> GOOD = s -> s.iterations(100, 0, 10);
  private static final UnaryOperator<Slices> DOWN = s -> s.iterations(0, 100, 10);
  private static final UnaryOperator<Slices> IDLE = s -> s;

  @Test
  void countsWhatEndsInAPauseTowardsTheSecondsAfterIt() {
    ScriptedRun run =
        ScriptedRun.of(RATE)
            .seconds(5, GOOD)
            .paused(2, s -> s.succeeded(100, 2_000))
            .paused(7, IDLE)
            .seconds(2, s -> s.load(100, 100, 0))
            .seconds(5, GOOD);

    assertThat(run.state()).isEqualTo(State.PASSED);
    assertThat(run.result().observed()).hasValue(100);
    assertThat(run.result().explanation()).isEmpty();
  }

  @Test
  void failsAWindowAroundAPauseAndReportsTheTimeOfTheRun() {
    ScriptedRun run =
        ScriptedRun.of(ERRORS)
            .seconds(20, GOOD)
            .second(DOWN)
            .paused(60, IDLE)
            .second(DOWN)
            .seconds(20, GOOD);

    assertThat(run.state()).isEqualTo(State.FAILED);
    assertThat(run.result().firstBreach()).hasValue(82);
  }

  @Test
  void doesNotCountAPauseAsPartOfABreach() {
    Threshold threshold =
        Metric.p95().below(ofMillis(100)).over(ofSeconds(1)).holdingFor(ofSeconds(3));
    UnaryOperator<Slices> slow = s -> s.iterations(100, 0, 500);

    ScriptedRun run =
        ScriptedRun.of(threshold).seconds(9, GOOD).second(slow).paused(60, IDLE).seconds(2, slow);

    assertThat(run.state()).isEqualTo(State.PASSED);
  }

  @Test
  void evaluatesWhatEndedInAPauseThatWasNeverResumed() {
    ScriptedRun run = ScriptedRun.of(ERRORS).seconds(20, GOOD).paused(2, s -> s.failed(100, 2_000));

    assertThat(run.state()).isEqualTo(State.FAILED);
    assertThat(run.result().firstBreach()).hasValue(20);
  }

  @Test
  void saysWhenIterationsThatOutlastAPauseHideWindowsOfThroughput() {
    UnaryOperator<Slices> steady = s -> s.iterations(100, 0, 4_000).oldest(4_000);
    ScriptedRun run =
        ScriptedRun.of(RATE)
            .seconds(10, steady)
            .paused(1, steady)
            .seconds(3, steady)
            .second(s -> s.load(100, 100, 0).oldest(4_000))
            .seconds(5, steady);

    assertThat(run.state()).isEqualTo(State.PASSED);
    assertThat(run.result().explanation()).startsWith("windows just after a pause were left out");
  }

  @Test
  void seesUsersStallAfterAPause() {
    ScriptedRun run =
        ScriptedRun.of(users(10).hold(ofSeconds(100)), RATE)
            .seconds(5, GOOD)
            .paused(5, IDLE)
            .seconds(90, GOOD)
            .seconds(2, s -> s.oldest(2_000));

    assertThat(run.result().observed()).hasValue(0);
  }

  @Test
  void seesStallOfUsersThatFellIntoAPause() {
    ScriptedRun run =
        ScriptedRun.of(users(10).hold(ofSeconds(100)), RATE)
            .seconds(20, GOOD)
            .paused(8, s -> s.oldest(2_000))
            .paused(12, IDLE)
            .seconds(8, IDLE)
            .seconds(20, GOOD);

    assertThat(run.result().observed()).hasValue(0);
  }

  @Test
  void doesNotDiluteLateFailuresOfAPauseWithTheLastSecondsOfTheLoad() {
    ScriptedRun run =
        ScriptedRun.of(ERRORS)
            .seconds(20, GOOD)
            .paused(25, IDLE)
            .paused(1, s -> s.failed(100, 26_000))
            .seconds(10, GOOD);

    assertThat(run.result().observed()).hasValue(1);
  }

  @Test
  void doesNotTakeASlowCallInAPauseForAStall() {
    UnaryOperator<Slices> fast = s -> s.iterations(100, 0, 10).step("get", 100, 0, 10);
    ScriptedRun run =
        ScriptedRun.of(users(10).hold(ofSeconds(10)))
            .seconds(5, fast)
            .paused(8, IDLE)
            .paused(1, s -> s.step("get", 1, 0, 9_000))
            .seconds(5, fast);

    assertThat(run.verdict()).isEqualTo(Verdict.PASSED);
    assertThat(run.report().warnings()).isEmpty();
  }

  @Test
  void judgesTheDronesOnlyUnderLoad() {
    UnaryOperator<Slices> prompt = s -> GOOD.apply(s).late(0);
    UnaryOperator<Slices> frozen = s -> GOOD.apply(s).late(500);

    assertThat(
            ScriptedRun.of()
                .seconds(5, prompt)
                .seconds(5, frozen)
                .paused(99, s -> s.late(0))
                .verdict())
        .isEqualTo(Verdict.INVALID);
    assertThat(
            ScriptedRun.of()
                .seconds(5, prompt)
                .paused(9, s -> s.late(500))
                .seconds(5, prompt)
                .verdict())
        .isEqualTo(Verdict.PASSED);
  }

  @Test
  void leavesPausesOutOfTheMetricsOfTheTarget() {
    ScriptedRun run =
        ScriptedRun.of(
            Metric.targetMean("cpu").below(0.7),
            Metric.targetMax("heap").below(50),
            Metric.targetMean("queue").below(5));
    run.seconds(5, GOOD).paused(20, IDLE).seconds(5, GOOD);
    for (int[] load : new int[][] {{0, 5}, {25, 30}}) {
      record(run, 0, "cpu", load[0], load[1], 0.9);
      record(run, 1, "heap", load[0], load[1], 10);
      record(run, 2, "queue", load[0], load[1], 1);
    }
    record(run, 0, "cpu", 5, 25, 0);
    record(run, 1, "heap", 5, 25, 99);

    assertThat(run.result("targetMean(cpu").observed().orElseThrow()).isBetween(0.899, 0.901);
    assertThat(run.result("targetMax(heap").state()).isEqualTo(State.PASSED);
    assertThat(run.result("targetMean(queue").state())
        .as("no data in the pause")
        .isEqualTo(State.PASSED);
  }

  @Test
  void postponesTheEndOfTheWarmUp() {
    ScriptedRun run =
        ScriptedRun.of(
            arrivalRate(perSecond(100)).hold(ofSeconds(10)).warmUp(ofSeconds(5)),
            Metric.targetMax("cpu").below(0.7));
    run.paused(10, IDLE).idle(5).seconds(5, GOOD);
    record(run, 0, "cpu", 0, 15, 1);
    record(run, 0, "cpu", 15, 20, 0.5);

    assertThat(run.result().observed()).hasValue(0.5);
    assertThat(run.report().rates().throughput()).isEqualTo(100);
  }

  private static void record(
      ScriptedRun run, int series, String name, int from, int to, double value) {
    TargetMetric metric = new TargetMetric("target", name, TargetMetric.Kind.SHARE, name);
    run.results()
        .add(
            new ProbeBatch(
                List.of(new ProbeBatch.Definition(series, metric, false)),
                List.of(new ProbeBatch.Sample(series, from, to, value, 1, value)),
                List.of()));
  }
}
