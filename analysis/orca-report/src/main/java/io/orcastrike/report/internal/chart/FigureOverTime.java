package io.orcastrike.report.internal.chart;

import io.orcastrike.api.Statistic;
import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.limit.ChartedLimit;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.wording.ThresholdLabels;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How a figure went over a run.
 *
 * @param title what the figure is of, such as {@code p95 of "book"}
 * @param name the line's name in the legend
 * @param label formats a value
 */
public record FigureOverTime(
    String title,
    String name,
    DoubleFunction<String> label,
    Values measured,
    Values warmUp,
    Optional<Limit> limit) {
  /** A limit, in the unit of the values. */
  record Limit(double bound, String text) {}

  /** Values and the seconds of the run that they belong to. A NaN is a gap. */
  @SuppressWarnings("ArrayRecordComponent") // only drawn, and never compared
  record Values(double[] seconds, double[] values) {
    static final Values NONE = new Values(new double[0], new double[0]);

    /** Returns the indexes of the values between two gaps. */
    IntStream lone() {
      return IntStream.range(0, values.length).filter(i -> has(i) && !has(i - 1) && !has(i + 1));
    }

    private boolean has(int i) {
      return i >= 0 && i < values.length && Double.isFinite(values[i]);
    }
  }

  /** Returns the figure that a threshold judges, unless a result does not keep it over time. */
  public static Optional<FigureOverTime> of(RunReport report, ThresholdResult judged) {
    ThresholdResult limit = ThresholdResults.worst(judged);
    UnaryOperator<Stats> part = run -> ThresholdResults.select(limit, run);
    Optional<FigureOverTime> drawn =
        switch (limit.kind()) {
          case LATENCY -> ChartedLimit.of(judged).map(it -> times(report, part, it.statistic()));
          // Nothing ends while a service hangs, so only its throughput shows that.
          case ERROR_RATE ->
              limit.faults().stream().anyMatch(Fault.Hang.class::isInstance)
                  ? Optional.empty()
                  : Optional.of(failures(report, part));
          case THROUGHPUT ->
              Optional.of(successes(report, part, new ThresholdLabels(limit).rateUnit()));
          case TARGET -> ofTarget(report, limit);
          default -> Optional.empty();
        };
    return drawn.map(it -> it.judgedBy(limit)).filter(FigureOverTime::isVisible);
  }

  /**
   * Returns a figure of all requests that shows what a threshold of some kind is about, for a
   * threshold whose own figure cannot be drawn. No such figure shows a check or a custom metric.
   */
  public static Optional<FigureOverTime> related(RunReport report, Threshold.Kind kind) {
    FigureOverTime times = times(report, run -> run, new Statistic.Percentile(95));
    FigureOverTime successes =
        successes(report, run -> run, report.info().peak().arrivals().unit());
    FigureOverTime failures = failures(report, run -> run);
    Stream<FigureOverTime> candidates =
        switch (kind) {
          case LATENCY, SLOWDOWN, DROPPED, INTERRUPTED, COST ->
              Stream.of(times, successes, failures);
          case STALLED_TIME -> Stream.of(successes, times);
          case RECOVERY -> Stream.of(failures, times);
          case FAILED_TIME, LOST_CONNECTIONS -> Stream.of(failures, successes);
          case REDIRECTED, CHECK_RATE, FINAL_CHECK, COUNTER, DISTRIBUTION, SHARE -> Stream.empty();
          default -> Stream.of(successes, failures);
        };
    return candidates.filter(FigureOverTime::isVisible).findFirst();
  }

  private static FigureOverTime times(
      RunReport report, UnaryOperator<Stats> part, Statistic figure) {
    return of(
        report,
        part,
        figure + " of all requests",
        figure.toString(),
        Formats::timeOfMillis,
        point ->
            switch (figure) {
              case Statistic.Percentile(double percent) ->
                  Formats.toMillis(point.timesMicros().percentile(percent));
              case Statistic.Mean _ -> point.timesMicros().mean().orElse(Double.NaN) / 1e3;
              case Statistic.Max _ -> Formats.toMillis(point.timesMicros().max());
            });
  }

  private static FigureOverTime failures(RunReport report, UnaryOperator<Stats> part) {
    return of(
        report,
        part,
        "failed requests",
        "share that failed",
        Formats::percent,
        point -> (double) point.failed() / (point.failed() + point.succeeded()));
  }

  private static FigureOverTime successes(
      RunReport report, UnaryOperator<Stats> part, TimeUnit unit) {
    return of(
        report,
        part,
        "throughput",
        "successes" + Formats.per(unit),
        Formats::number,
        point ->
            (double) unit.toSeconds(1)
                * point.succeeded()
                / (point.toSecond() - point.fromSecond()));
  }

  private static Optional<FigureOverTime> ofTarget(RunReport report, ThresholdResult limit) {
    Lanes lanes = Lanes.of(report);
    return lanes.all().stream()
        .filter(lane -> lane.isIn(limit))
        .findFirst()
        .map(
            lane -> {
              double[] values =
                  Arrays.stream(lanes.values(lane)).map(it -> it / lane.scale()).toArray();
              return new FigureOverTime(
                  lane.title(),
                  lane.title(),
                  value -> Formats.number(value * lane.scale()) + lane.unit(),
                  new Values(lanes.middles(), values),
                  Values.NONE,
                  Optional.empty());
            });
  }

  private static FigureOverTime of(
      RunReport report,
      UnaryOperator<Stats> part,
      String title,
      String name,
      DoubleFunction<String> label,
      ToDoubleFunction<Stats.Point> value) {
    LateReports late = new LateReports(report);
    return new FigureOverTime(
        title,
        name,
        label,
        values(late.join(part.apply(report.measured()).points()), value),
        values(late.join(part.apply(report.warmUp()).points()), value),
        Optional.empty());
  }

  /** Seconds in which nothing ended have no point, so they get an empty one. */
  private static Values values(List<Stats.Point> known, ToDoubleFunction<Stats.Point> value) {
    List<Stats.Point> points = new ArrayList<>();
    for (Stats.Point point : known) {
      int end = points.isEmpty() ? point.fromSecond() : points.getLast().toSecond();
      if (end < point.fromSecond()) {
        points.add(new Stats.Point(end, point.fromSecond(), 0, 0, Distribution.EMPTY));
      }
      points.add(point);
    }
    return new Values(
        points.stream().mapToDouble(it -> (it.fromSecond() + it.toSecond()) / 2.0).toArray(),
        points.stream().mapToDouble(value).toArray());
  }

  private FigureOverTime judgedBy(ThresholdResult result) {
    ThresholdLabels words = new ThresholdLabels(result);
    String span = words.span().map(" for any "::concat).orElse(" overall");
    Optional<Limit> line =
        words.mustSucceedOnce()
            ? Optional.empty()
            : Optional.of(new Limit(words.inRateUnit(result.bound()), words.limit() + span));
    return new FigureOverTime(result.description(), name, label, measured, warmUp, line);
  }

  /** A line that never leaves zero is an empty chart. */
  private boolean isVisible() {
    return Arrays.stream(measured.values).anyMatch(value -> value > 0);
  }
}
