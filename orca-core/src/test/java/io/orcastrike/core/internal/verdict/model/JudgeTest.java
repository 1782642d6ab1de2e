package io.orcastrike.core.internal.verdict.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.RandomCases;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class JudgeTest {
  static LongStream seeds() {
    return LongStream.range(0, 180 + RandomCases.times(20));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void givesTheRightVerdict(long seed) {
    assertThat(Judge.check(seed)).isEmpty();
  }

  static LongStream journeySeeds() {
    return LongStream.range(0, 30 + RandomCases.times(10));
  }

  @ParameterizedTest
  @MethodSource("journeySeeds")
  void givesTheRightVerdictOnJourneys(long seed) {
    assertThat(Judge.checkJourneys(seed)).isEmpty();
  }

  static LongStream undisturbedSeeds() {
    return LongStream.range(0, RandomCases.times(20))
        .filter(seed -> ModelRun.familyOf(seed) != ModelRun.Family.DISTURBED);
  }

  @ParameterizedTest
  @MethodSource("undisturbedSeeds")
  void coarseTimerKeepsTheVerdict(long seed) {
    ModelRun run = ModelRun.of(seed);

    RunReport report = run.with(Disturbance.COARSE_TIMER).report();

    assertThat(report.invalid()).as("%s", run).isEmpty();
    assertThat(report.verdict() == Verdict.PASSED)
        .as("%s%n%s", report.reasons(), run)
        .isEqualTo(run.family() == ModelRun.Family.HEALTHY);
  }

  static LongStream healthySeeds() {
    return LongStream.range(0, 30 + RandomCases.times(10))
        .filter(seed -> ModelRun.familyOf(seed) == ModelRun.Family.HEALTHY);
  }

  @ParameterizedTest
  @MethodSource("healthySeeds")
  void passesAHealthyRunWithManyThresholds(long seed) {
    assertThat(Judge.checkManyThresholds(seed)).isEmpty();
  }

  static LongStream usersSeeds() {
    return LongStream.range(0, 30 + RandomCases.times(10));
  }

  @ParameterizedTest
  @MethodSource("usersSeeds")
  void acceptsUsersWhoseTargetDoesNotChange(long seed) {
    assertThat(Judge.checkHealthyUsers(seed)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("usersSeeds")
  void failsUsersWhoseTargetSlowsDown(long seed) {
    assertThat(Judge.checkSlowedUsers(seed)).isEmpty();
  }

  @Tag("machine")
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void detectsInjectedBug(Mistake mistake) {
    LongStream seeds =
        LongStream.range(0, 1_000).filter(seed -> ModelRun.familyOf(seed) == mistake.showsIn);

    assertThat(seeds.anyMatch(seed -> Judge.finds(mistake, seed))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "it may be -3 478 ms",
        "errors 106%",
        "threshold failed: throughput was 11.2/s (minimum 11.2/s)",
        "p95 NaN ms",
        "lag p99 0 ms  cpu max 3%  -> load generated with some lag"
      })
  void detectsImpossibleOutput(String text) {
    assertThat(Judge.checkText(text)).isPresent();
  }
}
