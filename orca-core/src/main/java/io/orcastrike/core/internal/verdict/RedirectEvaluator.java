package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.result.RedirectResult.Destination;
import io.orcastrike.result.Remark;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;

/** Evaluates a threshold of the plan on the unexpected redirects of a request. */
record RedirectEvaluator(Threshold threshold) implements ThresholdEvaluator {

  @Override
  public ThresholdResult result(Measurements run, long missing, FailurePeriods periods) {
    String request = threshold.metric().subject().orElseThrow();
    long succeeded = run.measured().step(request).succeeded();
    if (succeeded == 0) {
      return ThresholdEvaluator.noData(
          threshold,
          Origin.PLAN,
          RecordedNames.of(run.whole())
              .unknown(threshold.metric())
              .orElseGet(Remark.NotMeasured::new));
    }
    long redirected =
        run.whole().redirects(run.measured()).stream()
            .filter(each -> each.request().equals(request))
            .flatMap(each -> each.destinations().stream())
            .mapToLong(Destination::unexpected)
            .sum();
    double share = Math.min(1, (double) redirected / succeeded);
    boolean passes = threshold.comparison().passes(share, threshold.bound());
    return ThresholdResultData.builder(threshold, Origin.PLAN, passes ? State.PASSED : State.FAILED)
        .step(request)
        .observed(share)
        .build();
  }
}
