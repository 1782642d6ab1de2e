package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.iterations;
import static io.orcastrike.api.Metric.throughput;
import static io.orcastrike.api.Rate.perSecond;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Rates;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.WorkloadResult;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The throughput of two workloads with a gap between them. */
class LateThroughputTest {
  private static final ArrivalRate TEN = arrivalRate(perSecond(10)).hold(ofSeconds(10));

  private final ScriptedRun run = startingWith(TEN);

  private static ScriptedRun startingWith(LoadProfile first) {
    return startingWith(first, throughput().above(perSecond(7)));
  }

  private static ScriptedRun startingWith(LoadProfile first, Threshold minimum) {
    return new ScriptedRun(
        Plan.named("plan")
            .load("load", first)
            .scenario("a", _ -> {})
            .load("other", TEN.warmUp(ofSeconds(2)))
            .startAfter(ofSeconds(20))
            .scenario("c", _ -> {})
            .threshold(minimum.over(ofSeconds(3)))
            .build(),
        1);
  }

  private static UnaryOperator<Slices> first(int ended) {
    return second -> second.load(10, 10, 0).succeeded(ended, 5);
  }

  private static UnaryOperator<Slices> late(int ended) {
    return second ->
        second
            .load("other", 10, 10, 0, 0)
            .series(Slices.key("c", "", IterationOutcome.SUCCEEDED), ended, 5);
  }

  @Test
  void leavesOutTheGapAndTheLateWarmUp() {
    run.seconds(10, first(10)).idle(12).seconds(8, late(10));

    Rates rates = run.report().rates();

    assertThat(rates.loadTime()).hasSeconds(18);
    assertThat(rates.startedPerSecond()).hasValue(10);
    assertThat(run.report().workloads().get("load"))
        .returns(ofSeconds(10), WorkloadResult::loadTime)
        .returns(Optional.empty(), WorkloadResult::lateStart);
    assertThat(run.report().workloads().get("other"))
        .returns(ofSeconds(8), WorkloadResult::loadTime)
        .returns(Optional.of(ofSeconds(20)), WorkloadResult::lateStart);
    assertThat(run.report().measured().throughput()).hasValue(10);
    assertThat(run.state()).isEqualTo(State.PASSED);
  }

  @Test
  void leavesOutTheGapAfterFixedIterations() {
    ScriptedRun early = startingWith(iterations(200));

    early.seconds(10, second -> second.load(20, 20, 0).succeeded(20, 5));
    early.seconds(12, s -> s.stopped(10)).seconds(8, s -> late(10).apply(s).stopped(10));

    assertThat(early.state()).isEqualTo(State.PASSED);
  }

  @ParameterizedTest
  @CsvSource({"10, PASSED", "4, FAILED"})
  void judgesAStepOnlyWhileItsWorkloadRuns(int lastRate, State expected) {
    ScriptedRun audited = startingWith(TEN, throughput().step("audit").above(perSecond(7)));
    SeriesKey audit = Slices.key("c", "audit", IterationOutcome.SUCCEEDED);
    audited.seconds(10, first(10)).idle(12);
    audited.seconds(5, second -> late(10).apply(second).series(audit, 10, 5));
    audited.seconds(3, second -> late(10).apply(second).series(audit, lastRate, 5));

    assertThat(audited.state()).isEqualTo(expected);
  }

  @Test
  void doesNotJudgeAStepOfFinishedIterationsWhileAnotherWorkloadRuns() {
    ScriptedRun filled =
        startingWith(iterations(200), throughput().step("fill").above(perSecond(7)));
    filled.seconds(
        10, second -> second.load(20, 20, 0).succeeded(20, 5).requests("fill", 600, 0, 5));
    filled.seconds(12, s -> s.stopped(10)).seconds(8, s -> late(10).apply(s).stopped(10));

    assertThat(filled.state()).isEqualTo(State.PASSED);
  }

  @Test
  void judgesTheWindowsBeforeAStepFirstOccursInItsWorkload() {
    ScriptedRun paid = startingWith(TEN, throughput().step("pay").above(perSecond(7)));
    paid.seconds(4, first(10)).seconds(6, s -> first(10).apply(s).requests("pay", 99, 0, 5));

    assertThat(paid.state()).isEqualTo(State.FAILED);
    assertThat(paid.period().from()).hasSeconds(0);
  }

  @Test
  void judgesWindowsBeforeTheLateStart() {
    run.seconds(6, first(10)).seconds(4, first(4)).idle(12).seconds(8, late(10));

    assertThat(run.state()).isEqualTo(State.FAILED);
  }

  @Test
  void judgesWindowsAfterTheLateStart() {
    run.seconds(10, first(10)).idle(12).seconds(4, late(10)).seconds(4, late(4));

    assertThat(run.state()).isEqualTo(State.FAILED);
  }
}
