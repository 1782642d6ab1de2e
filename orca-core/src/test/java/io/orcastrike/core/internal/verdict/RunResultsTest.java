package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.core.RandomCases;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.core.internal.probe.ProbeBatch;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Interval;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.DroneHealthData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RunResultsTest {
  @Test
  void leavesTheWarmUpOutOfATargetThreshold() {
    ScriptedRun run =
        ScriptedRun.of(
            arrivalRate(perSecond(100)).hold(ofSeconds(10)).warmUp(ofSeconds(5)),
            Metric.targetMax("cpu").below(0.7));
    run.idle(5).seconds(5, s -> s.iterations(100, 0, 10));
    TargetMetric cpu = new TargetMetric("target", "cpu", TargetMetric.Kind.SHARE, "cpu");
    run.results()
        .add(
            new ProbeBatch(
                List.of(new ProbeBatch.Definition(0, cpu, false)),
                List.of(
                    new ProbeBatch.Sample(0, 0, 5, 1, 1, 1),
                    new ProbeBatch.Sample(0, 5, 10, 0.5, 1, 0.5)),
                List.of()));

    assertThat(run.result().observed()).hasValue(0.5);
    assertThat(run.report().measured().throughput().orElseThrow()).isEqualTo(100);
  }

  @Test
  void showsTheProgressOfARun() {
    ScriptedRun run = new ScriptedRun(Slices.plan(Metric.p95().below(ofMillis(100))), 2);
    for (int second = 0; second < 70; second++) {
      for (int drone = 0; drone < 2; drone++) {
        run.add(
            drone,
            Slices.second(second)
                .iterations(10, 0, 5)
                .series(new SeriesKey("load", "a", "", IterationOutcome.SUCCEEDED, true), 1, 9)
                .generator(
                    Slices.times(10, 200), Distribution.EMPTY, DroneHealthData.UNKNOWN, false));
      }
    }

    Progress progress =
        run.results()
            .progress(
                "run",
                ofSeconds(71),
                Duration.ofHours(1),
                Progress.State.RUNNING,
                false,
                drone -> drone == 0,
                List.of());

    assertThat(progress.recent()).hasSize(60).last().extracting(Interval::fromSecond).isEqualTo(69);
    assertThat(progress.iterationTotals().started()).isEqualTo(1_400);
    assertThat(progress.measured().throughput().orElseThrow()).isEqualTo(20);
    assertThat(progress.measured().count()).as("without the warm-up").isEqualTo(1_400);
    assertThat(progress.thresholds())
        .extracting(ThresholdResult::expression)
        .containsExactly("p95 < 100 ms");
    assertThat(progress.thresholds()).allMatch(result -> result.state() == State.PASSED);
    assertThat(progress.oldestRunning()).isEqualTo(ofMillis(5));
    assertThat(progress.drones()).hasSize(2);
    assertThat(progress.invalid()).isEmpty();
  }

  @Test
  void leavesIterationsOfLostDroneOutOfTheProgress() {
    ScriptedRun run = new ScriptedRun(Slices.plan(), 2);
    for (int drone = 0; drone < 2; drone++) {
      run.add(
          drone,
          Slices.second(0)
              .generator(Slices.times(10, 200), Distribution.EMPTY, DroneHealthData.UNKNOWN, false)
              .oldest(drone == 0 ? 5 : 900));
    }
    run.results().aggregation().finish(1);

    Progress progress =
        run.results()
            .progress(
                "run",
                ofSeconds(1),
                Duration.ofHours(1),
                Progress.State.RUNNING,
                false,
                drone -> drone == 0,
                List.of());

    assertThat(progress.drones())
        .extracting(Progress.DroneStatus::inFlight)
        .containsExactly(7L, 0L);
    assertThat(progress.oldestRunning()).isEqualTo(ofMillis(5));
  }

  @Test
  void producesSameReportForAnyDroneOrder() {
    for (int seed = 0; seed < RandomCases.times(5); seed++) {
      int team = 1 + seed % 5;
      List<Integer> turns = new ArrayList<>();
      for (int i = 0; i < 10 * team; i++) {
        turns.add(i % team);
      }
      RunReport inTurn = report(team, turns, seed);
      Collections.shuffle(turns, new Random(seed));

      assertThat(report(team, turns, seed)).isEqualTo(inTurn);
    }
  }

  private static RunReport report(int team, List<Integer> turns, long seed) {
    Plan plan =
        Slices.plan(
            Metric.p95().below(ofMillis(100)).over(ofSeconds(3)),
            Metric.errorRate().below(0.5).over(ofSeconds(2)));
    ScriptedRun run = new ScriptedRun(plan, team);
    int[] next = new int[team];
    for (int drone : turns) {
      int second = next[drone]++;
      SplittableRandom random = new SplittableRandom(seed * 1_000 + drone * 10L + second);
      run.add(
          drone,
          Slices.second(second)
              .load(random.nextInt(300), random.nextInt(300), random.nextInt(30))
              .succeeded(random.nextInt(300), 1 + random.nextInt(150))
              .failed(random.nextInt(50), 1 + random.nextInt(1_500))
              .step("step", 5, 0, 1 + random.nextInt(9_000))
              .check("a", "ok", random.nextInt(9), random.nextInt(9))
              .counter("n", random.nextInt(100))
              .value("v", random.nextInt(1_000_000), random.nextInt(10)));
    }
    return run.report();
  }
}
