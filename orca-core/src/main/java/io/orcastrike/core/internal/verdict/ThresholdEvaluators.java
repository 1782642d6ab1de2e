package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Metric.OfLedger.Anomaly;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.ThresholdResult.Origin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses how each threshold of a plan is evaluated, and watches what several of them need.
 *
 * @param firstSuccesses for each request name, the second in which it first succeeded
 */
record ThresholdEvaluators(
    Plan plan, Slowdowns slowdowns, StallDetector stalls, Map<String, Integer> firstSuccesses) {
  /** A threshold of the plan, and its evaluator. */
  record Planned(Threshold threshold, ThresholdEvaluator evaluator) {}

  ThresholdEvaluators(Plan plan) {
    this(plan, new Slowdowns(), new StallDetector(), new HashMap<>());
  }

  /** Adds a second, before the evaluators get it. Call once for each, in order. */
  void add(LoadPeriods periods, GeneratorLag lag) {
    Second second = lag.second();
    if (!periods.plan().excused().overlap(second.number(), second.end())) {
      slowdowns.add(lag);
    }
    stalls.add(periods, lag.all());
    for (SeriesCount series : second.counts().counts()) {
      SeriesKey key = series.key();
      if (key.kind() == SeriesKey.Kind.REQUEST && key.outcome() == IterationOutcome.SUCCEEDED) {
        firstSuccesses.putIfAbsent(key.step(), second.number());
      }
    }
  }

  /** Returns the plan's thresholds on the load, in its order. */
  List<Planned> ofLoad() {
    return plan.thresholds().stream()
        .filter(each -> each.metric().kind() != Threshold.Kind.LEDGER)
        .filter(each -> each.metric().kind() != Threshold.Kind.RECOVERY)
        .map(each -> new Planned(each, of(each)))
        .toList();
  }

  /** Returns, for each anomaly of each ledger, the plan's thresholds or else the default. */
  List<LedgerEvaluator> ofLedgers() {
    List<LedgerEvaluator> all = new ArrayList<>();
    for (Inspection.Verification verification : Inspection.verifications(plan)) {
      for (Anomaly anomaly : Anomaly.values()) {
        Metric.OfLedger metric = anomaly.of(verification.ledger().name());
        List<Threshold> planned = Default.WRITES.lifts(plan, metric).thresholds();
        planned.forEach(each -> all.add(new LedgerEvaluator(each, Origin.PLAN, metric)));
        boolean isAllowed =
            anomaly == Anomaly.DUPLICATED && verification.ledger().allowsDuplicates();
        if (planned.isEmpty() && !isAllowed) {
          all.add(new LedgerEvaluator(Default.WRITES.on(metric), Origin.DEFAULT, metric));
        }
      }
    }
    return all;
  }

  ThresholdEvaluator of(Threshold threshold) {
    return SlowSecondsEvaluator.judge(threshold)
        ? new SlowSecondsEvaluator(threshold, byCount(threshold), firstSuccesses)
        : byCount(threshold);
  }

  private ThresholdEvaluator byCount(Threshold threshold) {
    Metric metric = threshold.metric();
    if (Inspection.selector(metric).scope() == Selector.Scope.EACH_REQUEST) {
      return new EachRequestEvaluator(threshold);
    }
    return switch (metric.kind()) {
      case TARGET -> new TargetEvaluator(threshold);
      case COST -> new CostEvaluator(threshold);
      case REDIRECTED -> new RedirectEvaluator(threshold);
      case SLOWDOWN -> slowdowns.evaluator(threshold, Origin.PLAN, Coverage.NONE);
      case STALLED_TIME -> (run, _, _) -> stalls.result(threshold, run);
      // The tracker has a case for each kind, which says how to read its figure.
      default -> new ThresholdTracker(threshold, Origin.PLAN, Inspection.selector(metric));
    };
  }
}
