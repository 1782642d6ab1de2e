package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Selector;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.IterationTotals;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the series and workloads that a metric's selector refers to. */
final class Selection {
  private Selection() {}

  /** Tells whether a series is among those that a selector covers, warm-up included. */
  static boolean matches(Selector of, SeriesKey key) {
    return of.covers(key.scenario())
        && switch (of.scope()) {
          case REQUESTS -> key.isRequest();
          case STEP, EACH_REQUEST -> of.step().orElseThrow().equals(key.step());
          case ITERATIONS -> key.isIteration();
        };
  }

  /** Returns the workloads that have a selected scenario. */
  static List<Schedule> workloads(RunPlan plan, Selector of) {
    return plan.schedules().stream().filter(each -> of.covers(each.workload())).toList();
  }

  /** Returns how many of the selected series a workload has recorded. */
  static long count(Selector of, Schedule workload, MetricsAggregator run) {
    return run.count(key -> key.workload().equals(workload.workload().name()) && matches(of, key));
  }

  /** Returns the iterations of some workloads. */
  static IterationTotals totals(
      List<Schedule> workloads, MetricsAggregator counts, boolean withWarmUp) {
    Set<String> names =
        workloads.stream().map(each -> each.workload().name()).collect(Collectors.toSet());
    return counts.totals(names::contains, withWarmUp);
  }

  /** Names a scenario or step in a message. */
  static String name(String scenario, String step) {
    return step.isEmpty()
        ? "scenario \"%s\"".formatted(scenario)
        : "step \"%s\" of \"%s\"".formatted(step, scenario);
  }
}
