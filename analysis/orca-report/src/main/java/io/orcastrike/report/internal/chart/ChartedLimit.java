package io.orcastrike.report.internal.chart;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import java.util.Optional;

/** A limit on the times of successes, which are the only ones known over time. */
public record ChartedLimit(ThresholdResult result, Metric.Latency metric) {
  /** Returns the limit of a threshold, if it is such a limit; for each request, of the worst. */
  public static Optional<ChartedLimit> of(ThresholdResult result) {
    try {
      return Threshold.parse(result.expression()).metric() instanceof Metric.Latency latency
              && !latency.includesFailures()
          ? Optional.of(
              new ChartedLimit(result.requests().stream().findFirst().orElse(result), latency))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // a default threshold, or one from a later version
    }
  }

  /** Returns the figures that it applies to. */
  public Stats select(Stats run) {
    Stats within = result.scenario().map(run::scenario).orElse(run);
    return metric.selector().scope() == Selector.Scope.ITERATIONS
        ? within.iterations()
        : result.step().map(within::step).orElse(within);
  }
}
