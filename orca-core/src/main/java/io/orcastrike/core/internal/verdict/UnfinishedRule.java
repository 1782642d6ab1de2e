package io.orcastrike.core.internal.verdict;

import io.orcastrike.core.load.RunPlan;
import io.orcastrike.core.load.Schedule;
import io.orcastrike.core.metrics.Unfinished;
import io.orcastrike.report.SeriesKey;
import java.util.OptionalLong;

/**
 * Decides whether iterations that were cut off at the end of the grace period failed. Time in which
 * the drones stalled does not count against them.
 */
final class UnfinishedRule {
  /** An iteration is overdue once it is this many times older than the slowest success. */
  private static final int OVERDUE = 3;

  private UnfinishedRule() {}

  /** Returns how many of the iterations failed. The others were interrupted. */
  static long failed(RunPlan plan, Unfinished iterations, GeneratorLag lag) {
    SeriesKey key = iterations.iterations().key();
    Schedule workload = Selection.workload(plan, key.workload());
    long grace = workload.profile().bounds().grace().toNanos() / 1_000;
    if (!iterations.step().isEmpty() && lag.stalledDuring(grace) < grace / 2) {
      return iterations.count();
    }
    OptionalLong slowest =
        lag.second()
            .whole()
            .longestSuccess(
                (name, scenario) -> name.equals(key.workload()) && scenario.equals(key.scenario()));
    // Without any success, those are overdue that began in the first half of the load.
    long load = Math.min(workload.end() / 1_000, lag.second().end() * 1_000_000L - grace);
    long limit = slowest.isPresent() ? OVERDUE * slowest.getAsLong() : load / 2 + grace;
    return iterations.ages().countFrom(limit + lag.stalledDuring(iterations.ages().max()));
  }
}
