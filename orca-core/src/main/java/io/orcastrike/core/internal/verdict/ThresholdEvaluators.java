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
  /** A threshold of the plan, and its evaluator. */
  record Planned(Threshold threshold, ThresholdEvaluator evaluator) {}

  /** Returns the plan's thresholds on the load, in its order. */
  List<Planned> ofLoad() {
    return plan.thresholds().stream()
        .filter(each -> each.metric().kind() != Threshold.Kind.LEDGER)
        .filter(each -> each.metric().kind() != Threshold.Kind.RECOVERY)
        .map(each -> new Planned(each, of(each, Origin.PLAN)))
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
      case REDIRECTED -> new RedirectEvaluator(threshold);
      case SLOWDOWN -> slowdowns.evaluator(threshold, origin);
      case STALLED_TIME -> new StalledTime(threshold, origin, plan);
      // The tracker has a case for each kind, which says how to read its figure.
      default -> new ThresholdTracker(threshold, origin, Inspection.selector(metric));
    };
  }
}
