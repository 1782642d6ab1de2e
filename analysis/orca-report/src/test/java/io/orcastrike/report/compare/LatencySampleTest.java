package io.orcastrike.report.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Compares samples of 60 seconds with 50 values each, in which 1% or more of the values are slow.
 */
class LatencySampleTest {
  private static final int SECONDS = 60;
  private static final int VALUES = 50;

  @Test
  void treatsShortPauseAsNoise() {
    assertThat(areLonger(second -> second == 30 ? 40 : 0)).isFalse();
  }

  @Test
  void detectsLongPause() {
    assertThat(areLonger(second -> second >= 30 && second < 33 ? VALUES : 0)).isTrue();
  }

  @Test
  void detectsSlowCallsSpreadOverRun() {
    assertThat(areLonger(second -> second % 3 < 2 ? 1 : 0)).isTrue();
  }

  private static boolean areLonger(IntUnaryOperator slowOnes) {
    return times(slowOnes).areLonger(times(_ -> 0), 99, 1_000, 3);
  }

  private static LatencySample times(IntUnaryOperator slowOnes) {
    List<Distribution> pieces =
        IntStream.range(0, SECONDS).mapToObj(second -> piece(slowOnes.applyAsInt(second))).toList();
    Distribution all = pieces.stream().reduce(Distribution.EMPTY, Distribution::plus);
    return new LatencySample(all, pieces, 0, 0, 1);
  }

  private static Distribution piece(int slowOnes) {
    DistributionBuilder values = new DistributionBuilder();
    for (int i = 0; i < VALUES; i++) {
      values.record(i < slowOnes ? 1_000_000 : 20_000 + 100 * i);
    }
    return values.build();
  }
}
