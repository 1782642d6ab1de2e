package io.orcastrike.report.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.result.RunReport;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures the comparison's error rate on pairs of runs whose true difference is known. */
@Tag("machine")
class CompareErrorsTest {

  @Test
  void keepsFalsePositivesWithinFivePercent() {
    assertFewAlarms(seed -> new SimulatedRun(seed).waves(0.03, 0).rate(4).lasting(10, 1));
    assertFewAlarms(seed -> new SimulatedRun(seed).waves(0.03, 0.7).rate(20).lasting(15, 1));
    assertFewAlarms(seed -> new SimulatedRun(seed).waves(0.03, 0.7).rate(50).lasting(60, 1));
  }

  @Test
  void keepsFalsePositivesLowWithManySteps() {
    assertFewAlarms(seed -> new SimulatedRun(seed).steps(20).rate(10).lasting(20, 10));
  }

  @Test
  void raisesNoAlarmForRamp() {
    assertFewAlarms(seed -> new SimulatedRun(seed).waves(0.03, 0).ramp().rate(20));
  }

  @Test
  void raisesFewAlarmsForExistingErrors() {
    assertFewAlarms(seed -> new SimulatedRun(seed).rate(5).lasting(60, 10).errors(0.02));
  }

  private static void assertFewAlarms(LongFunction<SimulatedRun> run) {
    assertThat(outcomes(run, run))
        .filteredOn(Set.of(Outcome.WORSE, Outcome.BETTER)::contains)
        .hasSizeLessThanOrEqualTo(5);
  }

  @Test
  void detectsDoublingInTwoHundredSamples() {
    LongFunction<SimulatedRun> usual =
        seed -> new SimulatedRun(seed).waves(0.03, 0.7).rate(5).lasting(40, 1);
    for (long seed = 0; seed < 400; seed += 4) {
      List<RunReport> earlier =
          LongStream.range(seed, seed + 3).mapToObj(usual).map(SimulatedRun::report).toList();
      RunReport slower = usual.apply(seed + 3).slower(2).report();
      assertThat(RunComparer.runs(earlier, List.of(slower), CompareSettings.DEFAULT).outcome())
          .isEqualTo(Outcome.WORSE);
    }
    assertThat(outcomes(usual, seed -> usual.apply(seed).capacity(0.5)))
        .containsOnly(Outcome.WORSE);
  }

  private static List<Outcome> outcomes(
      LongFunction<SimulatedRun> before, LongFunction<SimulatedRun> after) {
    return LongStream.range(0, 100)
        .mapToObj(
            pair ->
                compared(before.apply(2 * pair + 1).report(), after.apply(2 * pair + 2).report()))
        .toList();
  }

  private static Outcome compared(RunReport before, RunReport after) {
    return RunComparer.runs(before, after, CompareSettings.DEFAULT).outcome();
  }
}
