package io.orcastrike.core.internal.verdict;

import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.core.internal.probe.ProbeTotals.Instance;
import io.orcastrike.result.Remark;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.TargetSeries.Point;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.ThresholdResult.Origin;
import io.orcastrike.result.ThresholdResult.State;
import io.orcastrike.result.internal.ThresholdResultData;
import io.orcastrike.result.internal.ThresholdResultDataBuilder;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Evaluates a threshold on a metric of the system under test. The worst matching series counts,
 * without warm-up and excused periods.
 */
record TargetEvaluator(Threshold threshold) implements ThresholdEvaluator {
  /**
   * The share of the measured seconds that a series must cover to pass. Those in which its replica
   * was absent count as covered.
   */
  private static final double MIN_COVERED = 0.8;

  /** A probe may miss the first and the last second. */
  private static final int EDGES = 2;

  @Override
  public ThresholdResult result(Measurements run, long missing, FailurePeriods periods) {
    int from = run.plan().measuredFrom();
    List<TargetSeries> all = measured(run, from);
    if (all.isEmpty()) {
      return ThresholdEvaluator.noData(threshold, Origin.PLAN, new Remark.NotMeasured());
    }
    Comparator<TargetSeries> rising = Comparator.comparingDouble(this::value);
    TargetSeries worst =
        all.stream()
            .max(threshold.comparison().isMinimum() ? rising.reversed() : rising)
            .orElseThrow();
    ThresholdResultDataBuilder result =
        ThresholdResultData.builder(threshold, Origin.PLAN, State.PASSED).observed(value(worst));
    if (!passes(value(worst))) {
      boolean hasDataAtEnd = !atEnd(run).isEmpty();
      result.state(State.FAILED).period(firstFailed(worst).map(it -> periods.of(it, hasDataAtEnd)));
      if (all.size() > 1) {
        result.remark(new Remark.WorstSeries(worst.metric().name(), worst.metric().source()));
      }
      return result.build();
    }
    int end = run.target().seconds();
    gap(all, run.target().instances(), end - from - (int) run.plan().excused().seconds(from, end))
        .ifPresent(gap -> result.state(State.INCONCLUSIVE).remark(gap));
    return result.build();
  }

  /** Returns a gap that is too long: in all series together, in one, or of an unread instance. */
  private static Optional<Remark> gap(
      List<TargetSeries> all, List<Instance> instances, int measured) {
    double needed = MIN_COVERED * measured;
    BitSet covered = new BitSet();
    all.forEach(each -> each.points().forEach(it -> covered.set(it.fromSecond(), it.toSecond())));
    if (covered.cardinality() + EDGES < needed) {
      return Optional.of(new Remark.ProbeGap(covered.cardinality(), measured, Optional.empty()));
    }
    Set<String> probes = new HashSet<>();
    for (TargetSeries series : all) {
      String source = series.metric().source();
      Optional<Instance> owner =
          instances.stream().filter(each -> each.sources().contains(source)).findFirst();
      owner.ifPresent(it -> probes.add(it.probe().type()));
      int absent = owner.map(Instance::absentSeconds).orElse(0);
      if (seconds(series) + absent + EDGES < needed) {
        return Optional.of(
            new Remark.ProbeGap(seconds(series), measured - absent, Optional.of(source)));
      }
    }
    // An unread JMX port says nothing about the series of a metrics page.
    return instances.stream()
        .filter(each -> !each.probe().hasData() && probes.contains(each.probe().type()))
        .filter(each -> each.absentSeconds() < needed)
        .findFirst()
        .map(it -> new Remark.ProbeGap(0, measured - it.absentSeconds(), Optional.of(it.name())));
  }

  @Override
  public boolean heldAtEnd(Measurements run) {
    return atEnd(run).stream().allMatch(each -> passes(value(each)));
  }

  private List<TargetSeries> atEnd(Measurements run) {
    return measured(run, Math.max(run.plan().measuredFrom(), LastSeconds.start(run.periods())));
  }

  private List<TargetSeries> measured(Measurements run, int from) {
    Predicate<Point> isJudged = it -> !run.plan().excused().overlap(it.fromSecond(), it.toSecond());
    return run.target().measured(threshold.metric().subject().orElseThrow(), from).stream()
        .map(it -> new TargetSeries(it.metric(), it.points().stream().filter(isJudged).toList()))
        .filter(each -> !each.points().isEmpty())
        .toList();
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
