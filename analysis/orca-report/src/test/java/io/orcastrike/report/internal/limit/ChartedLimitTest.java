package io.orcastrike.report.internal.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.wording.ThresholdLabels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChartedLimitTest {
  @ParameterizedTest
  @CsvSource({
    "p99.9, p99.9",
    "p95(each request), p95",
    "mean(iterations), mean",
    "p95(step pay), p95",
    "p50(scenario buy), p50"
  })
  void knowsItsFigureWithoutTheExpression(String metric, String statistic) {
    ChartedLimit limit = ChartedLimit.of(result(metric + " < 1 s")).orElseThrow();

    assertThat(limit.statistic()).hasToString(statistic);
  }

  @Test
  void chartsNoMaximumSinceThatCoversFailuresToo() {
    assertThat(ChartedLimit.of(result("max < 1 s"))).isEmpty();
  }

  @Test
  void labelsTheExactBound() {
    assertThat(new ThresholdLabels(result("p95 < 1234 ms")).limit()).isEqualTo("limit 1.234 s");
  }

  private static ThresholdResult result(String rule) {
    return ThresholdResultData.builder(Threshold.parse(rule), Origin.PLAN, State.PASSED)
        .expression("for people")
        .build();
  }
}
