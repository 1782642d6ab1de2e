package io.orcastrike.core.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.ThresholdResultData;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EvaluationTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "p95(size) < 800 ms",
        "throughput > 5/s",
        "slowdown < 2",
        "dropped < 5%",
        "failedTime(load) < 20%"
      })
  void countsFailedTimesAndRatesAsSlowness(String rule) {
    assertThat(evaluation(rule, State.FAILED).failedOnSpeed()).isTrue();
    assertThat(evaluation(rule, State.PASSED).failedOnSpeed()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "p95(size) < 800",
        "max(size) < 800",
        "counter(bytes) < 5",
        "errorRate < 5%",
        "checkRate(ok) > 5%",
        "targetMax(heap) < 5",
        "lost(orders) <= 0"
      })
  void doesNotCountSizesOrCountsAsSlowness(String rule) {
    assertThat(evaluation(rule, State.FAILED).failedOnSpeed()).isFalse();
  }

  private static Evaluation evaluation(String rule, State state) {
    ThresholdResult result =
        ThresholdResultData.builder(Threshold.parse(rule), Origin.PLAN, state).build();
    return new Evaluation(Verdict.FAILED, List.of(), List.of(), List.of(result), List.of());
  }
}
