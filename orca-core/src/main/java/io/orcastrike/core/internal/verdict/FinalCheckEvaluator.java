package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import java.util.OptionalDouble;

/** Reports each final check as a threshold on its violations. */
final class FinalCheckEvaluator {
  private FinalCheckEvaluator() {}

  static ThresholdResult result(Verified.FinalCheck check) {
    OptionalDouble violations =
        check.state() == State.INCONCLUSIVE
            ? OptionalDouble.empty()
            : OptionalDouble.of(check.state() == State.FAILED ? 1 : 0);
    String metric = "violations(" + check.name() + ")";
    return ThresholdResultDataBuilder.builder()
        .expression(metric + " <= 0")
        .metric(metric)
        .limit("0")
        .kind(Threshold.Kind.FINAL_CHECK)
        .subject(check.name())
        .origin(Origin.PLAN)
        .comparison(Threshold.Comparison.AT_MOST)
        .unit(Threshold.Unit.NONE)
        .state(check.state())
        .observed(violations)
        .loadAtBreach("")
        .explanation(check.explanation())
        .build();
  }
}
