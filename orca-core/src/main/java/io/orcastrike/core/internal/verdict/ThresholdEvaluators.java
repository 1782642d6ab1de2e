package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Metric.OfLedger.Anomaly;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.ThresholdResult.Origin;
import java.util.ArrayList;
import java.util.List;

/** Chooses how each threshold of a plan is evaluated. */
record ThresholdEvaluators(Plan plan, Slowdowns slowdowns) {
  /** Returns the evaluators of the plan's thresholds on the load, in its order. */
  List<ThresholdEvaluator> ofLoad() {
    return plan.thresholds().stream()
        .filter(each -> each.metric().kind() != Threshold.Kind.LEDGER)
        .map(each -> of(each, Origin.PLAN))
        .toList();
  }

  /** Returns, for each anomaly of each ledger, the plan's thresholds or else the default. */
  List<LedgerEvaluator> ofLedgers() {
    List<LedgerEvaluator> all = new ArrayList<>();
    for (Inspection.Verification verification : Inspection.verifications(plan)) {
      for (Anomaly anomaly : Anomaly.values()) {
        Metric.OfLedger metric = anomaly.of(verification.ledger().name());
        List<Threshold> planned =
            plan.thresholds().stream().filter(each -> each.metric().equals(metric)).toList();
        planned.forEach(each -> all.add(new LedgerEvaluator(each, Origin.PLAN, metric)));
        boolean isAllowed =
            anomaly == Anomaly.DUPLICATED && verification.ledger().allowsDuplicates();
        if (planned.isEmpty() && !isAllowed) {
          all.add(new LedgerEvaluator(metric.atMost(0), Origin.DEFAULT, metric));
        }
      }
    }
    return all;
  }

  ThresholdEvaluator of(Threshold threshold, Origin origin) {
    Metric metric = threshold.metric();
    if (Inspection.selector(metric).scope() == Selector.Scope.EACH_REQUEST) {
      return new EachRequestEvaluator(threshold);
    }
    return switch (metric.kind()) {
      case TARGET -> new TargetEvaluator(threshold);
      case COST -> new CostEvaluator(threshold);
      case SLOWDOWN -> slowdowns.evaluator(threshold, origin);
      default ->
          new ThresholdTracker(
              threshold,
              origin,
              Inspection.selector(metric),
              reader(threshold, Inspection.selector(metric)));
    };
  }

  /** Returns the reader of a threshold on what the drones measure. */
  static MetricReader reader(Threshold threshold, Selector of) {
    Metric metric = threshold.metric();
    return switch (metric.kind()) {
      case LATENCY, DISTRIBUTION, SHARE -> new StatisticReader(threshold, of);
      case THROUGHPUT, COUNT, COUNTER ->
          new TotalReader(metric, of, ThresholdTracker.hasPeriod(threshold));
      case ERROR_RATE -> new ShareReader.Errors(of, false);
      case INTERRUPTED -> new ShareReader.Interrupted(of, any -> true);
      case LOST_CONNECTIONS -> new ShareReader.LostConnections(of);

      case CHECK_RATE -> new ShareReader.Checks(metric.subject().orElseThrow());
      case DROPPED -> new ShareReader.Dropped(name -> metric.subject().orElse(name).equals(name));
      case FAILED_TIME -> new ShareReader.FailedTime(metric.subject().orElseThrow());
      case SLOWDOWN, TARGET, COST, LEDGER, FINAL_CHECK, OTHER ->
          throw new IllegalArgumentException("not read from samples: " + metric);
    };
  }
}
