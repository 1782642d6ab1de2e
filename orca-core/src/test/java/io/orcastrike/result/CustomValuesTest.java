package io.orcastrike.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.orcastrike.result.internal.CustomValuesData;
import java.math.BigDecimal;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CustomValuesTest {
  @ParameterizedTest
  @ValueSource(doubles = {0, 0.001, 0.00123, 0.42, 0.999, 1, 3, 99.9, 2_047, 1e6, 4e12})
  void returnsShortValuesExactly(double value) {
    CustomValues values = of(false, value, value);

    assertThat(values.min()).hasValue(value);
    assertThat(values.percentile(50)).hasValue(value);
    assertThat(values.max()).hasValue(value);
    assertThat(values.mean()).hasValue(value);
  }

  @Test
  void returnsEveryValueOfThreeDigitsExactly() {
    for (int scale = -9; scale <= 5; scale++) {
      for (int digits = 100; digits < 1_000; digits++) {
        double value = BigDecimal.valueOf(digits, scale).doubleValue();

        assertThat(CustomValuesData.value(CustomValuesData.scale(value))).isEqualTo(value);
      }
    }
  }

  @Test
  void keepsThreeDigitsOfLongerValues() {
    assertThat(of(false, Math.PI).sum()).isCloseTo(Math.PI, withinPercentage(0.1));
    assertThat(of(false, 123_456_789).sum()).isCloseTo(123_456_789, withinPercentage(0.1));
  }

  @Test
  void takesTinyValuesForZero() {
    assertThat(of(false, 1e-9, Double.MIN_VALUE).max()).hasValue(0);
  }

  @Test
  void countsTheHitsOfAShareExactly() {
    CustomValues share =
        of(true, IntStream.range(0, 10_000).mapToDouble(i -> i < 700 ? 1 : 0).toArray());

    assertThat(share.sum()).isEqualTo(700);
    assertThat(share.mean()).hasValue(0.07);
  }

  @Test
  void hasNoFiguresWithoutValues() {
    assertThat(List.of(of(false).min(), of(false).max(), of(true).mean()))
        .allMatch(OptionalDouble::isEmpty);
  }

  private static CustomValues of(boolean isShare, double... values) {
    DistributionBuilder scaled = new DistributionBuilder();
    DoubleStream.of(values).mapToLong(CustomValuesData::scale).forEach(scaled::record);
    return new CustomValuesData(isShare, scaled.build());
  }
}
