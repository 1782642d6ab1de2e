package io.orcastrike.report.compare;

import static io.orcastrike.report.compare.Comparison.Outcome.BETTER;
import static io.orcastrike.report.compare.Comparison.Outcome.NOISE;
import static io.orcastrike.report.compare.Comparison.Outcome.NOT_COMPARABLE;
import static io.orcastrike.report.compare.Comparison.Outcome.WORSE;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunInfo;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.RunInfoData;
import io.orcastrike.result.internal.RunReportData;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PairComparisonTest {
  /** Times of about 20 ms, in two steps. */
  private static SimulatedRun run(long seed) {
    return new SimulatedRun(seed).lasting(120, 5).rate(10).spread(0.15).steps(2);
  }

  private static Comparison pair(SimulatedRun old, SimulatedRun current) {
    return pair(old.report(), current.report(), CompareSettings.DEFAULT);
  }

  private static Comparison pair(RunReport old, RunReport current, CompareSettings settings) {
    return RunComparer.pair(old, current, Set.of("url"), settings);
  }

  @Test
  void findsWhatRunsInARowMiss() {
    RunReport old = run(1).report();
    RunReport slower = run(2).slower(1.1).report();

    assertThat(RunComparer.runs(old, slower, CompareSettings.DEFAULT).outcome()).isEqualTo(NOISE);
    assertThat(pair(old, slower, CompareSettings.DEFAULT).outcome()).isEqualTo(WORSE);
    assertThat(pair(slower, old, CompareSettings.DEFAULT).outcome()).isEqualTo(BETTER);
  }

  @Test
  void passesEqualBuildsWhoseProcessesDifferALittle() {
    for (int seed = 0; seed < 30; seed++) {
      assertThat(pair(run(seed), run(100 + seed).slower(1.02)).outcome())
          .as("seed %s", seed)
          .isEqualTo(NOISE);
    }
  }

  @Test
  void neverRatesASlowerBuildBetter() {
    List<Outcome> order = List.of(BETTER, NOISE, WORSE);

    assertThat(
            DoubleStream.of(0.01, 0.5, 0.9, 1, 1.03, 1.1, 2, 100, 3_000)
                .mapToObj(factor -> order.indexOf(pair(run(1), run(2).slower(factor)).outcome())))
        .isSorted()
        .startsWith(0)
        .endsWith(2);
  }

  @Test
  void keepsTheRulesForErrorsChecksAndTails() {
    assertThat(pair(run(1), run(2).errors(0.02)).outcome()).isEqualTo(WORSE);
    assertThat(pair(run(1), run(2).failedChecks(0.05)).outcome()).isEqualTo(WORSE);
    assertThat(pair(run(1), run(2).slowerTail(5)).outcome()).isEqualTo(WORSE);
  }

  @Test
  void subtractsNoLag() {
    RunReport old = run(1).lateGenerator(40).report();
    RunReport current = run(2).lateGenerator(40).slowerTail(3.9).report();

    assertThat(RunComparer.runs(old, current, CompareSettings.DEFAULT).outcome()).isEqualTo(NOISE);
    assertThat(pair(old, current, CompareSettings.DEFAULT).largestChanges())
        .anyMatch(it -> it.outcome() == WORSE);
  }

  @Test
  void appliesSmallerDefaultsOnlyWhereNoneIsSet() {
    RunReport old = run(1).slower(0.1).report(); // 2 ms
    RunReport slower = run(2).slower(0.125).report();
    CompareSettings usual = CompareSettings.DEFAULT;

    assertThat(pair(old, slower, usual).outcome()).isEqualTo(WORSE);
    assertThat(pair(old, slower, usual.minDifference(Duration.ofMillis(5))).outcome())
        .isEqualTo(NOISE);
    assertThat(pair(old, slower, usual.minChange(0.3)).outcome()).isEqualTo(NOISE);
    assertThat(pair(run(1).slower(0.01), run(2).slower(0.0125)).outcome()).isEqualTo(NOISE);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.5, 1, 15})
  void cannotCompareTimesIfOrcaWasFrozenOrTheLoadsWereApart(double factor) {
    assertThat(pair(run(1).frozen(), run(2).slower(factor)).outcome()).isEqualTo(NOT_COMPARABLE);
    assertThat(pair(run(1), run(2).slower(factor).frozen()).outcome()).isEqualTo(NOT_COMPARABLE);
    assertThat(pair(run(1), run(2).slower(factor).day(1)).outcome()).isEqualTo(NOT_COMPARABLE);
  }

  @Test
  void findsASlowdownOnABusyMachine() {
    assertThat(
            pair(run(1).busy().lateGenerator(1), run(2).busy().lateGenerator(2).slower(1.3))
                .outcome())
        .isEqualTo(WORSE);
  }

  @Test
  void comparesAnOldBuildThatOnlyBrokeAThreshold() {
    assertThat(pair(run(1).breaksThreshold(), run(2)).outcome()).isEqualTo(NOISE);
    assertThat(pair(run(1).breaksThreshold(), run(2).slower(1.2)).outcome()).isEqualTo(WORSE);
    assertThat(pair(run(1).verdict(Verdict.INVALID), run(2)).outcome()).isEqualTo(NOT_COMPARABLE);
  }

  @Test
  void warnsOfAnOldBuildOnlyIfItFailedWithErrors() {
    RunReport current = run(2).report();
    RunReport slow = run(1).breaksThreshold().report();
    RunReport dying =
        RunReportData.toBuilder(run(1).breaksThreshold().errors(0.4).report())
            .faults(List.of(new Fault.Stopped("it died")))
            .build();

    assertThat(pair(slow, current, CompareSettings.DEFAULT).warnings()).isEmpty();
    assertThat(pair(dying, current, CompareSettings.DEFAULT).warnings())
        .singleElement()
        .asString()
        .startsWith("the old build failed: ")
        .contains("it died");
  }

  @ParameterizedTest
  @CsvSource({
    "a, a, NOT_COMPARABLE",
    "a, '', NOT_COMPARABLE",
    "'', a, NOT_COMPARABLE",
    "a b, a, NOT_COMPARABLE",
    "a, b, NOISE",
    "a login, b login, NOISE",
    "'', '', NOISE"
  })
  void needsAnAddressOfItsOwnForEachBuild(String ofOld, String ofNew, Outcome expected) {
    assertThat(
            pair(calling(run(1), ofOld), calling(run(2), ofNew), CompareSettings.DEFAULT).outcome())
        .isEqualTo(expected);
  }

  private static RunReport calling(SimulatedRun run, String hosts) {
    RunReport report = run.report();
    List<String> targets = Stream.of(hosts.split(" ")).filter(it -> !it.isEmpty()).toList();
    return RunReportData.toBuilder(report)
        .info(RunInfoData.toBuilder(report.info()).targets(targets).build())
        .build();
  }

  @Test
  void doesNotPassWithoutEnoughValues() {
    Comparison brief = pair(run(1).lasting(3, 1), run(2).lasting(3, 1));

    assertThat(brief.outcome()).isEqualTo(NOT_COMPARABLE);
    assertThat(brief.doubts()).containsExactly("no request has enough values from both builds");
  }

  @Test
  void blamesNoTimeWithoutEnoughValues() {
    assertThat(pair(run(1).lasting(3, 1), run(2).lasting(3, 1).slower(50)).outcome())
        .isEqualTo(NOT_COMPARABLE);
    assertThat(pair(run(1).lasting(3, 1), run(2).lasting(3, 1).errors(0.9)).outcome())
        .isEqualTo(WORSE);
  }

  @ParameterizedTest
  @CsvSource({"150, WORSE", "1000, WORSE", "1001, NOT_COMPARABLE"})
  void toleratesAStartThatABusyMachineHasDelayed(int millis, Outcome expected) {
    RunReport slower = run(2).slower(1.5).report();
    RunInfo late =
        RunInfoData.toBuilder(slower.info())
            .startedAt(slower.info().startedAt().plusMillis(millis))
            .build();

    assertThat(
            pair(
                    run(1).report(),
                    RunReportData.toBuilder(slower).info(late).build(),
                    CompareSettings.DEFAULT)
                .outcome())
        .isEqualTo(expected);
  }

  @Test
  void seesNoDifferenceInTheParametersThatSelectTheOldBuild() {
    Comparison pair =
        pair(run(1).parameter("url", "https://old"), run(2).parameter("URL", "https://new"));

    assertThat(pair.setUp()).isEmpty();
    assertThat(pair.against()).containsExactly("url");
  }
}
