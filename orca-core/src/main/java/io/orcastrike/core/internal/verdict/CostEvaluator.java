package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.CostResultData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.OptionalDouble;

/** Evaluates a threshold on what an iteration costs the system under test. */
record CostEvaluator(Threshold threshold, Origin origin, Metric.PerIteration metric)
    implements ThresholdEvaluator {

  @Override
  public List<ThresholdResult> results(Measurements run, long missing, Verified verified) {
    return List.of(
        run.costs().stream()
            .filter(cost -> cost.name().equals(metric.name()) && cost.coverage() > 0)
            .findFirst()
            .map(cost -> result(cost, missing))
            .orElseGet(
                () ->
                    result(
                            State.NO_DATA,
                            "this cost was not measured; see the warnings and docs/costs.md")
                        .build()));
  }

  private ThresholdResult result(CostResult cost, long missing) {
    int decimals = Math.max(1, BigDecimal.valueOf(threshold.bound()).stripTrailingZeros().scale());
    double observed =
        BigDecimal.valueOf(cost.perIteration())
            .setScale(decimals, RoundingMode.HALF_UP)
            .doubleValue();
    ThresholdResultDataBuilder result;
    if (threshold.comparison().passes(observed, threshold.bound())) {
      String gap =
          "the probe has data for only %s of the iterations"
              .formatted(Formats.percent(cost.coverage()));
      result =
          CostResultData.coversRun(cost)
              ? result(State.PASSED, "")
              : result(State.INCONCLUSIVE, gap);
    } else if (missing > 0) {
      result =
          result(State.INCONCLUSIVE, "it includes the cost of iterations that were not reported");
    } else {
      result = result(State.FAILED, "");
    }
    return result.observed(OptionalDouble.of(observed)).build();
  }

  private ThresholdResultDataBuilder result(State state, String explanation) {
    return ThresholdResultData.builder(threshold, origin, state).explanation(explanation);
  }
}
