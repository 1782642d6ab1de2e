package io.orcastrike.core.internal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.api.Cost;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.CostResultData;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CostEvaluatorTest {
  @ParameterizedTest
  @CsvSource({
    "5.04, 1, true, PASSED",
    "5.08, 1, true, INCONCLUSIVE",
    "5.08, 1, false, FAILED",
    "5.2, 1, true, FAILED",
    "4, 0.4, true, INCONCLUSIVE",
    "9, 0.4, true, INCONCLUSIVE"
  })
  void decidesOnlyWhatWasMeasuredWellEnough(
      double statements, double coverage, boolean hasWarmUp, State expected) {
    Threshold limit = Metric.perIteration(Cost.SQL_STATEMENTS).atMost(5);
    CostEvaluator evaluator = new CostEvaluator(limit);
    CostResult cost = new CostResultData("sqlStatements", statements, 0.1, coverage, List.of());

    assertThat(evaluator.result(cost, 0, hasWarmUp).state()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "0.0103, 0.5, 0.01, PASSED",
    "0.0103, 0.01, 0.01, PASSED",
    "0.014, 0.01, 0.014, FAILED",
    "1.04, 1, 1, PASSED",
    "0.04, 0, 0, PASSED"
  })
  void keepsTwoDigitsOfASmallCost(double amount, double limit, String shown, State expected) {
    CostEvaluator evaluator = new CostEvaluator(Metric.perIteration("cpu").atMost(limit));

    assertThat(evaluator.result(new CostResultData("cpu", amount, 0, 1, List.of()), 0, false))
        .returns(shown, ThresholdResult::observedText)
        .returns(expected, ThresholdResult::state);
  }
}
