package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Ledger;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Metric.OfLedger.Anomaly;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.internal.SelectedSeries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Chooses how each threshold of a plan is evaluated. */
record ThresholdEvaluators(Plan plan, Slowdowns slowdowns, StallDetector stalls) {
  /**
   * Returns the evaluators in the order of the report: the plan's thresholds on the load, the
   * defaults, the ledgers and the final checks.
   */
  List<ThresholdEvaluator> all() {
    List<ThresholdEvaluator> all = new ArrayList<>();
    plan.thresholds().stream()
        .filter(each -> each.metric().kind() != Threshold.Kind.LEDGER)
        .forEach(each -> all.add(of(each, Origin.PLAN)));
    all.add(of(DefaultThresholds.LOST_CONNECTIONS, Origin.DEFAULT)); // first: losses cause errors
    new DefaultThresholds(plan).all().forEach(each -> all.add(of(each, Origin.DEFAULT)));
    all.add(new FailureCountEvaluator());
    plan.verifications().forEach(each -> all.addAll(of(each.ledger())));
    all.add(new FinalCheckEvaluator());
    return all;
  }

  /** Returns, for each anomaly, the plan's thresholds or else the default. */
  private List<ThresholdEvaluator> of(Ledger ledger) {
    List<ThresholdEvaluator> all = new ArrayList<>();
    for (Anomaly anomaly : Anomaly.values()) {
      Metric.OfLedger metric = new Metric.OfLedger(anomaly, ledger.name());
      List<Threshold> planned =
          plan.thresholds().stream().filter(each -> each.metric().equals(metric)).toList();
      planned.forEach(each -> all.add(of(each, Origin.PLAN)));
      boolean isAllowed = anomaly == Anomaly.DUPLICATED && ledger.allowsDuplicates();
      if (planned.isEmpty() && !isAllowed) {
        all.add(of(metric.atMost(0), Origin.DEFAULT));
      }
    }
    return all;
  }

  private ThresholdEvaluator of(Threshold threshold, Origin origin) {
    Function<MetricReader, ThresholdEvaluator> bySecond =
        reader -> new ThresholdTracker(threshold, origin, reader);
    return switch (threshold.metric()) {
      case Metric.Latency latency ->
          of(
              threshold,
              origin,
              latency.of(),
              of ->
                  new StatisticReader(
                      threshold,
                      new Metric.Latency(latency.statistic(), of, latency.failuresToo())));
      case Metric.Distribution values -> bySecond.apply(new StatisticReader(threshold, values));
      case Metric.ErrorRate errorRate -> errorRate(threshold, origin, errorRate.of());
      case Metric.Interrupted interrupted ->
          new InterruptedEvaluator(threshold, origin, interrupted.of());
      case Metric.LostConnections lost -> bySecond.apply(reader(threshold, lost, origin));
      case Metric.CheckRate checkRate -> bySecond.apply(new CheckRateReader(checkRate.check()));
      case Metric.Dropped dropped -> bySecond.apply(new DroppedReader(dropped.workload()));
      case Metric.FailedTime time ->
          bySecond.apply(
              new FailedTimeReader(
                  time.workload(),
                  stalls,
                  key ->
                      origin == Origin.DEFAULT && new DefaultThresholds(plan).allowsErrors(key)));
      case Metric.Slowdown slowdown -> bySecond.apply(reader(slowdown, origin));
      case Metric.Throughput rate ->
          of(threshold, origin, rate.of(), of -> new TotalReader(threshold, slowdowns, of));
      case Metric.Counter counter ->
          bySecond.apply(new TotalReader(threshold, slowdowns, Selector.ALL));
      case Metric.OfTarget target -> new TargetEvaluator(threshold, origin, target);
      case Metric.PerIteration cost -> new CostEvaluator(threshold, origin, cost);
      case Metric.OfLedger ledger -> new LedgerEvaluator(threshold, origin, ledger);
    };
  }

  private static ThresholdEvaluator of(
      Threshold threshold, Origin origin, Selector of, Function<Selector, MetricReader> reader) {
    if (of.scope() != Selector.Scope.EACH_REQUEST) {
      return new ThresholdTracker(threshold, origin, reader.apply(of));
    }
    // For a rate, a name that also is a group's stands for all its calls.
    Selector.Scope scope =
        threshold.metric() instanceof Metric.Latency ? of.scope() : Selector.Scope.STEP;
    return new EachRequestEvaluator(
        threshold,
        key -> !key.warmUp() && SelectedSeries.matches(of, key),
        name -> reader.apply(new Selector(of.scenario(), scope, Optional.of(name))));
  }

  private ThresholdEvaluator errorRate(Threshold threshold, Origin origin, Selector of) {
    DefaultThresholds defaults = new DefaultThresholds(plan);
    Predicate<SeriesKey> isLeftOut =
        key ->
            defaults.hasErrorLimit(key.scenario(), key.step())
                || (origin == Origin.DEFAULT && defaults.limitsFailedRequests(key.scenario()));
    ThresholdTracker own =
        new ThresholdTracker(threshold, origin, new ErrorRateReader(of, isLeftOut));
    return switch (of.scope()) {
      case STEP, ALL_REQUESTS -> own;
      case ITERATIONS ->
          new ErrorRateEvaluator(
              own,
              new ThresholdTracker(
                  threshold,
                  origin,
                  new ErrorRateReader(Selection.with(of, Selector.Scope.ALL_REQUESTS), isLeftOut)));
      // As a step, since a group's own failures are a share of all its calls.
      case EACH_REQUEST ->
          new EachRequestEvaluator(
              threshold,
              isLeftOut.negate().and(key -> SelectedSeries.matches(of, key)),
              name -> new ErrorRateReader(new Selector(of.scenario(), Optional.of(name))));
    };
  }

  /** The default yields to the plan's own limits on the times of steps. */
  private MetricReader reader(Metric.Slowdown slowdown, Origin origin) {
    return origin == Origin.DEFAULT
        ? new SlowdownReader(slowdowns, new DefaultThresholds(plan)::slowdownAllowance)
        : SlowdownReader.of(slowdowns, slowdown.of());
  }

  /** The default leaves out the scenarios for which the plan has a limit. */
  private MetricReader reader(Threshold threshold, Metric.LostConnections lost, Origin origin) {
    return new LostConnectionsReader(
        threshold,
        origin,
        origin == Origin.DEFAULT ? new DefaultThresholds(plan)::limitsLosses : lost.of()::covers);
  }
}
