package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.TargetSeries.Point;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Evaluates a threshold on a metric of the system under test. The worst matching series counts,
 * without warm-up.
 */
record TargetEvaluator(Threshold threshold) implements ThresholdEvaluator {
  /** The share of the measured seconds that a series must cover to pass. */
  private static final double MIN_COVERED = 0.8;

  /** A probe may miss the first and the last second. */
  private static final int EDGES = 2;

  @Override
  public ThresholdResult result(Measurements run, long missing) {
    int from = run.plan().measuredFrom();
    List<TargetSeries> all =
        run.target().measured(threshold.metric().subject().orElseThrow(), from);
    if (all.isEmpty()) {
      return result(
          State.NO_DATA,
          OptionalDouble.empty(),
          OptionalLong.empty(),
          "no probe recorded this metric");
    }
    Comparator<TargetSeries> rising = Comparator.comparingDouble(this::value);
    TargetSeries worst =
        all.stream()
            .max(threshold.comparison().isMinimum() ? rising.reversed() : rising)
            .orElseThrow();
    OptionalDouble observed = OptionalDouble.of(value(worst));
    if (!passes(value(worst))) {
      String which = worst.metric().name() + " of " + worst.metric().source();
      return result(
          State.FAILED, observed, firstBreach(worst), all.size() > 1 ? "in " + which : "");
    }
    int measured = run.target().seconds() - from;
    int covered = all.stream().mapToInt(TargetEvaluator::seconds).min().orElseThrow();
    if (covered + EDGES < MIN_COVERED * measured) {
      String gap =
          String.format(Locale.ROOT, "the probe has data for only %,d of %,d s", covered, measured);
      return result(State.INCONCLUSIVE, observed, OptionalLong.empty(), gap);
    }
    return result(State.PASSED, observed, OptionalLong.empty(), "");
  }

  private double value(TargetSeries series) {
    List<Point> points = series.points();
    if (isMax()) {
      return points.stream().mapToDouble(Point::max).max().orElseThrow();
    }
    return points.stream().mapToDouble(each -> each.mean() * seconds(each)).sum() / seconds(series);
  }

  private OptionalLong firstBreach(TargetSeries series) {
    return series.points().stream()
        .filter(each -> !passes(isMax() ? each.max() : each.mean()))
        .mapToLong(Point::toSecond)
        .findFirst();
  }

  private boolean isMax() {
    return threshold.metric().statistic().orElseThrow() == Statistic.Max.MAX;
  }

  private boolean passes(double value) {
    return threshold.comparison().passes(value, threshold.bound());
  }

  private ThresholdResult result(
      State state, OptionalDouble observed, OptionalLong firstBreach, String explanation) {
    return ThresholdResultData.builder(threshold, Origin.PLAN, state)
        .observed(observed)
        .firstBreach(firstBreach)
        .explanation(explanation)
        .build();
  }

  private static int seconds(TargetSeries series) {
    return series.points().stream().mapToInt(TargetEvaluator::seconds).sum();
  }

  private static int seconds(Point point) {
    return point.toSecond() - point.fromSecond();
  }
}
