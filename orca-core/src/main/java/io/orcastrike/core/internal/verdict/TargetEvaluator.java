package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.Remark;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.TargetSeries.Point;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;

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
  public ThresholdResult result(Measurements run, long missing, FailurePeriods periods) {
    int from = run.plan().measuredFrom();
    List<TargetSeries> all = measured(run, from);
    if (all.isEmpty()) {
      return ThresholdResultData.builder(threshold, Origin.PLAN, State.NO_DATA)
          .remark(new Remark.NotMeasured())
          .build();
    }
    Comparator<TargetSeries> rising = Comparator.comparingDouble(this::value);
    TargetSeries worst =
        all.stream()
            .max(threshold.comparison().isMinimum() ? rising.reversed() : rising)
            .orElseThrow();
    ThresholdResultDataBuilder result =
        ThresholdResultData.builder(threshold, Origin.PLAN, State.PASSED)
            .observed(OptionalDouble.of(value(worst)));
    if (!passes(value(worst))) {
      boolean hasDataAtEnd = !atEnd(run).isEmpty();
      result.state(State.FAILED).period(firstFailed(worst).map(it -> periods.of(it, hasDataAtEnd)));
      if (all.size() > 1) {
        result.remark(new Remark.WorstSeries(worst.metric().name(), worst.metric().source()));
      }
      return result.build();
    }
    int measured = run.target().seconds() - from;
    int covered = all.stream().mapToInt(TargetEvaluator::seconds).min().orElseThrow();
    if (covered + EDGES < MIN_COVERED * measured) {
      return result
          .state(State.INCONCLUSIVE)
          .remark(new Remark.ProbeGap(covered, measured))
          .build();
    }
    return result.build();
  }

  @Override
  public boolean heldAtEnd(Measurements run) {
    return atEnd(run).stream().allMatch(each -> passes(value(each)));
  }

  private List<TargetSeries> atEnd(Measurements run) {
    return measured(run, Math.max(run.plan().measuredFrom(), LastSeconds.start(run.periods())));
  }

  private List<TargetSeries> measured(Measurements run, int from) {
    return run.target().measured(threshold.metric().subject().orElseThrow(), from);
  }

  private double value(TargetSeries series) {
    List<Point> points = series.points();
    if (isMax()) {
      return points.stream().mapToDouble(Point::max).max().orElseThrow();
    }
    return points.stream().mapToDouble(each -> each.mean() * seconds(each)).sum() / seconds(series);
  }

  /** Returns the first points in a row that were beyond the limit. */
  private Optional<Stretch> firstFailed(TargetSeries series) {
    Predicate<Point> fails = each -> !passes(isMax() ? each.max() : each.mean());
    return series.points().stream()
        .dropWhile(fails.negate())
        .takeWhile(fails)
        .map(each -> new Stretch(each.fromSecond(), each.toSecond()))
        .reduce((first, next) -> new Stretch(first.from(), next.until()));
  }

  private boolean isMax() {
    return threshold.metric().statistic().orElseThrow() == Statistic.Max.MAX;
  }

  private boolean passes(double value) {
    return threshold.comparison().passes(value, threshold.bound());
  }

  private static int seconds(TargetSeries series) {
    return series.points().stream().mapToInt(TargetEvaluator::seconds).sum();
  }

  private static int seconds(Point point) {
    return point.toSecond() - point.fromSecond();
  }
}
