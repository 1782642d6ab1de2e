package io.orcastrike.result.internal;

import static io.orcastrike.result.IterationOutcome.FAILED;
import static io.orcastrike.result.IterationOutcome.SUCCEEDED;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Selector.Scope;
import io.orcastrike.api.Statistic;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Rates;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Computes the metrics of thresholds from the series and rates of a whole run. */
record MetricValues(List<SeriesStats> series, Rates rates) {
  Optional<Duration> latency(Metric.Latency metric) {
    return worst(metric.of(), of -> micros(metric, of), Math::max).stream()
        .mapToObj(micros -> Duration.ofNanos(Math.round(micros * 1e3)))
        .findAny();
  }

  private OptionalDouble micros(Metric.Latency metric, Selector of) {
    Predicate<SeriesKey> isTimed =
        key -> key.outcome() == SUCCEEDED || (metric.failuresToo() && key.outcome() == FAILED);
    Distribution times =
        select(isTimed.and(key -> !key.warmUp() && SelectedSeries.matches(of, key)))
            .map(SeriesStats::judged)
            .reduce(Distribution.EMPTY, Distribution::plus);
    return switch (metric.statistic()) {
      case Statistic.Percentile(double percent) ->
          times.percentile(percent).stream().asDoubleStream().findAny();
      case Statistic.Max max -> times.max().stream().asDoubleStream().findAny();
      case Statistic.Mean mean -> times.mean();
    };
  }

  OptionalDouble errorRate(Selector of) {
    Predicate<SeriesKey> counts = key -> of.covers(key.scenario()) && !key.warmUp();
    OptionalDouble ofRequests = failed(counts.and(key -> key.kind() == SeriesKey.Kind.REQUEST));
    return switch (of.scope()) {
      case ITERATIONS ->
          DoubleStream.concat(
                  failed(counts.and(SeriesKey::isIteration)).stream(), ofRequests.stream())
              .max();
      case ALL_REQUESTS -> ofRequests;
      case STEP, EACH_REQUEST ->
          worst(
              of,
              step -> failed(SelectedSeries.calls(step, series.stream().map(SeriesStats::key))),
              Math::max);
    };
  }

  private OptionalDouble failed(Predicate<SeriesKey> calls) {
    double all = select(calls).mapToLong(SeriesStats::count).sum();
    long failed =
        select(calls.and(key -> key.outcome() == FAILED)).mapToLong(SeriesStats::count).sum();
    return all == 0 ? OptionalDouble.empty() : OptionalDouble.of(failed / all);
  }

  OptionalDouble throughput(Selector of) {
    if (of.scope() == Scope.ITERATIONS) {
      return of.scenario().isEmpty()
          ? rates.throughput()
          : of.scenario().map(rates.scenarioThroughput()::get).stream()
              .mapToDouble(it -> it)
              .findAny();
    }
    if (of.scope() == Scope.ALL_REQUESTS) {
      return of.scenario().isEmpty() ? rates.requests() : successesPerSecond(of);
    }
    // As a step, since a name that also is a group's stands for all its calls.
    return worst(
        of, each -> successesPerSecond(new Selector(of.scenario(), each.step())), Math::min);
  }

  private OptionalDouble successesPerSecond(Selector of) {
    Predicate<SeriesKey> selected = key -> SelectedSeries.matches(of, key);
    if (rates.seconds() == 0 || select(selected).allMatch(each -> each.duringLoad() == 0)) {
      return OptionalDouble.empty();
    }
    long count =
        select(selected.and(key -> key.outcome() == SUCCEEDED))
            .mapToLong(SeriesStats::duringLoad)
            .sum();
    List<String> workloads =
        select(selected).map(each -> each.key().workload()).distinct().toList();
    return workloads.size() == 1
        ? rates.perSecond(workloads.getFirst(), count)
        : OptionalDouble.of(count / rates.seconds());
  }

  /** Returns a selection's value. For each request it is the worst, or empty if one has none. */
  private OptionalDouble worst(
      Selector of, Function<Selector, OptionalDouble> value, DoubleBinaryOperator worse) {
    if (of.scope() != Scope.EACH_REQUEST) {
      return value.apply(of);
    }
    List<OptionalDouble> values =
        select(key -> !key.warmUp() && SelectedSeries.matches(of, key))
            .map(each -> each.key().step())
            .distinct()
            .map(name -> value.apply(new Selector(of.scenario(), of.scope(), Optional.of(name))))
            .toList();
    return values.contains(OptionalDouble.empty())
        ? OptionalDouble.empty()
        : values.stream().mapToDouble(OptionalDouble::orElseThrow).reduce(worse);
  }

  private Stream<SeriesStats> select(Predicate<SeriesKey> keys) {
    return series.stream().filter(each -> keys.test(each.key()));
  }
}
