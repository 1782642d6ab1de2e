package io.orcastrike.core.internal.leader;

import io.orcastrike.api.WeightedScenario;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.core.internal.load.Schedule;
import io.orcastrike.core.internal.verdict.LoadPeriods;
import io.orcastrike.core.internal.verdict.Measurements;
import io.orcastrike.result.Rates;
import io.orcastrike.result.internal.LoadPeriod;
import io.orcastrike.result.internal.RatesDataBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the {@link Rates} of a run. */
final class MeasuredRates {
  private final Measurements run;
  private final LoadPeriods periods;
  private final List<LoadPeriod> measured;

  MeasuredRates(Measurements run) {
    this.run = run;
    this.periods = run.periods();
    this.measured =
        run.plan().schedules().stream().map(each -> run.periods().measured(each.name())).toList();
  }

  /** Returns the average rates of the measured load. */
  Rates rates() {
    Map<String, Double> seconds = new HashMap<>();
    measured.forEach(each -> seconds.put(each.workload(), LoadPeriod.seconds(List.of(each))));
    return RatesDataBuilder.builder()
        .seconds(LoadPeriod.seconds(measured))
        .warmUpEnd(periods.warmUpEnd().stream().mapToObj(Durations::ofSeconds).findAny())
        .workloadSeconds(seconds)
        .workloadStarts(byName(each -> each.workload().startsLater(), each -> each.start() / 1e9))
        .workloadUsers(byName(each -> each.users() > 0, periods::meanTarget))
        .workloadArrivals(byName(Schedule::hasArrivals, periods::meanTarget))
        .workloadScenarios(byName(_ -> true, MeasuredRates::shares))
        .plannedPerSecond(perSecond(run::planned))
        .startedPerSecond(perSecond(each -> (double) run.totals(each).started()))
        .build();
  }

  private static Map<String, Double> shares(Schedule workload) {
    List<WeightedScenario> all = workload.workload().scenarios();
    double total = all.stream().mapToDouble(WeightedScenario::weight).sum();
    return all.stream()
        .collect(Collectors.toMap(WeightedScenario::name, each -> each.weight() / total));
  }

  private <T> Map<String, T> byName(Predicate<Schedule> selected, Function<Schedule, T> value) {
    return withMeasuredLoad().filter(selected).collect(Collectors.toMap(Schedule::name, value));
  }

  private OptionalDouble perSecond(ToDoubleFunction<Schedule> count) {
    return LoadPeriod.rate(
        withMeasuredLoad().mapToDouble(count).sum(),
        measured.stream().flatMap(each -> each.without(run.plan().excused()).stream()).toList());
  }

  private Stream<Schedule> withMeasuredLoad() {
    return run.plan().schedules().stream().filter(each -> periods.seconds(each.name()) > 0);
  }
}
