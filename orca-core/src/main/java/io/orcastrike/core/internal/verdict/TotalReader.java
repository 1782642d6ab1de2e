package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Selector;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.load.RunPlan;
import io.orcastrike.core.internal.metrics.MetricsAggregator;
import io.orcastrike.core.internal.metrics.Second;
import io.orcastrike.result.Remark;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.wording.RequestTotals;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads a throughput, a count or a custom counter. If nothing happened, a count is 0. */
record TotalReader(Threshold threshold, Selector of, Amount amount) implements MetricReader {
  /** Finds the figure in the measurements of a second, or of the whole run. */
  interface Amount {
    double in(Stats calls, MetricsAggregator all, MetricsAggregator soFar);
  }

  /** Returns the amount of a threshold on a count. */
  static double count(Stats calls, MetricsAggregator soFar) {
    Predicate<Stats> hasSteps =
        scenario ->
            soFar.count(key -> key.scenario().equals(scenario.name()) && !key.step().isEmpty()) > 0;
    return (double) RequestTotals.of(calls, hasSteps).count();
  }

  @Override
  public Sample sample(RunPlan plan, Second second) {
    return sample(second.select(of), second.counts(), second.whole());
  }

  private Sample sample(Stats calls, MetricsAggregator counts, MetricsAggregator soFar) {
    return Sample.of(amount.in(calls, counts, soFar), 0, 0);
  }

  @Override
  public Optional<Sample> whole(Measurements run, Sample sum) {
    Sample whole = sample(run.select(of), run.whole(), run.whole());
    whole.amount *=
        divisor(
            run.periods()
                .seconds(
                    Selection.makers(run.plan(), of, run.whole()), 0, Double.POSITIVE_INFINITY));
    return Optional.of(whole);
  }

  private double divisor(double seconds) {
    return isRate() ? Math.max(1, seconds) : 1;
  }

  @Override
  public Optional<MetricReading> read(Sample sample, long missing) {
    if (sample.seconds <= 0 && sample.amount == 0) {
      return Optional.empty();
    }
    double value = isRate() ? rounded(sample.amount / divisor(sample.seconds)) : sample.amount;
    double idle = Math.max(sample.idleSeconds, sample.earlierGap) / Math.max(1, sample.seconds);
    // The arrivals that were lost were due in the idle time, so only the larger loss counts.
    double generated = sample.known(missing) * Math.min(1, (1 - idle) / sample.known(0));
    boolean isOpen = generated <= 0 || (missing > 0 && !isRate());
    // Load that catches up after an idle time crowds into a window.
    double low = isRate() ? value / (1 + idle) : value;
    return Optional.of(
        new MetricReading(
            value, low, isOpen ? Double.POSITIVE_INFINITY : rounded(value / generated)));
  }

  /** Removes floating-point error, so that a figure can equal its bound exactly. */
  private static double rounded(double value) {
    double whole = Math.rint(value);
    return Math.abs(value - whole) <= 2 * Math.ulp(value) ? whole : Math.rint(value * 1e9) / 1e9;
  }

  @Override
  public Optional<Remark> remark(Sample whole, Measurements run, boolean passed) {
    Metric metric = threshold.metric();
    if (metric.kind() == Threshold.Kind.COUNTER
        && !run.whole().counters().containsKey(metric.subject().orElseThrow())) {
      return Optional.of(new Remark.NeverCounted());
    }
    Stats calls = run.select(of);
    return passed || Selection.hasPeriod(threshold) || !isRate() || calls.afterLoad() == 0
        ? Optional.empty()
        : Optional.of(new Remark.AfterLoad(calls.afterLoad(), calls.count()));
  }

  @Override
  public Quantity quantity() {
    return isRate() ? Quantity.RATE : Quantity.COUNT;
  }

  private boolean isRate() {
    return threshold.metric().kind().unit() == Threshold.Unit.PER_SECOND;
  }
}
