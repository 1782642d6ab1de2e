package io.orcastrike.core.internal.verdict;

import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.result.ThresholdResult;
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

  @Override
  public void add(RunPlan plan, GeneratorLag lag) {
    OptionalLong end = OptionalLong.of(lag.second().end());
    FailureCount.of(plan, lag.second().counts()).stream()
        .filter(FailureCount::fails)
        .forEach(count -> firstFailures.putIfAbsent(count.name(), end));
  }

  @Override
  public List<ThresholdResult> results(Measurements run, long missing, Verified verified) {
    return FailureCount.of(run).stream()
        .flatMap(count -> count.failure(firstFailure(count)).stream())
        .toList();
  }

  private OptionalLong firstFailure(FailureCount count) {
    return firstFailures.getOrDefault(count.name(), OptionalLong.empty());
  }
}
