package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Iterations;
import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.DroneAggregator;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.PauseSums;
import io.orcastrike.core.internal.probe.TargetHistory;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/**
 * What is known of a run, at its end or while it is in progress.
 *
 * @param measured the figures that the report shows
 * @param whole the sum of all drones, warm-up included
 * @param drones what each drone has sent
 * @param names the drones' names, in the same order
 * @param users how many users ran in a second
 * @param target what the probes have measured
 * @param costs what an iteration has cost the target
 */
public record Measurements(
    LoadPeriods periods,
    Stats measured,
    MetricsAggregator whole,
    List<DroneAggregator> drones,
    List<String> names,
    LongUnaryOperator users,
    TargetHistory target,
    List<CostResult> costs) {
  /** Returns the plan with steering applied. */
  public RunPlan plan() {
    return periods.plan();
  }

  /** Returns the figures that a metric looks at. */
  Stats select(Selector of) {
    return StatsData.select(measured, of);
  }

  /** Returns the iterations of a workload after its warm-up. */
  public IterationTotals totals(Schedule workload) {
    return whole.totals(workload.workload().name()::equals, false);
  }

  /** Returns the pauses of each drone, by workload. */
  List<Map<String, PauseSums>> pauses() {
    return drones.stream().map(drone -> drone.last().pauses()).toList();
  }

  /** Returns the share of its users' time that a workload lost because pauses ended late. */
  double lateShare(Schedule workload, Duration maxLag) {
    return Math.min(
        1, GeneratorLag.lateShare(workload, pauses(), maxLag, () -> periods.userSeconds(workload)));
  }

  /**
   * Returns how many iterations the measured load should have started. For paced users, that is one
   * iteration for each user and pacing interval.
   */
  public double planned(Schedule workload) {
    double due = (double) totals(workload).planned();
    if (workload.pacing() == 0) {
      return due;
    }
    double paced = periods.userSeconds(workload) * 1e9 / workload.pacing();
    if (!workload.hasLastNumber()) {
      return paced;
    }
    // This load ends when its fixed iterations or its rows run out. So allow one iteration less for
    // each user, and allow for a ramp-up, in which only half of the users run on average.
    long rampUp = workload.profile() instanceof Iterations fixed ? fixed.rampUp().toNanos() : 0;
    return Math.max(due, paced - workload.users() * (1 + rampUp / 2.0 / workload.pacing()));
  }

  /**
   * Describes the load of all workloads in the second that ends at a time, such as {@code 120/s} or
   * {@code 40 users}. After the load, it is that of its last second.
   */
  String loadAt(long second) {
    double last = plan().schedules().stream().mapToDouble(periods::end).max().orElse(0);
    double at = Math.max(0, Math.min((double) second, last) - 0.5);
    List<Schedule> running =
        plan().schedules().stream()
            .filter(each -> each.start() / 1e9 <= at && at < periods.end(each))
            .toList();
    double rate =
        running.stream().filter(Schedule::hasArrivals).mapToDouble(each -> each.targetAt(at)).sum();
    // The measured number of users includes running arrivals. If there are arrivals, use the
    // planned number of users instead.
    double planned =
        running.stream()
            .filter(each -> !each.hasArrivals())
            .mapToDouble(each -> each.targetAt(at))
            .sum();
    long ran = rate > 0 || planned == 0 ? Math.round(planned) : users.applyAsLong((long) at);
    List<String> parts = new ArrayList<>();
    if (rate > 0) {
      parts.add(Formats.number(rate, 2) + "/s");
    }
    if (ran > 0) {
      parts.add(Formats.plural(ran, "user"));
    }
    return String.join(" and ", parts);
  }
}
