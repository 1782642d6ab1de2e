package io.orcastrike.core.internal.verdict;

import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.SeriesCount;
import io.orcastrike.core.internal.metrics.Unfinished;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.SeriesKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Decides whether iterations that were cut off at the end of the grace period failed. Where the
 * drones' delays leave that in doubt, they count as failures that the drones may have caused.
 *
 * <p>Used by one thread at a time.
 */
final class UnfinishedRule {
  /** An iteration is overdue once it is this many times older than the slowest success. */
  private static final int OVERDUE = 3;

  /** By workload and scenario, the slowest success without the drones' delays, in microseconds. */
  private final Map<List<String>, Long> slowestWithoutLag = new HashMap<>();

  private final Map<List<String>, Long> notStuck = new HashMap<>();
  private Map<SeriesKey, Long> doubtful = new HashMap<>();

  /** Notes the successes of a second. */
  void add(GeneratorLag lag) {
    MetricsAggregator counts = lag.second().counts();
    for (SeriesCount series : counts.counts()) {
      SeriesKey key = series.key();
      if (key.isIteration() && key.outcome() == IterationOutcome.SUCCEEDED) {
        long micros = slowest(counts, key).orElse(0);
        slowestWithoutLag.merge(
            scenario(key), micros - lag.delay(Selection.of(key), micros), Math::max);
      }
    }
  }

  /** Returns how many of the iterations failed. The others were interrupted. */
  long failed(RunPlan plan, Unfinished iterations, GeneratorLag lag) {
    add(lag);
    SeriesKey key = iterations.iterations().key();
    if (iterations.step().isEmpty()) {
      notStuck.merge(scenario(key), iterations.count(), Long::sum);
    }
    Schedule workload = Selection.workload(plan, key.workload());
    long grace = workload.profile().bounds().grace().toNanos() / 1_000;
    Distribution ages = iterations.ages();
    OptionalLong slowest = slowest(lag.second().whole(), key);
    // Without any success, those are overdue that began in the first half of the load.
    long load = Math.min(workload.end() / 1_000, lag.second().end() * 1_000_000L - grace);
    long limit = slowest.isPresent() ? OVERDUE * slowest.getAsLong() : load / 2 + grace;
    Long withoutLag = slowestWithoutLag.get(scenario(key));
    long failed =
        ages.countFrom(withoutLag == null ? limit : Math.max(grace, OVERDUE * withoutLag));
    failed = Math.max(failed, ages.countFrom(limit));
    long certain = ages.countFrom(limit + lag.stalledDuring(ages.max()));
    if (!iterations.step().isEmpty() && grace > 0) {
      failed = iterations.count();
      certain =
          lag.delay(Selection.of(key.withStep(iterations.step())), grace) < grace / 2
              ? failed
              : certain;
      doubtful.merge(
          key.withStep(iterations.step()).with(IterationOutcome.FAILED, key.warmUp()),
          failed - certain,
          Long::sum);
    }
    doubtful.merge(key.with(IterationOutcome.FAILED, key.warmUp()), failed - certain, Long::sum);
    return failed;
  }

  /** Returns how many iterations were cut off without being stuck in a step, warm-up included. */
  long notStuck(String workload, String scenario) {
    return notStuck.getOrDefault(List.of(workload, scenario), 0L);
  }

  /** Returns the failures since the last call that the drones may have caused, by series. */
  Map<SeriesKey, Long> takeDoubtful() {
    Map<SeriesKey, Long> taken = doubtful;
    doubtful = new HashMap<>();
    return taken;
  }

  private static OptionalLong slowest(MetricsAggregator counts, SeriesKey key) {
    return counts.longestSuccess(
        (workload, scenario) -> List.of(workload, scenario).equals(scenario(key)));
  }

  private static List<String> scenario(SeriesKey key) {
    return List.of(key.workload(), key.scenario());
  }
}
