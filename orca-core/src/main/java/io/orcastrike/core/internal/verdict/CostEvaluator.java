package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.CostResultData;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;

/** Evaluates a threshold on what an iteration costs the system under test. */
record CostEvaluator(Threshold threshold) implements ThresholdEvaluator {

  @Override
  public ThresholdResult result(Measurements run, long missing, FailurePeriods periods) {
    String name = threshold.metric().subject().orElseThrow();
    Optional<CostResult> cost =
        run.costs().stream().filter(each -> each.name().equals(name)).findFirst();
    if (cost.isEmpty()) {
      return ThresholdEvaluator.noData(threshold, Origin.PLAN, new Remark.NotMeasured());
    }
    if (cost.get().perIteration().isEmpty()) { // the target has it, but Orca could not measure it
      return ThresholdResultData.builder(threshold, Origin.PLAN, State.INCONCLUSIVE)
          .remark(new Remark.CostUnknown())
          .faults(run.target().faultsOf(name))
          .build();
    }
    return result(cost.get(), missing, run.plan().measuredFrom() > 0);
  }

  /**
   * Judges a cost. After a warm-up, the number of iterations that it is divided by is an estimate,
   * so a cost that misses the limit by less than its standard error is inconclusive.
   */
  ThresholdResult result(CostResult cost, long missing, boolean hasWarmUp) {
    double amount = cost.perIteration().orElseThrow();
    double observed = rounded(amount);
    double error = cost.standardError().orElse(0);
    ThresholdResultDataBuilder result =
        ThresholdResultData.builder(threshold, Origin.PLAN, State.INCONCLUSIVE).observed(observed);
    if (!CostResultData.coversRun(cost)) {
      return result.remark(new Remark.CostGap(cost.coverage())).build();
    }
    if (threshold.comparison().passes(observed, threshold.bound())) {
      return result.state(State.PASSED).build();
    }
    if (missing > 0) {
      return result.remark(new Remark.DataMissing()).build();
    }
    return hasWarmUp && Math.abs(amount - threshold.bound()) < error
        ? result.remark(new Remark.TooClose()).build()
        : result.state(State.FAILED).build();
  }

  /**
   * Rounds away the service's background work, so that 5.04 statements meet a limit of 5, and 0.04
   * one of 0. Against any other limit than 0, a small cost keeps two significant digits.
   */
  private double rounded(double cost) {
    int decimals = Math.max(1, BigDecimal.valueOf(threshold.bound()).stripTrailingZeros().scale());
    if (threshold.bound() > 0) {
      decimals = Math.max(decimals, BigDecimal.valueOf(cost).round(new MathContext(2)).scale());
    }
    return BigDecimal.valueOf(cost).setScale(decimals, RoundingMode.HALF_UP).doubleValue();
  }
}
