package io.orcastrike.report.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.orcastrike.report.compare.TypicalTime.Ratio;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.Stats.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PairedRatioTest {
  private static final double FALSE_ALARMS = 0.001;

  /** Returns two minutes in points of some seconds, with five scattered times in each second. */
  private static List<Point> points(long seed, int grain, IntToDoubleFunction millisInSecond) {
    SplittableRandom random = new SplittableRandom(seed);
    List<Point> points = new ArrayList<>();
    for (int from = 0; from < 120; from += grain) {
      DistributionBuilder times = new DistributionBuilder();
      for (int i = 0; i < 5 * grain; i++) {
        double millis = millisInSecond.applyAsDouble(from + i / 5);
        times.record(Math.round(1e3 * millis * Math.exp(0.2 * random.nextGaussian())));
      }
      points.add(new Point(from, from + grain, times.count(), 0, times.build()));
    }
    return points;
  }

  private static Ratio ratio(List<Point> old, List<Point> current) {
    return PairedRatio.of(old, current, FALSE_ALARMS).orElseThrow();
  }

  /** The values are those of SciPy's {@code t.isf}. */
  @ParameterizedTest
  @CsvSource({
    "0.025, 1, 12.7062",
    "0.025, 2, 4.3027",
    "0.001, 3, 10.2145",
    "0.01, 8, 2.8965",
    "0.0005, 11, 4.4370",
    "0.001, 14, 3.7874"
  })
  void knowsStudentsT(double probability, int degrees, double expected) {
    assertThat(StudentT.exceededWith(probability, degrees)).isCloseTo(expected, within(1e-4));
  }

  @Test
  void takesTheMedianOfAllRatiosInABlock() {
    // The 36 ratios are 0.5, 2, 4 and 16, nine times each; their middle is that of 2 and 4.
    Ratio ratio = ratio(repeated(100, 800), repeated(400, 1_600));

    assertThat(ratio.typical()).isCloseTo(Math.sqrt(8), within(0.001));
    assertThat(ratio.high() / ratio.typical()).isCloseTo(1 + PairedRatio.MARGIN, within(1e-9));
  }

  private static List<Point> repeated(long one, long other) {
    DistributionBuilder times = new DistributionBuilder();
    LongStream.of(one, one, one, other, other, other).forEach(times::record);
    return IntStream.range(0, 5).mapToObj(i -> new Point(i, i + 1, 6, 0, times.build())).toList();
  }

  @Test
  void seesThroughNoiseThatHitsBothBuilds() {
    IntToDoubleFunction noisy = second -> second / 20 % 2 == 0 ? 10 : 50;

    Ratio ratio =
        ratio(points(1, 5, noisy), points(2, 5, second -> 1.2 * noisy.applyAsDouble(second)));

    assertThat(ratio.low()).isBetween(1.05, 1.2);
    assertThat(ratio.high()).isBetween(1.2, 1.4);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 4, 8, 16, 32, 60, 100, 120})
  void findsASlowdownDespiteAStallOfTheNewBuild(int seconds) {
    List<Point> stalled = points(2, 1, second -> second >= 120 - seconds ? 2_000 : 13);

    assertThat(ratio(points(1, 1, _ -> 10), stalled).low()).isGreaterThan(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 4, 8, 16, 60})
  void neverCallsAnEqualBuildSlowerForAStallOfTheOldOne(int seconds) {
    List<Point> stalled = points(1, 1, second -> second < seconds ? 2_000 : 10);

    assertThat(ratio(stalled, points(2, 1, _ -> 10)).low()).isLessThan(1);
  }

  @Test
  void coversTheTrueRatioEvenWithoutItsMargin() {
    long missed =
        LongStream.range(0, 300)
            .mapToObj(seed -> ratio(points(seed, 5, _ -> 10), points(-1 - seed, 5, _ -> 13)))
            .filter(
                it ->
                    it.low() * (1 + PairedRatio.MARGIN) > 1.3
                        || it.high() / (1 + PairedRatio.MARGIN) < 1.3)
            .count();

    assertThat(missed).isLessThanOrEqualTo(3);
  }

  @Test
  void alignsPointsOfDifferentLengths() {
    IntToDoubleFunction rising = second -> 10 + second;

    Ratio ratio = ratio(points(1, 1, rising), points(2, 10, rising));

    assertThat(ratio.low()).isBetween(0.85, 1.0);
    assertThat(ratio.high()).isBetween(1.0, 1.15);
  }

  @Test
  void judgesARareRequestThatTheBuildsNeverHaveInTheSameSecond() {
    List<Point> old =
        points(1, 1, _ -> 10).stream().filter(it -> it.fromSecond() % 4 == 0).toList();
    List<Point> slower =
        points(2, 1, _ -> 15).stream().filter(it -> it.fromSecond() % 4 == 2).toList();

    assertThat(ratio(old, slower).low()).isGreaterThan(1);
  }

  @Test
  void needsFourBlocksThatBothBuildsHave() {
    List<Point> whole = points(1, 5, _ -> 10);

    assertThat(PairedRatio.of(whole, whole.subList(0, 3), FALSE_ALARMS)).isEmpty();
    assertThat(PairedRatio.of(whole, whole.subList(0, 4), FALSE_ALARMS)).isPresent();
    assertThat(PairedRatio.of(whole.subList(0, 12), whole.subList(12, 24), FALSE_ALARMS)).isEmpty();
  }
}
