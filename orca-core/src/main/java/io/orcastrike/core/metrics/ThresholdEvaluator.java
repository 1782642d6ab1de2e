package io.orcastrike.core.metrics;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Threshold;
import io.orcastrike.report.SeriesKey;
import io.orcastrike.report.ThresholdResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Evaluates a plan's thresholds and the default ones. A window after warm-up is evaluated once all
 * drones have reported its last second, unless a snapshot crosses its boundary. Its result is
 * final.
 *
 * <p>Used by one thread at a time.
 */
final class ThresholdEvaluator {
  private final List<ThresholdTracker> judges = new ArrayList<>();
  private final int warmUpEnd;
  private final Duration maxLag;

  /**
   * Creates the evaluator for a plan.
   *
   * @param maxLag the p99 lag up to which a drone counts as on time
   */
  ThresholdEvaluator(Plan plan, int warmUpEnd, Duration maxLag) {
    plan.thresholds().forEach(threshold -> judges.add(new ThresholdTracker(threshold, false)));
    DefaultThresholds.of(plan)
        .forEach(threshold -> judges.add(new ThresholdTracker(threshold, true)));
    this.warmUpEnd = warmUpEnd;
    this.maxLag = maxLag;
  }

  /** Returns the longest window, in seconds. */
  int longestWindow() {
    return judges.stream().mapToInt(ThresholdTracker::window).max().orElse(0);
  }

  /**
   * Evaluates the thresholds at a second that all drones have reported.
   *
   * @param end the second after it
   * @param whole the run up to now
   * @param window sums the last n seconds; empty if a snapshot overlaps them only in part
   */
  void judge(int end, MetricsAggregator whole, IntFunction<Optional<MetricsAggregator>> window) {
    for (ThresholdTracker judge : judges) {
      int seconds = judge.window();
      if (!judge.judgesLive()) {
        continue;
      }
      if (seconds == 0) {
        judge.judge(read(judge, whole, end - warmUpEnd, 0), end);
      } else if (end - seconds >= warmUpEnd && isOffered(judge, whole, window)) {
        window
            .apply(seconds)
            .ifPresent(counts -> judge.judge(read(judge, counts, seconds, 0), end));
      }
    }
  }

  /** Tells whether evaluating windows needs the times of a series. */
  boolean appliesTo(SeriesKey key) {
    return key.isIteration()
        || judges.stream()
            .filter(judge -> judge.window() > 0)
            .anyMatch(judge -> MetricReader.needsTimes(judge.threshold().metric(), key));
  }

  /**
   * Tells whether load was still planned in a window's last second. Throughput that falls because
   * the load ended is not a breach.
   */
  private static boolean isOffered(
      ThresholdTracker judge,
      MetricsAggregator whole,
      IntFunction<Optional<MetricsAggregator>> window) {
    if (!(judge.threshold().metric() instanceof Metric.Throughput throughput)) {
      return true;
    }
    Predicate<String> workloads = MetricReader.workloads(throughput.of(), whole);
    return window.apply(1).map(last -> last.totals(workloads, false).planned() > 0).orElse(false);
  }

  /** Returns the first threshold that demands the run to end now. */
  Optional<Threshold> abortDemanded() {
    return judges.stream()
        .filter(ThresholdTracker::demandsAbort)
        .map(ThresholdTracker::threshold)
        .findFirst();
  }

  /**
   * Returns the threshold results.
   *
   * @param seconds the run's length, including warm-up
   * @param missing iterations that may have ended without being reported
   */
  List<ThresholdResult> results(MetricsAggregator whole, double seconds, long missing) {
    List<ThresholdResult> results = new ArrayList<>();
    for (ThresholdTracker judge : judges) {
      MetricReading known = read(judge, whole, seconds - warmUpEnd, 0);
      MetricReading atWorst =
          missing == 0 ? known : read(judge, whole, seconds - warmUpEnd, missing);
      ThresholdResult result = judge.result(known, atWorst);
      if (!judge.isDefault() || DefaultThresholds.isReported(result)) {
        results.add(result);
      }
    }
    return results;
  }

  private MetricReading read(
      ThresholdTracker judge, MetricsAggregator counts, double seconds, long missing) {
    return new MetricReader(counts, seconds, missing, maxLag).read(judge.threshold());
  }
}
