package io.orcastrike.core.internal.verdict;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WindowTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7, 30})
  void equalsTheSumOfItsSeconds(int length) {
    RandomGenerator random = new SplittableRandom(length);
    Window window = new Window(length);
    List<Sample> seconds = new ArrayList<>();
    for (int end = 1; end <= 100; end++) {
      Sample second = Sample.of(random.nextInt(3), random.nextInt(100));
      second.idleSeconds = random.nextInt(1_000);
      random
          .longs(random.nextInt(3) * 50L, 0, 1L << random.nextInt(20))
          .forEach(second.values::record);
      seconds.add(second);
      window.add(second, true);

      int start = Math.max(0, end - length);
      Sample expected = new Sample();
      seconds.subList(start, end).forEach(expected::add);
      assertThat(window.sum())
          .usingRecursiveComparison()
          .ignoringFields("values")
          .isEqualTo(expected);
      assertThat(window.sum().values.build().buckets())
          .isEqualTo(expected.values.build().buckets());

      assertThat(window.isExact()).isEqualTo(end >= length);
    }
  }

  @Test
  void leavesNoRoundingErrorBehind() {
    Window window = new Window(3);
    for (double total : new double[] {0.1, 1e12, 0.7, 0.3, 0, 0, 0}) {
      window.add(Sample.of(0, total, 0), true);
    }

    assertThat(window.sum().total).isZero();
  }

  @Test
  void passesInTheVerySecondThatASlowCallLeavesAWindowOfADay() {
    int day = 86_400;
    Threshold threshold = Metric.max().below(ofMillis(100));
    StatisticReader reader = new StatisticReader(threshold, Selector.ALL);
    Window window = new Window(day);
    window.add(call(500_000, true), true);
    for (int second = 1; second < day; second++) {
      window.add(second % 1_000 == 0 ? call(2_000, false) : new Sample(), true);
    }
    assertThat(reader.read(window.sum(), 0).orElseThrow().value()).isBetween(500.0, 501.0);

    window.add(new Sample(), true);

    assertThat(reader.read(window.sum(), 0).orElseThrow().value()).isEqualTo(2);
  }

  private static Sample call(long micros, boolean isSlow) {
    Sample sample = new Sample();
    sample.values.record(micros);
    sample.total = 1;
    sample.badCases = isSlow ? 1 : 0;
    return sample;
  }
}
