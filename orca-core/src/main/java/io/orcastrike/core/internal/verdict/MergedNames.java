package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.Fault;
import io.orcastrike.result.Stats;
import java.util.List;
import java.util.Optional;

/**
 * Decides what the names that were merged into "other" may hide. Their sum can look healthy while
 * one of them fails every time, so they are lost data.
 */
record MergedNames(Measurements run) {
  /** Tells whether so many merged requests or checks failed that one name could fail a default. */
  boolean hideFailures() {
    return requests(Optional.empty()).failed() >= Measurements.MIN_CASES
        || failedChecks() >= Measurements.MIN_CASES;
  }

  /**
   * Tells whether a merged name could have failed a threshold on the time or the errors of each
   * request. A name may have had only one request, so the worst request decides.
   */
  boolean couldFail(Threshold threshold, Optional<String> scenario) {
    Stats merged = requests(scenario);
    if (threshold.metric() instanceof Metric.Latency latency) {
      Stats timed = latency.includesFailures() ? merged.includingFailures() : merged;
      return timed.timesMicros().max().stream()
          .anyMatch(micros -> !threshold.comparison().passes(micros / 1e3, threshold.bound()));
    }
    return merged.failed() > 0 && !threshold.comparison().passes(1, threshold.bound());
  }

  /** Returns the fault, if any names were merged. */
  Optional<Fault.TooManyNames> fault(List<String> examples) {
    if (examples.isEmpty() && !hideFailures()) {
      return Optional.empty();
    }
    Stats merged = requests(Optional.empty());
    return Optional.of(
        new Fault.TooManyNames(examples, merged.count(), merged.failed(), failedChecks()));
  }

  private Stats requests(Optional<String> scenario) {
    return run.select(Selection.request(scenario, Stats.OTHER));
  }

  private long failedChecks() {
    return run.whole().check(Stats.OTHER).failed();
  }
}
