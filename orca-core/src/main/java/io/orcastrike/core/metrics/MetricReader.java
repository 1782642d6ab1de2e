package io.orcastrike.core.metrics;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.report.CheckResult;
import io.orcastrike.report.Distribution;
import io.orcastrike.report.GeneratorDelay;
import io.orcastrike.report.Outcome;
import io.orcastrike.report.SeriesKey;
import io.orcastrike.report.Totals;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.function.Predicate;

/**
 * Reads a threshold's metric from aggregated data, excluding warm-up, with bounds on how far the
 * drones may have distorted it.
 *
 * <p>Missing iterations and those the drones dropped give a best and a worst case. Means, checks
 * and the author's own values are taken as measured, since a run that lacks more than one iteration
 * in a hundred is invalid anyway.
 *
 * @param counts what was measured
 * @param seconds the measured duration, excluding warm-up
 * @param missing iterations that may have ended without being reported
 * @param maxLag the p99 lag up to which a drone counts as on time
 */
record MetricReader(MetricsAggregator counts, double seconds, long missing, Duration maxLag) {

  MetricReading read(Threshold threshold) {
    return switch (threshold.metric()) {
      case Metric.Latency latency -> latency(latency, threshold);
      case Metric.ErrorRate errorRate -> errorRate(errorRate.of());
      case Metric.CheckRate checkRate -> checkRate(checkRate.check());
      case Metric.Throughput throughput -> throughput(throughput.of());
      case Metric.Dropped dropped -> dropped();
      case Metric.Counter counter -> counter(counter.name());
      case Metric.Distribution distribution -> distribution(distribution, threshold);
    };
  }

  /** Matches the series with the given selector and outcome, excluding warm-up. */
  static Predicate<SeriesKey> selects(Selector selector, Outcome outcome) {
    return key ->
        !key.warmUp()
            && key.outcome() == outcome
            && selector.scenario().map(key.scenario()::equals).orElse(true)
            && key.step().equals(selector.step().orElse(""));
  }

  /** Tells whether a metric is read from the times of a series; counts are kept apart. */
  static boolean needsTimes(Metric metric, SeriesKey key) {
    return metric instanceof Metric.Latency latency
        && selects(latency.of(), key.outcome()).test(key);
  }

  /** Matches the workloads that a selector covers. */
  static Predicate<String> workloads(Selector selector, MetricsAggregator counts) {
    return selector
        .scenario()
        .<Predicate<String>>map(scenario -> counts.workloadsWith(scenario)::contains)
        .orElse(workload -> true);
  }

  /** Arrivals that were dropped because too many were in flight count as slower than any bound. */
  private MetricReading latency(Metric.Latency latency, Threshold threshold) {
    Predicate<SeriesKey> selected = selects(latency.of(), Outcome.SUCCEEDED);
    if (latency.failuresToo()) {
      selected = selected.or(selects(latency.of(), Outcome.FAILED));
    }
    Distribution micros = counts.judged(selected);
    if (micros.isEmpty()) {
      return MetricReading.NOTHING;
    }
    Totals load = counts.totals(workloads(latency.of(), counts), false);
    double full = share(load.dropped().limit(), load);
    double unknown = unknown(load);
    double known = 1 - unknown;
    long beyond = beyond(micros, threshold, 1_000) + load.dropped().limit();
    return switch (latency.statistic()) {
      case Statistic.Percentile percentile -> {
        double percent = percentile.percent();
        double value = millis(micros, percent / (1 - full / known));
        double high = millis(micros, percent / (known - full));
        double low = millis(micros, (percent - 100 * unknown) / (known - full));
        if (low >= threshold.bound()) {
          low -= delayMillis(latency.of(), selected, micros, percent);
        }
        yield MetricReading.of(value, low, high, micros.count(), beyond);
      }
      case Statistic.Mean mean -> {
        double value = micros.mean() / 1_000;
        yield MetricReading.of(value, missing > 0 ? 0 : value, max(value), micros.count(), beyond);
      }
      case Statistic.Max max -> {
        double longest = micros.max() / 1e3;
        double value = full > 0 ? Double.POSITIVE_INFINITY : longest;
        yield MetricReading.of(value, value, max(value), micros.count(), beyond);
      }
    };
  }

  /**
   * Returns a percentile in milliseconds. Above 100 it is infinite, for iterations that never
   * ended.
   */
  private static double millis(Distribution micros, double percent) {
    if (percent > 100 + 1e-9) {
      return Double.POSITIVE_INFINITY;
    }
    return percent <= 0 ? 0 : micros.percentile(Math.min(100, percent)) / 1_000.0;
  }

  /** Returns how much of a percentile may be the drone's own delay. */
  private double delayMillis(
      Selector of, Predicate<SeriesKey> selected, Distribution micros, double percent) {
    GeneratorDelay delay = counts.generatorDelay();
    if (delay.isWithin(maxLag)) {
      return 0;
    }
    if (of.step().isPresent()) {
      return delay.micros(Distribution.EMPTY, micros, percent, 1) / 1e3;
    }
    long steps = counts.count(key -> !key.isIteration() && isStepOf(key, of));
    long iterations = Math.max(1, counts.count(key -> key.isIteration() && isStepOf(key, of)));
    long wakeUps = Math.max(1, (steps + iterations - 1) / iterations);
    return delay.micros(micros, counts.service(selected), percent, wakeUps) / 1e3;
  }

  private static boolean isStepOf(SeriesKey key, Selector of) {
    return !key.warmUp()
        && !key.isPart()
        && !key.step().equals(SeriesKey.WAITING)
        && of.scenario().map(key.scenario()::equals).orElse(true);
  }

  private MetricReading errorRate(Selector of) {
    long failed = counts.count(selects(of, Outcome.FAILED));
    long all = failed + counts.count(selects(of, Outcome.SUCCEEDED));
    double unknown = unknown(counts.totals(workloads(of, counts), false));
    double rate = (double) failed / all;
    double low = rate * (1 - unknown);
    return MetricReading.of(rate, low, low + unknown, all, failed);
  }

  private MetricReading checkRate(String check) {
    CheckResult result = counts.check(check);
    long all = result.passed() + result.failed();
    double rate = (double) result.passed() / all;
    double low = (double) result.passed() / (all + missing);
    double high = (double) (result.passed() + missing) / (all + missing);
    return MetricReading.of(rate, low, high, all, result.failed());
  }

  /** Reads the throughput. If nothing ended, the value is zero rather than missing. */
  private MetricReading throughput(Selector of) {
    if (seconds <= 0) {
      return MetricReading.NOTHING;
    }
    long succeeded = counts.count(selects(of, Outcome.SUCCEEDED));
    long ended = succeeded + counts.count(selects(of, Outcome.FAILED));
    double rate = succeeded / seconds;
    double unknown = unknown(counts.totals(workloads(of, counts), false));
    double high = rate / Math.max(1e-9, 1 - unknown);
    return new MetricReading(OptionalDouble.of(rate), rate, high, ended, Long.MAX_VALUE);
  }

  private MetricReading dropped() {
    Totals load = counts.totals(workload -> true, false);
    double planned = load.planned();
    long dropped = load.dropped().limit() + lost(load);
    double share = dropped / planned;
    return MetricReading.of(
        share, load.dropped().limit() / planned, share, load.planned(), dropped);
  }

  private MetricReading counter(String name) {
    Long amount = counts.counters().get(name);
    return amount == null
        ? MetricReading.NOTHING
        : MetricReading.of(amount, amount, max(amount), 1, Long.MAX_VALUE);
  }

  private MetricReading distribution(Metric.Distribution metric, Threshold threshold) {
    Distribution values = counts.distributions().getOrDefault(metric.name(), Distribution.EMPTY);
    double value =
        switch (metric.statistic()) {
          case Statistic.Percentile percentile -> values.percentile(percentile.percent());
          case Statistic.Mean mean -> values.mean();
          case Statistic.Max max -> values.max();
        };
    boolean canFall = missing > 0 && !(metric.statistic() instanceof Statistic.Max);
    return MetricReading.of(
        value, canFall ? 0 : value, max(value), values.count(), beyond(values, threshold, 1));
  }

  /** Returns the upper bound of a value that missing data could raise. */
  private double max(double value) {
    return missing > 0 ? Double.POSITIVE_INFINITY : value;
  }

  /** Returns how many values lie beyond a bound. */
  private static long beyond(Distribution values, Threshold threshold, double unit) {
    long bound = (long) Math.ceil(threshold.bound() * unit);
    long below = Math.round(values.shareAtOrBelow(Math.max(0, bound - 1)) * values.count());
    return switch (threshold.comparison()) {
      case BELOW -> values.count() - below;
      case ABOVE -> below;
    };
  }

  /** Returns the share of iterations whose outcome is unknown. */
  private double unknown(Totals load) {
    return share(lost(load) + missing, load);
  }

  private long lost(Totals load) {
    return ValidityCheck.excusesDrops(maxLag)
        ? 0
        : load.dropped().generator() + load.dropped().late();
  }

  private double share(long count, Totals load) {
    long planned = load.planned() + missing;
    return planned == 0 ? 0 : (double) count / planned;
  }
}
