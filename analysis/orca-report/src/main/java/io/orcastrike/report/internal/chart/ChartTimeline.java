package io.orcastrike.report.internal.chart;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.Interval;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** How a run went over time, as charts show it. */
public record ChartTimeline(List<Interval> intervals, List<Mark> marks) {

  /**
   * An event or a period that is marked in the charts.
   *
   * @param toSecond the end of a period; for an event, the same as {@code second}
   * @param label a few words to write beside the mark; may be empty
   */
  public record Mark(long second, long toSecond, ChartColor ink, String text, String label) {
    public Mark(long second, ChartColor ink, String text, String label) {
      this(second, second, ink, text, label);
    }

    public boolean isPeriod() {
      return toSecond > second;
    }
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

  /** Tells whether any request or iteration failed, or was dropped. */
  public boolean hasErrors() {
    return intervals.stream()
        .anyMatch(it -> it.failedRequests() + it.failedIterations() + it.droppedIterations() > 0);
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
