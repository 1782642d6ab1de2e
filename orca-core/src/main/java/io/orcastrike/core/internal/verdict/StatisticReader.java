package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Remark;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.CustomValuesData;
import java.util.Optional;
import java.util.OptionalDouble;

/** Reads a percentile, mean or maximum of times, or of a custom distribution or share. */
final class StatisticReader implements MetricReader {
  private final Threshold threshold;

  /** What is read: the threshold's selector or, for a threshold on each request, one request. */
  private final Selector of;

  private final Statistic statistic;

  /** The smallest recorded value that fails a maximum, or passes a minimum. */
  private final long limit;

  StatisticReader(Threshold threshold, Selector of) {
    this.threshold = threshold;
    this.of = of;
    this.statistic = threshold.metric().statistic().orElseThrow();
    long lower = -1;
    long upper = Long.MAX_VALUE / 2;
    while (upper - lower > 1) {
      long middle = lower + (upper - lower) / 2;
      Threshold.Comparison comparison = threshold.comparison();
      if (comparison.passes(value(middle), threshold.bound()) == comparison.isMinimum()) {
        upper = middle;
      } else {
        lower = middle;
      }
    }
    this.limit = upper;
  }

  /** Returns a recorded value in the unit of the bound. */
  private double value(long recorded) {
    return isTime() ? recorded / 1e3 : CustomValuesData.value(recorded);
  }

  private boolean isMean() {
    return statistic instanceof Statistic.Mean;
  }

  boolean isTime() {
    return threshold.metric().kind() == Threshold.Kind.LATENCY;
  }

  @Override
  public Sample sample(RunPlan plan, Second second) {
    return isTime()
        ? sample(second.select(of))
        : sample(second.counts().distribution(threshold.metric().subject().orElseThrow()));
  }

  Sample sample(Stats calls) {
    boolean all = threshold.metric() instanceof Metric.Latency it && it.includesFailures();
    return sample((all ? calls.includingFailures() : calls).timesMicros());
  }

  Sample sample(Distribution values) {
    double count = (double) values.count();
    double above = (double) values.countFrom(limit);
    double sum = isMean() ? sum(values) : 0;
    Sample sample =
        Sample.of(sum, count, threshold.comparison().isMinimum() ? count - above : above);
    sample.values.add(values);
    return sample;
  }

  private double sum(Distribution values) {
    return isTime() ? values.sum() / 1e3 : new CustomValuesData(false, values).sum();
  }

  @Override
  public Optional<MetricReading> read(Sample sample, long missing) {
    if (sample.total == 0) {
      return Optional.empty();
    }
    return Optional.of(
        switch (statistic) {
          case Statistic.Percentile(double percent) ->
              percentile(
                  sample,
                  percent / 100,
                  isTime() || missing > 0 ? sample.known(missing) : 1,
                  missing);
          case Statistic.Max _ -> percentile(sample, 1, 1, missing);
          case Statistic.Mean mean -> mean(sample, missing);
        });
  }

  @Override
  public OptionalDouble excess(Sample sample, Threshold threshold) {
    return switch (statistic) {
      case Statistic.Percentile(double percent) -> excess(sample, percent / 100);
      case Statistic.Max _ -> excess(sample, 1);
      case Statistic.Mean _ ->
          threshold.metric().kind() == Threshold.Kind.SHARE
              ? OptionalDouble.of(sample.excessOfShare(threshold))
              : OptionalDouble.empty();
    };
  }

  /** Up to 5% of the values may be too high for a p95, and fewer than 95% too low. */
  private OptionalDouble excess(Sample sample, double rank) {
    boolean isMinimum = threshold.comparison().isMinimum();
    return OptionalDouble.of(
        sample.excess(sample.badCases, isMinimum ? rank : 1 - rank, isMinimum));
  }

  private static MetricReading mean(Sample sample, long missing) {
    // Rounding undoes the error of adding fractions, so that a mean can equal its bound.
    double value = Math.rint(sample.amount / sample.total * 1e9) / 1e9;
    return missing > 0
        ? new MetricReading(value, 0, Double.POSITIVE_INFINITY)
        : new MetricReading(value, value, value);
  }

  /** Iterations with an unknown outcome may have been the fastest or the slowest. */
  private MetricReading percentile(Sample sample, double rank, double known, long missing) {
    Distribution values = sample.values.build();
    return new MetricReading(
        valueAt(values, sample, rank),
        valueAt(values, sample, (rank - (1 - known)) / known),
        missing > 0 && rank == 1
            ? Double.POSITIVE_INFINITY
            : valueAt(values, sample, rank / known));
  }

  /** Returns the value at a rank, 0 to 1. */
  private double valueAt(Distribution values, Sample sample, double rank) {
    if (rank > 1 + 1e-11) {
      return Double.POSITIVE_INFINITY;
    }
    double place = Math.min(Math.ceil(rank * sample.total - 1e-6), sample.total);
    return place < 1 ? 0 : value(valueAtPlace(values, sample, place - 0.5));
  }

  /**
   * Returns the value at a position among the counted values.
   *
   * <p>A long {@link Window} holds a few more values than it counts. Its exact counts then decide
   * on which side of the bound the position lies, and the value is taken from the same relative
   * position on that side.
   */
  private long valueAtPlace(Distribution values, Sample sample, double place) {

    double lower =
        threshold.comparison().isMinimum() ? sample.badCases : sample.total - sample.badCases;
    double upper = sample.total - lower;
    double heldUpper = values.count() == sample.total ? upper : (double) values.countFrom(limit);
    double heldLower = values.count() - heldUpper;
    double held =
        place < lower ? place * heldLower / lower : heldLower + (place - lower) * heldUpper / upper;
    return values.percentile(100 * held / values.count()).orElse(0);
  }

  @Override
  public Optional<Remark> remark(Sample whole, Measurements run, boolean passed) {
    if (statistic instanceof Statistic.Percentile(double percent)
        && percent < 100
        && whole.total > 1
        && whole.total * (1 - percent / 100) < 1 - 1e-6) {
      return Optional.of(new Remark.FewValues((long) whole.total, percent));
    }
    return Optional.empty();
  }
}
