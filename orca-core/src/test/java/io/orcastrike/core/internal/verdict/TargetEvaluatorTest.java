package io.orcastrike.core.internal.verdict;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.probe.ProbeBatch;
import io.orcastrike.core.internal.probe.ProbeTotals;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.ProbeResult;
import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TargetEvaluatorTest {
  private static final Threshold CPU = Metric.targetMax("cpu").below(0.7);

  /** Returns the result of a run of 10 s, in whose first seconds a probe measured these values. */
  private static ThresholdResult result(Threshold threshold, double... values) {
    ScriptedRun run =
        ScriptedRun.of(LoadProfile.arrivalRate(Rate.perSecond(1)).hold(ofSeconds(10)), threshold)
            .seconds(10, s -> s.iterations(1, 0, 10));
    TargetMetric cpu = new TargetMetric("target", "cpu", TargetMetric.Kind.SHARE, "cpu");
    List<ProbeBatch.Sample> samples =
        IntStream.range(0, values.length)
            .mapToObj(i -> new ProbeBatch.Sample(0, i, i + 1, values[i], 1, values[i]))
            .toList();
    run.results()
        .add(new ProbeBatch(List.of(new ProbeBatch.Definition(0, cpu, false)), samples, List.of()));
    return run.result();
  }

  /** A replica that was read from one second until another, and absent for some seconds. */
  private record Pod(String probe, int from, int to, int absent) {}

  /** Returns the result of a run of 100 s, in which all that was read is within the limit. */
  private static ThresholdResult resultOf(Pod... pods) {
    ScriptedRun run =
        ScriptedRun.of(LoadProfile.arrivalRate(Rate.perSecond(1)).hold(ofSeconds(100)), CPU)
            .seconds(100, s -> s.iterations(1, 0, 10));
    List<ProbeTotals.Instance> instances = new ArrayList<>();
    for (int i = 0; i < pods.length; i++) {
      Pod pod = pods[i];
      String name = "pod" + i;
      var cpu = new TargetMetric(name, "cpu", TargetMetric.Kind.SHARE, "cpu");
      var sample = new ProbeBatch.Sample(i, pod.from, pod.to, 0.1, 1, 0.1);
      run.results()
          .add(
              new ProbeBatch(
                  List.of(new ProbeBatch.Definition(i, cpu, false)), List.of(sample), List.of()));
      var probe = new ProbeResult(pod.probe, pod.to > pod.from);
      instances.add(new ProbeTotals.Instance(name, probe, Set.of(name), pod.absent));
    }
    run.results()
        .add(
            new ProbeTotals(
                List.of(), ProbeTotals.none().analyses(), Map.of(), Map.of(), instances));
    return run.result();
  }

  @Test
  void isInconclusiveIfAReplicaWasNeverRead() {
    Pod read = new Pod("page", 0, 100, 0);

    assertThat(resultOf(read, new Pod("page", 0, 0, 0)).explanation())
        .contains("the probe has no data from pod1");
    assertThat(resultOf(read, new Pod("page", 0, 0, 79)).state()).isEqualTo(State.INCONCLUSIVE);
    assertThat(resultOf(read, new Pod("jvm", 0, 0, 0)).state()).isEqualTo(State.PASSED);
  }

  @Test
  void passesDuringARollingDeployment() {
    Pod old = new Pod("page", 0, 50, 40);
    Pod successor = new Pod("page", 45, 100, 30);
    Pod stillStarting = new Pod("page", 0, 0, 90);

    assertThat(resultOf(old, successor, stillStarting).state()).isEqualTo(State.PASSED);
  }

  @Test
  void isInconclusiveIfALateReplicaFellSilentOrWasTheOnlyOne() {
    assertThat(resultOf(new Pod("page", 0, 100, 0), new Pod("page", 50, 60, 50)).explanation())
        .contains("the probe has data for only 10 of 50 s from pod1");
    assertThat(resultOf(new Pod("page", 50, 100, 50)).state()).isEqualTo(State.INCONCLUSIVE);
  }

  @Test
  void isInconclusiveIfTheProbeMissedTooManySeconds() {
    ThresholdResult partial = result(CPU, 0.1, 0.1, 0.1, 0.1, 0.1);

    assertThat(partial.state()).isEqualTo(State.INCONCLUSIVE);
    assertThat(partial.explanation()).contains("the probe has data for only 5 of 10 s");
    assertThat(result(CPU, 0.1, 0.1, 0.1, 0.1, 0.1, 0.1).state()).isEqualTo(State.PASSED);
  }

  @Test
  void failsOnWhatWasMeasuredDespiteAGap() {
    ThresholdResult result = result(CPU, 0.1, 0.9, 0.1);

    assertThat(result.state()).isEqualTo(State.FAILED);
    assertThat(result.period().orElseThrow())
        .returns(ofSeconds(1), FailurePeriod::from)
        .returns(Optional.of(ofSeconds(2)), FailurePeriod::until)
        .returns(false, FailurePeriod::recovered);
  }

  @Test
  void recoversIfTheLastSecondsAreWithinTheLimit() {
    assertThat(result(CPU, 0.9, 0.9, 0.1, 0.1, 0.1, 0.1, 0.1).period().orElseThrow())
        .returns(Optional.of(ofSeconds(2)), FailurePeriod::until)
        .returns(true, FailurePeriod::recovered);
    assertThat(result(CPU, 0.9, 0.9, 0.1, 0.1, 0.1, 0.1, 0.9).period().orElseThrow().recovered())
        .isFalse();
  }

  @Test
  void averagesOverTheSecondsWithData() {
    assertThat(result(Metric.targetMean("cpu").below(0.7), 0.25, 0.75).observed()).hasValue(0.5);
  }

  @Test
  void hasNoDataWithoutSamples() {
    assertThat(result(CPU).state()).isEqualTo(State.NO_DATA);
  }
}
