package io.orcastrike.core.metrics;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.report.ThresholdResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The thresholds that apply unless a plan sets its own. They keep a run with many failures or drops
 * from passing.
 */
final class DefaultThresholds {
  /** The share of a scenario's iterations that may fail, or of all arrivals that may be dropped. */
  private static final double MAX_ERROR_RATE = 0.05;

  /**
   * The limit per scenario if there is an overall error threshold, which can miss a rare scenario.
   */
  private static final double MAX_UNSEEN = 0.5;

  private DefaultThresholds() {}

  /** Returns a plan's default thresholds, in scenario order. */
  static List<Threshold> of(Plan plan) {
    Map<Selector, Double> errors = new HashMap<>();
    boolean judgesDrops = false;
    for (Threshold threshold : plan.thresholds()) {
      if (threshold.metric() instanceof Metric.ErrorRate errorRate) {
        errors.merge(errorRate.of(), threshold.bound(), Math::max);
      }
      judgesDrops |= threshold.metric() instanceof Metric.Dropped;
    }
    Double overall = errors.get(Selector.ALL);
    double max = overall == null ? MAX_ERROR_RATE : Math.max(MAX_UNSEEN, overall);
    List<String> scenarios =
        plan.workloads().stream()
            .flatMap(workload -> workload.scenarios().stream())
            .map(scenario -> scenario.name())
            .distinct()
            .toList();
    List<Threshold> defaults = new ArrayList<>();
    if (overall == null || scenarios.size() > 1) {
      scenarios.stream()
          .map(Metric::errorRate)
          .filter(errorRate -> !errors.containsKey(errorRate.of()))
          .forEach(errorRate -> defaults.add(errorRate.below(max)));
    }
    if (!judgesDrops
        && plan.workloads().stream().anyMatch(load -> load.profile() instanceof ArrivalRate)) {
      defaults.add(Metric.dropped().below(MAX_ERROR_RATE));
    }
    return defaults;
  }

  /** Tells whether to report the result. A rare scenario may have no data. */
  static boolean isReported(ThresholdResult result) {
    return switch (result.state()) {
      case NO_DATA -> false;
      case PASSED -> result.bound() == MAX_ERROR_RATE;
      case FAILED, UNDECIDED, INCONCLUSIVE -> true;
    };
  }
}
