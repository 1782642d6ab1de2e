package io.orcastrike.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.result.ThresholdResult.State;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThresholdResultTest {
  private static ThresholdResult result(String expression, double bound) {
    return new ThresholdResult(
        expression, State.FAILED, OptionalDouble.of(bound), bound, OptionalLong.empty(), "");
  }

  @ParameterizedTest
  @CsvSource({
    "p95 < 100 ms, 100, 17.44, 17.4 ms",
    "p95 < 100 ms, 100, 100, 100 ms",
    "p95 < 100 ms, 100, 100.2, 100.2 ms",
    "p95 < 100 ms, 100, 99.97, 99.97 ms",
    "throughput > 11.2/s, 11.2, 11.196, 11.196/s",
    "errorRate <= 5%, 0.05, 0.050012, 5.001%",
    "p95 < 100 ms over 10 s, 100, 17.44, 17.4 ms",
    "violations(refunds < 5% of orders) <= 0, 0, 1, 1",
    "slowdown < 2, 2, 5.964, 5.96"
  })
  void showsThreeDigitsOrEnoughToDifferFromTheBound(
      String expression, double bound, double value, String text) {
    assertThat(result(expression, bound).text(value)).isEqualTo(text);
  }

  @Test
  void detectsMinimumByOperatorNotSubStepName() {
    assertThat(result("checkRate(ok) >= 0%", 0).isMinimum()).isTrue();
    assertThat(result("p95(step get > connect) < 5 ms", 5).isMinimum()).isFalse();
  }
}
