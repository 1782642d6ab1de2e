package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Inspection;
import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.Workload;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.SeriesKey;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import java.util.List;
import java.util.function.Predicate;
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

  /**
   * Returns the names of a scenario's steps that a metric covers. A group covers the steps inside
   * it, and the empty name stands for the requests that have none.
   */
  static Predicate<String> names(Metric metric, Stats scenario) {
    Selector of = Inspection.selector(metric);
    return switch (of.scope()) {
      case REQUESTS, ITERATIONS -> _ -> true;
      case EACH_REQUEST -> name -> !name.isEmpty() && !Inspection.exempted(metric).contains(name);
      case STEP ->
          StatsData.nodes(scenario)
                  .filter(each -> each.name().equals(of.step().orElseThrow()))
                  .filter(each -> each.kind() != Stats.Kind.SCENARIO)
                  .flatMap(StatsData::nodes)
                  .map(Stats::name)
                  .collect(Collectors.toSet())
              ::contains;
    };
  }

  /** Returns the workloads that have a selected scenario. */
  static List<Schedule> workloads(RunPlan plan, Selector of) {
    return plan.schedules().stream().filter(each -> of.covers(each.workload())).toList();
  }

  /** Returns how many of the selected series a workload has recorded. */
  static long count(Selector of, Schedule workload, MetricsAggregator run) {
    return count(of, workload.name()::equals, run);
  }

  /** Returns how many of the selected series some workloads have recorded. */
  static long count(Selector of, Predicate<String> workloads, MetricsAggregator run) {
    Predicate<SeriesKey> selected = key -> workloads.test(key.workload()) && matches(of, key);
    return of.step().map(step -> run.count(step, selected)).orElseGet(() -> run.count(selected));
  }

  /** Returns the names of some workloads. */
  static List<String> names(List<Schedule> workloads) {
    return workloads.stream().map(Schedule::name).toList();
  }

  /**
   * Returns the workloads that make the selected requests. If several could make a step, those are
   * the ones in which it has occurred.
   */
  static List<Schedule> makers(RunPlan plan, Selector of, MetricsAggregator run) {
    List<Schedule> all = workloads(plan, of);
    return of.step().isEmpty() || all.size() == 1
        ? all
        : all.stream().filter(each -> count(of, each, run) > 0).toList();
  }

  /** Returns the names of a workload's scenarios. */
  static List<String> scenarios(Workload workload) {
    return workload.scenarios().stream().map(WeightedScenario::name).toList();
  }

  /** Tells whether a threshold judges only a part of the run. */
  static boolean hasPeriod(Threshold threshold) {
    return !threshold.from().isZero() || threshold.until().isPresent();
  }
}
