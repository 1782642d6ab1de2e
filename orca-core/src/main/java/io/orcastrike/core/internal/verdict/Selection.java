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
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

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
   * Tells whether a threshold measures the requests of a name, if they are in its scenario. One
   * login serves many users, so its time says little about theirs.
   */
  static boolean covers(Threshold threshold, String request, MetricsAggregator counts) {
    Metric metric = threshold.metric();
    return switch (Inspection.selector(metric).scope()) {
      case REQUESTS -> true;
      case STEP -> metric.subject().orElseThrow().equals(request);
      case EACH_REQUEST ->
          !request.isEmpty()
              && !Inspection.exempted(metric).contains(request)
              && !(metric instanceof Metric.Latency && counts.isSharedLogin(request));
      case ITERATIONS -> false;
    };
  }

  /** Returns the error rate of a scenario's step or, if the name is empty, of all its requests. */
  static Metric errors(String scenario, String step) {
    Metric.ErrorRate all = Metric.errorRate().scenario(scenario);
    return step.isEmpty() ? all : all.step(step);
  }

  /** Selects the requests of one name. */
  static Selector request(Optional<String> scenario, String name) {
    return new Selector(scenario, Selector.Scope.EACH_REQUEST, Optional.of(name));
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

  /** Tells whether a second lies between a threshold's {@code from} and {@code until}. */
  static boolean includes(Threshold threshold, long second) {
    return second >= threshold.from().toSeconds()
        && threshold.until().map(until -> second < until.toSeconds()).orElse(true);
  }

  /** Tells whether a threshold judges only a part of the run. */
  static boolean hasPeriod(Threshold threshold) {
    return !threshold.from().isZero() || threshold.until().isPresent();
  }
}
