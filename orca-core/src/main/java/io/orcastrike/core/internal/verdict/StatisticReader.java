package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.CustomValuesData;
import io.orcastrike.result.internal.StatsData;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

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

  private boolean isTime() {
    return threshold.metric().kind() == Threshold.Kind.LATENCY;
  }

  @Override
  public Sample sample(RunPlan plan, GeneratorLag lag, Optional<Breaches> breaches) {
    Second second = lag.second();
    if (threshold.metric() instanceof Metric.Latency latency) {
      Stats figures = StatsData.select(second.measured(), of);
      Stats timed = latency.includesFailures() ? figures.includingFailures() : figures;
      return times(timed.timesMicros(), plan, lag, breaches);
    }
    Distribution values = second.counts().distribution(threshold.metric().subject().orElseThrow());
    Sample sample = sample(values);
    if (breaches.isPresent() && sample.count > 0) {
      double sum = 0;
      for (Distribution.Bucket bucket : values.buckets()) {
        boolean isBeyond = (bucket.upTo() < limit) == threshold.comparison().isMinimum();
        sum += isBeyond ? value(bucket.upTo()) * bucket.count() : 0;
      }
      breaches.get().add(second.number(), Sample.of((long) sample.count, sum));
    }
    return sample;
  }

  private Sample sample(Distribution values) {
    long above = values.countFrom(limit);
    Sample sample =
        Sample.of(
            threshold.comparison().isMinimum() ? values.count() - above : above,
            statistic instanceof Statistic.Mean ? sum(values) : 0);
    sample.values.add(values);
    sample.size = values.count();
    sample.upper = above;
    return sample;
  }

  private double sum(Distribution values) {
    return isTime() ? values.sum() / 1e3 : new CustomValuesData(false, values).sum();
  }

  private Sample times(
      Distribution micros, RunPlan plan, GeneratorLag lag, Optional<Breaches> breaches) {
    Second second = lag.second();
    Sample sample = sample(micros);
    sample.load(Selection.workloads(plan, of), lag);
    if (statistic instanceof Statistic.Mean && !micros.isEmpty()) {
      sample.excused =
          lag.excused(
              of,
              micros.max().orElse(0),
              sample.total,
              delay -> Math.min(sample.total, delay / 1e3 * micros.count()));
    } else if (sample.count > 0) {
      sample.excused =
          lag.excused(
              of,
              micros.max().orElse(0),
              (double) micros.count(),
              delay -> sample.count - micros.countFrom(limit + delay));
    }
    if (breaches.isPresent() && sample.count > 0) {
      for (Distribution.Bucket slow : micros.buckets()) {
        if (slow.upTo() >= limit) {
          // Calls that wait out a stall end together, so each counts where it crossed the bound.
          int crossed = second.number() - (int) ((slow.upTo() - limit) / 1_000_000);
          breaches.get().add(crossed, Sample.of(slow.count(), slow.count() * value(slow.upTo())));
        }
      }
    }
    return sample;
  }

  @Override
  public Optional<MetricReading> read(Sample sample, long missing) {
    if (sample.size <= sample.tolerated) {
      return Optional.empty();
    }
    return Optional.of(
        switch (statistic) {
          case Statistic.Percentile(double percent) ->
              percentile(sample, percent / 100, sample.unknown(missing), missing);
          case Statistic.Max max -> percentile(sample, 1, 0, missing);
          case Statistic.Mean mean -> mean(sample, missing);
        });
  }

  private MetricReading mean(Sample sample, long missing) {
    double count = sample.size - sample.tolerated;
    // Rounding undoes the error of adding fractions, so that a mean can equal its bound.
    double value = Math.rint(sample.total / count * 1e9) / 1e9;
    return missing > 0
        ? new MetricReading(value, 0, Double.POSITIVE_INFINITY, sample.count)
        : new MetricReading(value, value - sample.excused / count, value, sample.count);
  }

  /**
   * Reads a percentile. The low and high estimates are the values at other ranks. Iterations with
   * an unknown outcome may have been the fastest or the slowest, and calls that the drones may have
   * delayed may really have been fast.
   */
  private MetricReading percentile(Sample sample, double rank, double unknown, long missing) {
    Distribution values = sample.values.build();
    double measured = Math.max(1e-9, 1 - unknown);
    double excused = sample.excused / (sample.size - sample.tolerated);
    return new MetricReading(
        valueAt(values, sample, rank),
        valueAt(values, sample, (rank - unknown) / measured - excused),
        missing > 0 && rank == 1
            ? Double.POSITIVE_INFINITY
            : valueAt(values, sample, rank / measured),
        sample.count);
  }

  /** Returns the value at a rank, 0 to 1, among the values that are not tolerated. */
  private double valueAt(Distribution values, Sample sample, double rank) {
    if (rank > 1 + 1e-11) {
      return Double.POSITIVE_INFINITY;
    }
    double below = threshold.comparison().isMinimum() ? sample.tolerated : 0;
    double place = Math.ceil(below + rank * (sample.size - sample.tolerated) - 1e-6);
    return place < 1
        ? 0
        : value(valueAtPlace(values, sample, Math.min(place, (double) sample.size) - 0.5));
  }

  /**
   * Returns the value at a position among the counted values.
   *
   * <p>A long {@link Window} holds a few more values than it counts. Its exact counts then decide
   * on which side of the bound the position lies, and the value is taken from the same relative
   * position on that side.
   */
  private long valueAtPlace(Distribution values, Sample sample, double place) {
    long lower = sample.size - sample.upper;
    long heldUpper = values.count() == sample.size ? sample.upper : values.countFrom(limit);
    long heldLower = values.count() - heldUpper;
    double held =
        place < lower
            ? place * heldLower / lower
            : heldLower + (place - lower) * heldUpper / sample.upper;
    return values.percentile(100 * held / values.count()).orElse(0);
  }

  @Override
  public boolean failsAtOnce(double bound) {
    return statistic == Statistic.Max.MAX;
  }

  @Override
  public String explainAbsence(Measurements run) {
    boolean noneSucceeded = isTime() && run.select(of).succeeded() == 0;
    Optional<String> cause = noneSucceeded ? ErrorCauses.describe(run, of) : Optional.empty();
    return cause.orElseGet(() -> MetricReader.super.explainAbsence(run));
  }

  @Override
  public String explain(Sample whole, Measurements run, boolean passed) {
    long count = whole.size;
    boolean isFew =
        statistic instanceof Statistic.Percentile(double percent)
            && percent < 100
            && count > 1
            && count * (1 - percent / 100) < 1 - 1e-6;
    return isFew
        ? String.format(
            Locale.ROOT, "with only %,d values, %s equals the maximum", count, statistic)
        : passed || !isTime() || threshold.comparison().isMinimum()
            ? ""
            : slowestRequest(run.select(of).requests());
  }

  private static String slowestRequest(List<Stats> requests) {
    return requests.stream()
        .filter(each -> requests.size() > 1 && each.p95().isPresent())
        .max(Comparator.comparing(each -> each.p95().orElseThrow()))
        .map(
            each ->
                "\"%s\" had the highest p95, %s ms"
                    .formatted(each.name(), Formats.millis(each.timesMicros().percentile(95))))
        .orElse("");
  }
}
