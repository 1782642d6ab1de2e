package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.ThresholdResultData;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Evaluates the defaults on steps and checks, whose names are not known before the run. Only those
 * that failed have a result.
 */
final class FailureCountEvaluator implements ThresholdEvaluator {
  /** By step or check, the end of the first second in which its default failed. */
  private final Map<String, OptionalLong> firstFailures = new HashMap<>();

  /** By step, how many of its failures may be timeouts that the drones caused. */
  private final Map<String, Long> excused = new HashMap<>();

  @Override
  public void add(RunPlan plan, GeneratorLag lag) {
    OptionalLong end = OptionalLong.of(lag.second().end());
    for (FailureCount count : FailureCount.of(plan, lag.second().counts())) {
      if (count.fails()) {
        firstFailures.putIfAbsent(count.name(), end);
      }
      if (count.byDefault().filter(each -> each.metric() instanceof Metric.ErrorRate).isPresent()) {
        excused.merge(
            count.name(), Math.min(count.failed(), lag.timeouts(Selector.ALL)), Long::sum);
      }
    }
  }

  @Override
  public List<ThresholdResult> results(Measurements run, long missing, Verified verified) {
    return FailureCount.of(run).stream()
        .flatMap(
            count ->
                count.failure(firstFailure(count)).map(result -> withLag(count, result)).stream())
        .toList();
  }

  private ThresholdResult withLag(FailureCount count, ThresholdResult failure) {
    long certain = count.failed() - excused.getOrDefault(count.name(), 0L);
    return new FailureCount(count.name(), count.byDefault(), certain, count.all()).fails()
        ? failure
        : ThresholdResultData.toBuilder(failure)
            .state(ThresholdResult.State.UNDECIDED)
            .explanation("generator lag could explain it")
            .build();
  }

  private OptionalLong firstFailure(FailureCount count) {
    return firstFailures.getOrDefault(count.name(), OptionalLong.empty());
  }
}
