package io.orcastrike.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThresholdResultTest {
  private static ThresholdResult result(String rule, Origin origin) {
    return ThresholdResultData.builder(Threshold.parse(rule), origin, State.FAILED).build();
  }

  @ParameterizedTest
  @CsvSource({
    "p95 < 100 ms, 17.44, 17.4 ms",
    "p95 < 100 ms, 100, 100 ms",
    "p95 < 100 ms, 100.2, 100.2 ms",
    "p95 < 100 ms, 99.97, 99.97 ms",
    "throughput > 11.2/s, 11.196, 11.196/s",
    "errorRate <= 5%, 0.050012, 5.001%",
    "errorRate <= 5%, 0.667, 67%",
    "errorRate <= 30%, 0.302, 30.2%",
    "p95 < 100 ms over 10 s, 17.44, 17.4 ms",
    "counter(refunds < 5% of orders) <= 0, 1, 1",
    "slowdown < 2, 5.964, 5.96"
  })
  void showsThreeDigitsOrEnoughToDifferFromTheBound(String rule, double value, String text) {
    assertThat(
            ThresholdResultData.toBuilder(result(rule, Origin.PLAN))
                .observed(value)
                .build()
                .observedText())
        .isEqualTo(text);
  }

  @Test
  void hasThePartsOfItsRule() {
    ThresholdResult result = result("p95(step get > connect) < 5 ms over 10 s", Origin.DEFAULT);

    assertThat(result.expression())
        .isEqualTo("p95(step get > connect) < 5 ms over 10 s by default");
    assertThat(result.metric()).isEqualTo("p95(step get > connect)");
    assertThat(result.limit()).isEqualTo("5 ms over 10 s");
    assertThat(result.kind()).isEqualTo(Threshold.Kind.LATENCY);
    assertThat(result.subject()).hasValue("get > connect");
    assertThat(result.unit()).isEqualTo(Threshold.Unit.MILLISECONDS);
    assertThat(result.comparison()).isEqualTo(Threshold.Comparison.BELOW);
    assertThat(result("checkRate(ok) >= 0%", Origin.PLAN).comparison().isMinimum()).isTrue();
  }
}
