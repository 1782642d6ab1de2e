package io.orcastrike.core.internal.verdict;

import static io.orcastrike.api.LoadProfile.arrivalRate;
import static io.orcastrike.api.LoadProfile.users;
import static io.orcastrike.api.Metric.count;
import static io.orcastrike.api.Metric.p95;
import static io.orcastrike.api.Metric.slowdown;
import static io.orcastrike.api.Rate.perSecond;
import static io.orcastrike.result.Verdict.FAILED;
import static io.orcastrike.result.Verdict.PASSED;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.core.internal.metrics.Slices;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.ThresholdResult.State;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One rule on slowdown serves every kind of load. */
class SlowdownTest {
  private static final LoadProfile USERS = users(6).hold(ofSeconds(43));
  private static final Threshold ANY = slowdown().below(100);

  static Stream<LoadProfile> loads() {
    return Stream.of(
        USERS,
        arrivalRate(perSecond(10)).hold(ofSeconds(43)),
        LoadProfile.iterations(1_260).users(6));
  }

  private static UnaryOperator<Slices> pay(int count, int millis) {
    return s -> s.iterations(count, 0, millis).requests("pay", count, 0, millis);
  }

  /** Many calls take 50 ms for ten seconds, and a few take 3 s from then on. */
  private static ScriptedRun slowingDown(LoadProfile load, Threshold... thresholds) {
    return ScriptedRun.of(load, thresholds)
        .seconds(10, pay(120, 50))
        .idle(3)
        .seconds(30, pay(2, 3_000));
  }

  @ParameterizedTest
  @MethodSource("loads")
  void dividesTheSlowTimeByAtLeastHalfASecond(LoadProfile load) {
    ScriptedRun run = slowingDown(load);
    assertThat(run.verdict()).isEqualTo(FAILED);
    assertThat(run.result("slowdown").observed().orElseThrow()).isCloseTo(3 / 0.5, within(0.12));
    assertThat(((Fault.Slowdown) run.result("slowdown").faults().getFirst()).since())
        .isEqualTo(ofSeconds(10));
  }

  @Test
  void failsSlowCallsThatAreTooFewForAPercentile() {
    Threshold p95 = p95().below(ofMillis(500));
    ScriptedRun run = slowingDown(USERS, p95.byCount());
    assertThat(run.state()).isEqualTo(State.PASSED);
    assertThat(run.result("slowdown").state()).isEqualTo(State.FAILED);
    assertThat(slowingDown(USERS, p95.over(ofSeconds(10))).verdict()).isEqualTo(FAILED);
  }

  @Test
  void findsAStepThatSlowsDownBehindFastOnesAfterItWasJudged() {
    UnaryOperator<Slices> fast = s -> s.requests("home", 9, 0, 50).requests("list", 9, 0, 50);
    ScriptedRun run =
        ScriptedRun.of(USERS, slowdown().below(2))
            .seconds(10, s -> pay(9, 600).apply(fast.apply(s)));
    assertThat(run.state()).isEqualTo(State.PASSED);

    run.idle(3).seconds(30, s -> pay(2, 3_000).apply(fast.apply(s)));

    assertThat(run.state()).isEqualTo(State.FAILED);
  }

  @Test
  void judgesThePlansOwnLimit() {
    assertThat(slowingDown(USERS, slowdown().below(7)).verdict()).isEqualTo(PASSED);
    assertThat(slowingDown(USERS, slowdown().below(5)).state()).isEqualTo(State.FAILED);
  }

  @ParameterizedTest
  @MethodSource("loads")
  void passesCallsThatWereAlwaysSlow(LoadProfile load) {
    ScriptedRun run = ScriptedRun.of(load, ANY).idle(3).seconds(40, pay(10, 3_000));
    assertThat(run.result().observed()).hasValue(1);
    assertThat(run.notices()).isEmpty();
  }

  @Test
  void passesShortRequestsThatAreOnlySlowTogether() {
    ScriptedRun run =
        ScriptedRun.of(USERS)
            .seconds(10, s -> s.iterations(120, 0, 50).requests("page", 600, 0, 10))
            .seconds(33, s -> s.iterations(2, 0, 3_000).requests("page", 10, 0, 600));
    assertThat(run.verdict()).isEqualTo(PASSED);
  }

  @Test
  void takesASingleStallForNoSlowdown() {
    ScriptedRun run =
        ScriptedRun.of(USERS, ANY)
            .seconds(12, pay(120, 50))
            .idle(10)
            .second(pay(6, 10_000))
            .seconds(20, pay(120, 50));
    assertThat(run.result().observed()).hasValue(1);
  }

  @Test
  void noticesEightUsersWhoMakeSixteenSlowCallsInTheLastThird() {
    ScriptedRun run =
        ScriptedRun.of(users(8).hold(ofSeconds(60)))
            .seconds(40, pay(160, 50))
            .idle(9)
            .second(pay(8, 9_900))
            .idle(9)
            .second(pay(8, 9_900));
    assertThat(run.verdict()).isEqualTo(FAILED);
    assertThat(run.result("slowdown").observed().orElseThrow()).isCloseTo(9.9 / 0.5, within(0.8));
  }

  @Test
  void comparesWithTheWarmUp() {
    SeriesKey warm = new SeriesKey("load", "a", "pay", IterationOutcome.SUCCEEDED, true);
    ScriptedRun run =
        ScriptedRun.of(users(6).hold(ofSeconds(43)).warmUp(ofSeconds(10)))
            .seconds(10, s -> s.series(warm, 120, 50))
            .idle(3)
            .seconds(30, pay(2, 3_000));
    assertThat(run.result("slowdown").state()).isEqualTo(State.FAILED);
  }

  @Test
  void hasNoValueForAHandfulOfCalls() {
    assertThat(ScriptedRun.of(USERS, ANY).seconds(9, pay(1, 50)).notices())
        .containsExactly(
            "slowdown factor has no data: no step succeeded"
                + " often enough to compare its times");
  }
}
