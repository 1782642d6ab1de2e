package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.verdict.Remark.Plain;
import io.orcastrike.result.CostResult;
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
record CostEvaluator(Threshold threshold) implements ThresholdEvaluator {

  @Override
  public Judgement result(Measurements run, long missing) {
    String name = threshold.metric().subject().orElseThrow();
    List<CostResult> costs = run.costs().stream().filter(cost -> cost.name().equals(name)).toList();
    Remark absence = costs.isEmpty() ? Plain.NOT_MEASURED : Plain.COST_UNKNOWN;
    return costs.stream()
        .filter(cost -> cost.perIteration().isPresent())
        .findFirst()
        .map(cost -> result(cost, missing, run.plan().measuredFrom() > 0))
        .orElseGet(() -> Judgement.of(threshold, Origin.PLAN, State.NO_DATA, absence));
  }

  /**
   * Judges a cost. After a warm-up, the number of iterations that it is divided by is an estimate,
   * so a cost that misses the limit by less than its standard error is inconclusive.
   */
  Judgement result(CostResult cost, long missing, boolean hasWarmUp) {
    double amount = cost.perIteration().orElseThrow();
    double observed = rounded(amount);
    double error = cost.standardError().orElse(0);
    ThresholdResultDataBuilder result =
        ThresholdResultData.builder(threshold, Origin.PLAN, State.INCONCLUSIVE)
            .observed(OptionalDouble.of(observed));
    if (!CostResultData.coversRun(cost)) {
      return new Judgement(result, new Remark.CostGap(cost.coverage()));
    }
    if (threshold.comparison().passes(observed, threshold.bound())) {
      return new Judgement(result.state(State.PASSED), Plain.NONE);
    }
    if (missing > 0) {
      return new Judgement(result, Plain.DATA_MISSING);
    }
    return hasWarmUp && Math.abs(amount - threshold.bound()) < error
        ? new Judgement(result, Plain.TOO_CLOSE)
        : new Judgement(result.state(State.FAILED), Plain.NONE);
  }

  private double rounded(double cost) {
    int decimals = Math.max(1, BigDecimal.valueOf(threshold.bound()).stripTrailingZeros().scale());
    return BigDecimal.valueOf(cost).setScale(decimals, RoundingMode.HALF_UP).doubleValue();
  }
}
