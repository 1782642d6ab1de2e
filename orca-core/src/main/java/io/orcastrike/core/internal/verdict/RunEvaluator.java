package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.DroneAggregator;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.core.internal.metrics.Unfinished;
import io.orcastrike.result.Notice;
import io.orcastrike.result.Rates;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.Totals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Evaluates a run. It receives each second once, and keeps only what its thresholds need, so that a
 * run of any length fits in memory.
 *
 * <p>Used by one thread at a time.
 */
public final class RunEvaluator {

  private final Duration maxLag;
  private final Slowdowns slowdowns = new Slowdowns();
  private final UnfinishedRule unfinished = new UnfinishedRule();
  private final StallDetector stalls = new StallDetector();
  private final List<Threshold> planned;
  private final List<ThresholdTracker> thresholds;
  private final List<ThresholdTracker> defaults;

  /** By step or check, the end of the first second in which its default failed. */
  private final Map<String, OptionalLong> firstFailures = new HashMap<>();

  /** Tells whether most iterations failed. That fails even a run whose load was not as planned. */
  private final ThresholdTracker mostSucceed =
      tracker(Metric.errorRate().atMost(0.5), Origin.DEFAULT);

  /**
   * Creates the evaluator for a plan.
   *
   * @param maxLag delays of the drones up to this are ignored
   */
  public RunEvaluator(Plan plan, Duration maxLag) {
    DefaultThresholds rules = new DefaultThresholds(plan);
    this.maxLag = maxLag;
    this.planned =
        plan.thresholds().stream()
            .filter(each -> !(each.metric() instanceof Metric.OfLedger))
            .toList();
    this.thresholds =
        planned.stream()
            .filter(each -> !(each.metric() instanceof Metric.OfTarget))
            .map(each -> tracker(each, Origin.PLAN))
            .toList();
    this.defaults =
        rules.all().stream()
            .map(
                threshold ->
                    threshold.metric() instanceof Metric.Slowdown
                        ? new ThresholdTracker(
                            threshold,
                            Origin.DEFAULT,
                            new SlowdownReader(slowdowns, rules::slowdownFloorMicros))
                        : tracker(threshold, Origin.DEFAULT))
            .toList();
  }

  private ThresholdTracker tracker(Threshold threshold, Origin origin) {
    MetricReader reader =
        switch (threshold.metric()) {
          case Metric.Latency latency -> new StatisticReader(threshold, latency.statistic());
          case Metric.Distribution values -> new StatisticReader(threshold, values.statistic());
          case Metric.ErrorRate errorRate -> new ErrorRateReader(errorRate.of());
          case Metric.CheckRate checkRate -> new CheckRateReader(checkRate.check());
          case Metric.Dropped dropped -> new DroppedReader(dropped.workload());
          case Metric.FailedTime failedTime -> new FailedTimeReader(failedTime.workload(), stalls);
          case Metric.Slowdown slowdown -> SlowdownReader.of(slowdowns, slowdown.of());
          case Metric.Throughput throughput -> new TotalReader(threshold, slowdowns);
          case Metric.Counter counter -> new TotalReader(threshold, slowdowns);
          case Metric.OfTarget target -> throw notTracked(threshold);
          case Metric.OfLedger ledger -> throw notTracked(threshold);
        };
    return new ThresholdTracker(threshold, origin, reader);
  }

  private static IllegalArgumentException notTracked(Threshold threshold) {
    return new IllegalArgumentException("not evaluated second by second: " + threshold);
  }

  /** Returns how many of the iterations that were cut off in a second failed. */
  public long failed(RunPlan plan, Unfinished iterations, Second second) {
    return unfinished.failed(plan, iterations, new GeneratorLag(second, maxLag, Map.of()));
  }

  /**
   * Adds a second. Call once for each, in order.
   *
   * @param plan the plan with steering applied
   */
  public void add(RunPlan plan, Second second) {
    GeneratorLag lag = new GeneratorLag(second, maxLag, unfinished.takeDoubtful());
    unfinished.add(lag);
    slowdowns.add(plan, lag);
    stalls.add(lag);
    mostSucceed.add(plan, lag);
    thresholds.forEach(tracker -> tracker.add(plan, lag));
    defaults.forEach(tracker -> tracker.add(plan, lag));
    FailureCount.of(plan, second.counts()).stream()
        .filter(FailureCount::fails)
        .forEach(count -> firstFailures.putIfAbsent(count.name(), OptionalLong.of(second.end())));
  }

  /** Returns the first threshold that demands the run to end now. */
  public Optional<Threshold> abortDemanded() {
    return thresholds.stream()
        .filter(ThresholdTracker::demandsAbort)
        .map(ThresholdTracker::threshold)
        .findFirst();
  }

  /**
   * Returns the results of the plan's thresholds, followed by those of the defaults.
   *
   * @param missing iterations that may have ended without being reported
   */
  public List<ThresholdResult> thresholds(Measurements run, long missing) {
    List<ThresholdResult> results = new ArrayList<>();
    Iterator<ThresholdTracker> trackers = thresholds.iterator();
    for (Threshold each : planned) {
      results.add(
          each.metric() instanceof Metric.OfTarget target
              ? new TargetThreshold(each, target).result(run)
              : trackers.next().result(run, missing));
    }
    Stream.concat(
            defaults.stream().flatMap(tracker -> defaultResult(tracker, run, missing).stream()),
            FailureCount.of(run).stream().flatMap(count -> failure(count).stream()))
        .forEach(results::add);
    results.replaceAll(result -> withLoad(result, run));
    return results;
  }

  private Optional<ThresholdResult> failure(FailureCount count) {
    return count.failure(firstFailures.getOrDefault(count.name(), OptionalLong.empty()));
  }

  private static ThresholdResult withLoad(ThresholdResult result, Measurements run) {
    return result.firstBreach().isEmpty()
        ? result
        : result.withLoadAtBreach(run.loadAt(result.firstBreach().getAsLong()));
  }

  /** Returns the result of a default, if it applies to this run and is worth showing. */
  private static Optional<ThresholdResult> defaultResult(
      ThresholdTracker tracker, Measurements run, long missing) {
    ThresholdResult result = tracker.result(run, missing);
    boolean isLeftOut =
        switch (result.state()) {
          case NO_DATA -> true; // a rare scenario may have none
          case PASSED -> false;
          case FAILED, UNDECIDED, INCONCLUSIVE ->
              tracker
                  .reading(run)
                  .filter(
                      reading ->
                          DefaultThresholds.isChance(tracker.threshold(), reading, run.plan()))
                  .isPresent();
        };
    return isLeftOut ? Optional.empty() : Optional.of(result);
  }

  /** Returns why the load was not generated as planned; empty if it was. */
  public List<String> invalid(Measurements run) {
    return new ValidityCheck(run, maxLag).reasons();
  }

  /** Returns the warnings about a drone, whether or not the run is valid. */
  public static List<String> warnings(DroneAggregator drone) {
    return ValidityCheck.warnings(drone);
  }

  /** Returns the average rates of the measured load. */
  public Rates rates(Measurements run) {
    List<Schedule> all = run.plan().schedules();
    Map<String, Double> seconds = new HashMap<>();
    all.forEach(each -> seconds.put(each.workload().name(), run.seconds(each)));
    return new Rates(
        run.seconds(all),
        seconds,
        run.perSecond(all, name -> run.whole().totals(name::equals, false).planned()),
        run.perSecond(all, name -> run.whole().totals(name::equals, false).started()),
        slowdowns.throughput(run, Selector.ALL));
  }

  /** Returns the verdict of a run that has ended. */
  public Evaluation evaluate(Measurements run, RunEnd end) {
    List<ThresholdResult> results = thresholds(run, end.missing());
    end.finalThresholds().forEach(result -> results.add(withLoad(result, run)));
    ValidityCheck validity = new ValidityCheck(run, maxLag);
    List<String> invalid = new ArrayList<>(validity.reasons());
    List<String> outOfTime = new ArrayList<>();
    for (Schedule workload : run.plan().schedules()) {
      VerdictRules.outOfTime(workload, end)
          .ifPresent(
              reason -> {
                Totals totals =
                    end.workloads().getOrDefault(workload.workload().name(), Totals.ZERO);
                if (invalid.isEmpty()
                    && !validity.explainsShortfall(
                        workload, (double) totals.notReached() / totals.planned())) {
                  outOfTime.add(reason);
                } else {
                  invalid.add(reason + " because of generator lag");
                }
              });
    }
    Totals measured = run.whole().totals(workload -> true, false);
    long ended = measured.succeeded() + measured.failed();
    double failed = mostSucceed.reading(run).map(MetricReading::low).orElse(0.0) * ended;
    boolean mostFailed = (failed - ValidityCheck.unresolved(run.drones())) * 2 > measured.started();
    VerdictRules rules = new VerdictRules(end, outOfTime, ended, mostFailed, invalid, results);

    Optional<Notice> poolWait = Warnings.poolWait(run);
    List<Notice> warnings = new ArrayList<>();
    stalls.warnings(run).forEach(text -> warnings.add(Notice.of(Notice.Kind.TARGET, text)));
    if (end.isRegular() && invalid.isEmpty()) {
      warnings.addAll(Warnings.interrupted(run));
    }
    // The warnings so far belong beside the verdict.
    List<Notice> reasons = new ArrayList<>(rules.reasons());
    reasons.addAll(warnings);
    poolWait.ifPresent(reasons::addFirst);
    poolWait.ifPresent(warnings::addFirst);
    FailureCount.of(run).forEach(count -> count.warning().ifPresent(warnings::add));
    Warnings.oneDroneFails(run).ifPresent(warnings::add);
    if (end.isRegular() && end.complete()) {
      warnings.addAll(Warnings.neverRan(run));
    }
    return new Evaluation(rules.verdict(), reasons, invalid, results, warnings);
  }
}
