package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.result.ThresholdResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Evaluates a limit on the error rate both for iterations and for requests. The worse counts. */
record ErrorRateEvaluator(ThresholdEvaluator iterations, ThresholdEvaluator requests)
    implements ThresholdEvaluator {

  @Override
  public void add(RunPlan plan, GeneratorLag lag) {
    iterations.add(plan, lag);
    requests.add(plan, lag);
  }

  @Override
  public Optional<Threshold> abortDemanded() {
    return iterations.abortDemanded().or(requests::abortDemanded);
  }

  @Override
  public List<ThresholdResult> results(Measurements run, long missing, Verified verified) {
    return Stream.of(iterations, requests)
        .flatMap(each -> each.results(run, missing, verified).stream())
        .sorted(WorstResult.ORDER)
        .limit(1)
        .toList();
  }
}
