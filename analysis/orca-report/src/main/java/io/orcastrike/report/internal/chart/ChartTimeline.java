package io.orcastrike.report.internal.chart;

import io.orcastrike.api.Threshold;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.table.ThresholdRow;
import io.orcastrike.result.AffectedWrites;
import io.orcastrike.result.DroneLoss;
import io.orcastrike.result.FailurePeriod;
import io.orcastrike.result.Interval;
import io.orcastrike.result.LedgerResult;
import io.orcastrike.result.Rates;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.WorkloadResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** How a run went over time, as charts show it. */
public record ChartTimeline(List<Interval> intervals, List<Mark> marks) {
  /** Limits the size of the page, where each chart repeats the marks. */
  private static final int MAX_PERIODS = 100;

  static final String WARM_UP = "warm-up";

  /**
   * An event or a period that is marked in the charts.
   *
   * @param toSecond the end of a period; for an event, the same as {@code second}
   * @param label a few words to write beside the mark; may be empty
   */
  public record Mark(long second, long toSecond, ChartColor ink, String text, String label) {
    Mark(long second, ChartColor ink, String text, String label) {
      this(second, second, ink, text, label);
    }

    public boolean isPeriod() {
      return toSecond > second;
    }
  }

  public static ChartTimeline of(RunReport report) {
    List<Mark> marks =
        marks(report.rates(), report.elapsed(), report.losses(), report.thresholds());
    for (Map.Entry<String, WorkloadResult> each : new TreeMap<>(report.workloads()).entrySet()) {
      String text = "workload %s started".formatted(each.getKey());
      each.getValue()
          .lateStart()
          .map(Durations::seconds)
          .ifPresent(at -> marks.add(new Mark(Math.round(at), ChartColor.GREY, text, text)));
    }
    Stream.of(
            periods(report, "lost", ChartColor.RED, LedgerResult::lost),
            periods(report, "duplicated", ChartColor.PURPLE, LedgerResult::duplicated),
            periods(report, "recovered", ChartColor.SKY, LedgerResult::recovered))
        .flatMap(List::stream)
        .limit(MAX_PERIODS)
        .forEach(marks::add);
    return new ChartTimeline(report.timeline(), marks);
  }

  /** Marks when writes with one outcome began. Only a ledger's first period has a label. */
  private static List<Mark> periods(
      RunReport report,
      String outcome,
      ChartColor ink,
      Function<LedgerResult, Optional<AffectedWrites>> of) {
    List<Mark> marks = new ArrayList<>();
    for (LedgerResult ledger : report.ledgers()) {
      AffectedWrites writes = of.apply(ledger).orElse(AffectedWrites.NONE);
      String label =
          "%s: %s%s %s"
              .formatted(
                  ledger.name(),
                  writes.periods().size() > 1 ? "first of " : "",
                  Formats.count(writes.count()),
                  outcome);
      for (AffectedWrites.Period period : writes.periods()) {
        String text = "%s: %s %s".formatted(ledger.name(), Formats.count(period.count()), outcome);
        marks.add(new Mark(period.fromSecond(), period.toSecond(), ink, text, label));
        label = "";
      }
    }
    return marks;
  }

  /** Returns the marks that a run already has while it is in progress. */
  public static List<Mark> marks(
      Rates rates, Duration elapsed, List<DroneLoss> losses, List<ThresholdResult> thresholds) {
    List<Mark> marks = new ArrayList<>();
    long warmUp =
        Math.min(
            Math.round(rates.warmUpEnd().map(Durations::seconds).orElse(0.0)), elapsed.toSeconds());
    if (warmUp > 0) {
      marks.add(new Mark(0, warmUp, ChartColor.GREY, "warm-up, which is not judged", WARM_UP));
    }
    for (DroneLoss loss : losses) {
      String text = "drone %s lost: %s".formatted(loss.drone(), loss.reason());
      marks.add(new Mark(loss.at().toSeconds(), ChartColor.RED, text, ""));
    }
    for (ThresholdResult threshold : thresholds) {
      if (threshold.kind() == Threshold.Kind.LEDGER) {
        continue; // marked by the periods of its writes instead
      }
      if (threshold.state() == ThresholdResult.State.FAILED && threshold.period().isPresent()) {
        FailurePeriod period = threshold.period().orElseThrow();
        String text = threshold.expression() + " " + new ThresholdRow(threshold).breachText();
        String label = "failed from " + ThresholdRow.start(period);
        marks.add(new Mark(period.from().toSeconds(), ChartColor.ORANGE, text, label));
      }
    }
    return marks;
  }

  /** Returns a timeline of at most {@code max} intervals, merging neighbours as needed. */
  ChartTimeline atMost(int max) {
    int each = (intervals.size() + max - 1) / max;
    if (each <= 1) {
      return this;
    }
    List<Interval> joined = new ArrayList<>();
    for (int i = 0; i < intervals.size(); i += each) {
      intervals.subList(i, Math.min(i + each, intervals.size())).stream()
          .reduce(Interval::join)
          .ifPresent(joined::add);
    }
    return new ChartTimeline(joined, marks);
  }

  public List<ChartPoint> moments() {
    return intervals.stream().map(ChartPoint::of).toList();
  }

  public int from() {
    return intervals.get(0).fromSecond();
  }

  public int to() {
    return intervals.get(intervals.size() - 1).toSecond();
  }

  /** Returns the middle of each interval. */
  double[] middles() {
    return each(interval -> (interval.fromSecond() + interval.toSecond()) / 2.0);
  }

  double[] perSecond(ToDoubleFunction<Interval> count) {
    return each(interval -> count.applyAsDouble(interval) / Math.max(1, interval.seconds()));
  }

  /** Returns a percentile of each interval's requests in milliseconds; NaN where nothing ended. */
  double[] millis(double percent) {
    return each(interval -> Formats.toMillis(interval.requestTimesMicros().percentile(percent)));
  }

  double[] each(ToDoubleFunction<Interval> figure) {
    return intervals.stream().mapToDouble(figure).toArray();
  }
}
