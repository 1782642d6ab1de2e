package io.orcastrike.report.internal.chart;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import java.util.Optional;
import java.util.Set;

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

  /** Returns the name of the limited figure, such as {@code p95}. */
  public String statistic() {
    return metric.statistic().orElseThrow().toString();
  }

  /** Tells whether it applies to all requests, together or name by name. */
  public boolean coversAllRequests() {
    return Inspection.selector(metric).scenario().isEmpty()
        && Set.of(Selector.Scope.REQUESTS, Selector.Scope.EACH_REQUEST)
            .contains(Inspection.selector(metric).scope());
  }

  /** Returns the figures that it applies to. */
  public Stats select(Stats run) {
    Stats within = result.scenario().map(run::scenario).orElse(run);
    return Inspection.selector(metric).scope() == Selector.Scope.ITERATIONS
        ? within.iterations()
        : result.step().map(within::step).orElse(within);
  }
}
