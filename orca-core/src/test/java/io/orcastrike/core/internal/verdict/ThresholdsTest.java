package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.core.internal.verdict.ScriptedRun.notices;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.wording.ReportedFault;
import io.orcastrike.result.internal.wording.ThresholdLabels;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When a threshold fails: for the whole run, in windows, and with abort. */
class ThresholdsTest {
  private static final Threshold P95 = Metric.p95().below(ofMillis(100));
  private static final Threshold WINDOWED = P95.over(ofSeconds(3));
  private static final Threshold ERRORS = Metric.errorRate().below(0.01);
  private static final UnaryOperator<Slices> GOOD = s -> s.iterations(100, 0, 10);
  private static final UnaryOperator<Slices> SLOW = s -> s.iterations(100, 0, 500);
  private static final UnaryOperator<Slices> DOWN = s -> s.iterations(0, 100, 10);

  @Test
  void showsAThroughputInTheUnitOfItsLimit() {
    Threshold rate = Metric.throughput().atLeast(Rate.perHour(500_000));

    ThresholdResult result = ScriptedRun.of(rate).second(GOOD).result();

    assertThat(result.expression()).isEqualTo("throughput >= 500000/h");
    assertThat(result.observed()).hasValue(100);
    assertThat(new ThresholdLabels(result).breach())
        .isEqualTo("throughput was 360,000/h, minimum 500,000/h");
  }

  @Test
  void failsAValueEqualToTheBound() {
    Threshold rate = Metric.throughput().above(perSecond(100));

    assertThat(ScriptedRun.of(P95).second(s -> s.succeeded(1_000, 99)).state())
        .isEqualTo(State.PASSED);
    assertThat(ScriptedRun.of(P95).second(s -> s.succeeded(1_000, 100)).state())
        .isEqualTo(State.FAILED);
    assertThat(ScriptedRun.of(P95).second(s -> s.succeeded(1, 100)).state())
        .isEqualTo(State.FAILED);
    assertThat(ScriptedRun.of(rate).second(s -> s.succeeded(101, 1)).state())
        .isEqualTo(State.PASSED);
    assertThat(notices(ScriptedRun.of(rate).second(GOOD).report()))
        .map(ReportedFault::toString)
        .containsExactly("throughput was 100/s, minimum 100/s (equal to the limit)");
  }

  @Test
  void neverPassesWithoutData() {
    assertThat(ScriptedRun.of(P95).second(DOWN).state()).isEqualTo(State.NO_DATA);
  }

  @Test
  void failsForOneBadWindowAndShowsTheWorst() {
    ScriptedRun run =
        ScriptedRun.of(WINDOWED)
            .seconds(10, GOOD)
            .second(s -> s.succeeded(100, 150))
            .second(s -> s.succeeded(100, 170))
            .seconds(100, GOOD);

    assertThat(run.state()).isEqualTo(State.FAILED);
    assertThat(run.result().observed().orElseThrow()).isCloseTo(170, within(0.2));
    assertThat(run.period().from()).hasSeconds(10);
    assertThat(run.aborts()).isFalse();
  }

  @Test
  void showsTheLowestWindowOfAMinimum() {
    ScriptedRun run =
        ScriptedRun.of(Metric.throughput().above(perSecond(5)).over(ofSeconds(2)))
            .seconds(5, s -> s.iterations(9, 0, 1))
            .seconds(2, s -> s.iterations(7, 0, 1));

    assertThat(run.state()).isEqualTo(State.PASSED);
    assertThat(run.result().observed()).hasValue(7);
  }

  @Test
  void evaluatesWindowsOfEveryMetric() {
    Threshold[] thresholds =
        Stream.of(
                Metric.p95().scenario("a").step("card").below(ofMillis(100)),
                Metric.errorRate().scenario("a").step("card").below(0.2),
                Metric.errorRate().below(0.2),
                Metric.checkRate("ok").above(0.8),
                Metric.counter("n").below(10),
                Metric.maxOf("v").below(10),
                Metric.dropped().below(0.1))
            .map(each -> each.over(ofSeconds(3)))
            .toArray(Threshold[]::new);
    ScriptedRun run =
        ScriptedRun.of(thresholds)
            .seconds(
                3,
                s ->
                    s.load(100, 60, 0)
                        .succeeded(50, 5)
                        .step("card", 100, 0, 5)
                        .check("a", "ok", 50, 0)
                        .counter("n", 1)
                        .value("v", 1, 1, 1))
            .seconds(
                3,
                s ->
                    s.load(100, 60, 40)
                        .step("", 50, 50, 5)
                        .step("card", 100, 100, 500)
                        .check("a", "ok", 50, 50)
                        .counter("n", 9)
                        .value("v", 99, 99, 99));

    assertThat(run.report().thresholds().subList(0, thresholds.length))
        .allMatch(each -> each.state() == State.FAILED)
        .map(each -> each.period().orElseThrow().from().toSeconds())
        .as("the counter has its first failing window")
        .containsExactly(3L, 3L, 3L, 3L, 1L, 3L, 3L);
  }

  @Test
  void evaluatesAWindowOnceEveryDroneHasReportedIt() {
    ScriptedRun run = new ScriptedRun(Slices.plan(WINDOWED.abort()), 2).seconds(3, SLOW);
    for (int second = 0; second < 3; second++) {
      assertThat(run.aborts()).isFalse();
      run.add(1, Slices.second(second));
    }

    assertThat(run.results().abortDemanded()).contains(WINDOWED.abort());
  }

  @Test
  void skipsWindowsOverlappingWarmUp() {
    ScriptedRun run = new ScriptedRun(Slices.plan(ofSeconds(5), WINDOWED.abort()), 1);

    assertThat(run.seconds(7, SLOW).aborts()).isFalse();
    assertThat(run.second(SLOW).aborts()).isTrue();
    assertThat(run.result().windowStart()).hasValue(ofSeconds(5));
  }

  @Test
  void doesNotAbortForASpikeIfTheWindowIsLongerThanTheRun() {
    Threshold patient = Metric.errorRate().below(0.2).over(Duration.ofHours(1)).abort();
    ScriptedRun run = ScriptedRun.of(patient).second(DOWN).seconds(9, GOOD);

    assertThat(run.aborts()).isFalse();
    assertThat(run.state()).isEqualTo(State.PASSED);
  }

  @Test
  void abortsAtTheEndOfAPeriodThatIsShorterThanTheWindow() {
    Threshold early = P95.from(ofSeconds(2)).until(ofSeconds(6)).over(Duration.ofHours(1)).abort();
    ScriptedRun run = ScriptedRun.of(early).seconds(5, SLOW);

    assertThat(run.aborts()).isFalse();
    assertThat(run.second(SLOW).aborts()).isTrue();
  }

  @Test
  void skipsWindowsThatContainOnlyPartOfALongSnapshot() {
    ScriptedRun partly =
        ScriptedRun.of(WINDOWED)
            .add(0, Slices.of(0, 2).succeeded(1_000, 10))
            .add(0, Slices.of(2, 4).succeeded(1_000, 900))
            .add(0, Slices.second(4).succeeded(1_000, 10));
    ScriptedRun wholly = ScriptedRun.of(WINDOWED).add(0, Slices.of(0, 3).succeeded(1_000, 900));

    assertThat(partly.result().windowEnd()).hasValue(ofSeconds(5));
    assertThat(partly.period().from()).hasSeconds(2);
    assertThat(wholly.period().from()).hasSeconds(0);
  }

  @Test
  void evaluatesTheWholeRunIfNoWindowWasFull() {
    assertThat(ScriptedRun.of(WINDOWED).second(SLOW).state()).isEqualTo(State.FAILED);
    assertThat(ScriptedRun.of(WINDOWED).second(GOOD).state()).isEqualTo(State.PASSED);
  }

  @Test
  void failsErrorsTooSparseForAnyWindow() {
    ScriptedRun run = ScriptedRun.of(ERRORS.over(ofSeconds(5)));
    for (int i = 0; i < 20; i++) {
      run.seconds(3, s -> s.iterations(1, 0, 1)).seconds(2, s -> s.iterations(0, 1, 1));
    }

    assertThat(run.state()).isEqualTo(State.FAILED);
    assertThat(run.result().observed()).hasValue(0.4);
  }

  @Test
  void treatsUsersThatWaitForTheTargetAsLowThroughput() {
    Threshold rate = Metric.throughput().above(perSecond(90)).over(ofSeconds(2));
    ScriptedRun run =
        ScriptedRun.of(users(10).hold(ofSeconds(100)), rate)
            .seconds(95, GOOD)
            .seconds(2, s -> s.oldest(2_000));

    assertThat(run.result().observed()).hasValue(0);
  }

  @Test
  void judgesWindowsOfAMinimumWhileUsersLoopForEver() {
    Threshold rate = Metric.throughput().step("segment").above(perSecond(50)).over(ofSeconds(5));
    ScriptedRun run =
        ScriptedRun.of(users(10).hold(ofSeconds(100)), rate).second(s -> s.load(10, 10, 0));
    for (int second = 2; second <= 100; second++) {
      int age = second * 1_000;
      int segments = second > 70 && second <= 80 ? 10 : 100;
      run.second(s -> s.requests("segment", segments, 0, 10).oldest(age));
    }

    assertThat(run.state()).isEqualTo(State.FAILED);
    assertThat(run.result().observed()).hasValue(10);
  }

  @Test
  void treatsStallButNotEndOfLoadAsLowThroughput() {
    Threshold minimum = Metric.throughput().above(perSecond(50)).over(ofSeconds(2));
    ScriptedRun standing =
        ScriptedRun.of(minimum).seconds(6, GOOD).seconds(4, s -> s.load(100, 100, 0));

    assertThat(
            ScriptedRun.of(LoadProfile.users(1).hold(ofSeconds(60)), minimum)
                .seconds(10, GOOD)
                .seconds(5, s -> s.stopped(10))
                .state())
        .isEqualTo(State.PASSED);
    assertThat(standing.state()).isEqualTo(State.FAILED);
    assertThat(standing.result().observed()).hasValue(0);
    assertThat(standing.period().from()).hasSeconds(5);
  }

  @Test
  void abortsForSeveralFailuresButNeverForOne() {
    Threshold threshold = ERRORS.over(ofSeconds(5)).abort();
    ScriptedRun unlucky =
        ScriptedRun.of(threshold)
            .second(s -> s.iterations(1, 1, 1))
            .seconds(99, s -> s.iterations(2, 0, 1));

    assertThat(ScriptedRun.of(threshold).seconds(5, s -> s.iterations(0, 1, 1)).aborts()).isTrue();
    assertThat(unlucky.aborts()).isFalse();
    assertThat(unlucky.state()).isEqualTo(State.PASSED);
  }

  @Test
  void neverAbortsForPossibleGeneratorLag() {
    ScriptedRun run =
        ScriptedRun.of(WINDOWED.abort())
            .seconds(3, s -> s.succeeded(100, 150).late(60))
            .seconds(100, GOOD);

    assertThat(run.aborts()).isFalse();
    assertThat(run.state()).isEqualTo(State.UNDECIDED);
  }

  @Test
  void failsAnEarlyBreachOfTheWholeRunOnlyIfItAborts() {
    Threshold threshold = Metric.errorRate().below(0.1);
    ScriptedRun aborting = ScriptedRun.of(threshold.abort()).second(DOWN);

    assertThat(aborting.aborts()).isTrue();
    assertThat(aborting.seconds(19, GOOD).state()).isEqualTo(State.FAILED);
    assertThat(ScriptedRun.of(threshold).second(DOWN).seconds(19, GOOD).state())
        .isEqualTo(State.PASSED);
  }

  @Test
  void doesNotAbortForATotalThatCanStillRise() {
    ScriptedRun orders =
        ScriptedRun.of(Metric.counter("n").above(100).abort()).second(s -> s.counter("n", 99));
    ScriptedRun rate = ScriptedRun.of(Metric.throughput().above(perSecond(200)).abort());
    ScriptedRun errors = ScriptedRun.of(Metric.counter("n").below(100).abort());

    assertThat(orders.aborts()).isFalse();
    assertThat(orders.state()).isEqualTo(State.FAILED);
    assertThat(orders.second(s -> s.counter("n", 2)).state()).isEqualTo(State.PASSED);
    assertThat(rate.seconds(5, GOOD).aborts()).isFalse();
    assertThat(errors.second(s -> s.counter("n", 101)).aborts()).isTrue();
  }

  @Test
  void doesNotAbortForAMaximumThatCanStillRise() {
    UnaryOperator<Slices> low = s -> s.value("v", 1, 1, 1);
    for (var peak : List.of(Metric.maxOf("v"), Metric.percentileOf("v", 100))) {
      Threshold minimum = peak.atLeast(50).abort();
      ScriptedRun run = ScriptedRun.of(minimum).seconds(3, low);

      assertThat(run.aborts()).isFalse();
      assertThat(run.state()).isEqualTo(State.FAILED);
      assertThat(run.second(s -> s.value("v", 100)).state()).isEqualTo(State.PASSED);
      assertThat(ScriptedRun.of(minimum.over(ofSeconds(2))).seconds(2, low).aborts()).isTrue();
      assertThat(ScriptedRun.of(peak.below(0.5).abort()).second(low).aborts()).isTrue();
    }
  }

  @Test
  void endsAPeriodWithTheLastWindowThatCanBeJudged() {
    LoadProfile load = users(1).hold(ofSeconds(16));
    Threshold never = Metric.counter("n").atLeast(1).over(ofSeconds(2));
    ScriptedRun exact = ScriptedRun.of(load, never).seconds(17, GOOD);
    ScriptedRun merged =
        ScriptedRun.of(load, never).seconds(15, GOOD).add(0, GOOD.apply(Slices.of(15, 17)));

    assertThat(exact.period().until()).isEmpty();
    assertThat(merged.period().until()).hasValue(ofSeconds(15));
  }

  @Test
  void appliesTheLimitOfACountToEachWindow() {
    ScriptedRun run =
        ScriptedRun.of(Metric.counter("n").below(10).over(ofSeconds(2)))
            .seconds(5, s -> s.counter("n", 4));

    assertThat(run.state()).isEqualTo(State.PASSED);
    assertThat(run.result().observed()).hasValue(8);
  }

  @Test
  void doesNotAbortWhileAllWindowsPass() {
    assertThat(ScriptedRun.of(WINDOWED.abort()).seconds(4, GOOD).aborts()).isFalse();
  }

  @Test
  void isInconclusiveIfMissingIterationsCouldExceedALimit() {
    for (String limit : List.of("count < 1000", "counter(n) < 100")) {
      ScriptedRun run =
          ScriptedRun.of(Threshold.parse(limit)).second(s -> GOOD.apply(s).counter("n", 5));

      assertThat(run.stateWithMissing(1_000)).as(limit).isEqualTo(State.INCONCLUSIVE);
    }
  }
}
