package io.orcastrike.core.metrics;

import io.orcastrike.api.Metric;
import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.report.ThresholdResult;
import io.orcastrike.report.ThresholdResult.State;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Evaluates one threshold, each second during the run and at the end.
 *
 * <p>Used by one thread at a time.
 */
final class ThresholdTracker {
  /** A breach needs this many values beyond the bound, so one unlucky request cannot cause it. */
  private static final long MIN_BEYOND = 3;

  private final Threshold threshold;
  private final boolean isDefault;
  private OptionalDouble worst = OptionalDouble.empty();

  /** Breaches that the drones cannot have caused. */
  private final BreachTracker sure;

  /** All measured breaches, including those the drones may have caused. */
  private final BreachTracker measured;

  ThresholdTracker(Threshold threshold, boolean isDefault) {
    this.threshold = threshold;
    this.isDefault = isDefault;
    this.sure = new BreachTracker(threshold.holdingFor());
    this.measured = new BreachTracker(threshold.holdingFor());
  }

  Threshold threshold() {
    return threshold;
  }

  /** Tells whether this is a default threshold. */
  boolean isDefault() {
    return isDefault;
  }

  /** Returns the length of the window in seconds; 0: the whole run. */
  int window() {
    return threshold.over().map(window -> (int) window.toSeconds()).orElse(0);
  }

  /**
   * Evaluates a window, or the run so far. Call only if {@link #judgesLive()}.
   *
   * @param end the second after the last that was read
   */
  void judge(MetricReading reading, long end) {
    if (reading.value().isEmpty() || canStillRise()) {
      return;
    }
    double value = reading.value().getAsDouble();
    boolean counts = reading.beyond() >= MIN_BEYOND;
    if (window() > 0 && (counts || passes(value))) {
      worst = worst.isEmpty() || isWorse(value, worst.getAsDouble()) ? reading.value() : worst;
    }
    sure.see(counts && !passes(reading.best(threshold.comparison())), end);
    measured.see(counts && !passes(reading.worst(threshold.comparison())), end);
  }

  /** Tells whether a total could still reach its bound before the run ends. */
  private boolean canStillRise() {
    return isTotal() && window() == 0 && threshold.comparison() == Threshold.Comparison.ABOVE;
  }

  /** Tells whether the metric is a total, whose windows say nothing of the whole run. */
  private boolean isTotal() {
    return switch (threshold.metric()) {
      case Metric.Throughput throughput -> true;
      case Metric.Counter counter -> true;
      case Metric.Latency latency -> false;
      case Metric.Distribution distribution -> false;
      case Metric.ErrorRate errorRate -> false;
      case Metric.CheckRate checkRate -> false;
      case Metric.Dropped dropped -> false;
    };
  }

  /** Tells whether the run must end now. */
  boolean demandsAbort() {
    return threshold.aborts() && sure.held();
  }

  /**
   * Returns the threshold's result.
   *
   * @param whole the reading for the whole run
   * @param atWorst the same reading, allowing for any missing data
   */
  ThresholdResult result(MetricReading whole, MetricReading atWorst) {
    if (whole.samples() == 0 || whole.value().isEmpty()) {
      return result(State.NO_DATA, worst, "nothing was measured that it looks at");
    }
    State state = state(whole);
    boolean byWindow = worst.isPresent() && (measured.held() || isTotal() || !isBroken(whole));
    OptionalDouble observed = byWindow ? worst : whole.value();
    if (state(atWorst) != state) {
      return result(State.INCONCLUSIVE, observed, "data is missing that could change it");
    }
    return result(state, observed, explanation(state, whole, observed));
  }

  private State state(MetricReading whole) {
    boolean wholeCounts = wholeRunDecides();
    if (sure.held() || (wholeCounts && !passes(whole.best(threshold.comparison())))) {
      return State.FAILED;
    }
    return measured.held() || (wholeCounts && isBroken(whole)) ? State.UNDECIDED : State.PASSED;
  }

  /** Tells whether to evaluate during the run, because a temporary breach can count. */
  boolean judgesLive() {
    return window() > 0 || !threshold.holdingFor().isZero() || threshold.aborts();
  }

  /**
   * Tells whether the whole run counts too, since windows can miss a trickle of failures. It does
   * not if short breaches are tolerated and one occurred.
   */
  private boolean wholeRunDecides() {
    if (isTotal() && window() > 0) {
      return worst.isEmpty();
    }
    return threshold.holdingFor().isZero() || !measured.seen();
  }

  private boolean isBroken(MetricReading whole) {
    return !passes(whole.worst(threshold.comparison()));
  }

  private String explanation(State state, MetricReading whole, OptionalDouble observed) {
    if (observed.isPresent() && Double.isInfinite(observed.getAsDouble())) {
      return "arrivals were dropped since too many were in flight, and count as slower than any"
          + " bound";
    }
    if (state == State.UNDECIDED) {
      ThresholdResult result = result(state, observed, "");
      return "it may be %s, since the generator was late"
          .formatted(
              Double.isInfinite(whole.high())
                  ? result.text(whole.low()) + " or more"
                  : result.text(whole.low()) + " to " + result.text(whole.high()));
    }
    return hasFewValues(whole)
        ? String.format(
            Locale.ROOT, "%s of %,d values is the slowest of them", statistic(), whole.samples())
        : "";
  }

  private boolean hasFewValues(MetricReading whole) {
    return statistic() instanceof Statistic.Percentile percentile
        && percentile.percent() < 100
        && whole.samples() > 1
        && whole.samples() * (1 - percentile.percent() / 100) < 1 - 1e-6;
  }

  private ThresholdResult result(State state, OptionalDouble observed, String explanation) {
    return new ThresholdResult(
        threshold + (isDefault ? " by default" : ""),
        state,
        observed.stream().filter(Double::isFinite).findAny(),
        threshold.bound(),
        state == State.PASSED ? OptionalLong.empty() : measured.first(),
        explanation);
  }

  private Statistic statistic() {
    return switch (threshold.metric()) {
      case Metric.Latency latency -> latency.statistic();
      case Metric.Distribution distribution -> distribution.statistic();
      case Metric.ErrorRate errorRate -> Statistic.Mean.MEAN;
      case Metric.CheckRate checkRate -> Statistic.Mean.MEAN;
      case Metric.Throughput throughput -> Statistic.Mean.MEAN;
      case Metric.Dropped dropped -> Statistic.Mean.MEAN;
      case Metric.Counter counter -> Statistic.Mean.MEAN;
    };
  }

  private boolean passes(double value) {
    return threshold.comparison().passes(value, threshold.bound());
  }

  private boolean isWorse(double value, double than) {
    return switch (threshold.comparison()) {
      case BELOW -> value > than;
      case ABOVE -> value < than;
    };
  }
}
