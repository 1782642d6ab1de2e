package io.orcastrike.report.internal.html;

import io.orcastrike.report.internal.chart.ChartPoint;
import io.orcastrike.result.Interval;
import io.orcastrike.result.internal.IntervalData;
import java.util.ArrayList;
import java.util.List;

/**
 * A bounded history of a run's intervals. When it overflows, all but the latest are merged into
 * intervals of equal length.
 *
 * <p>Used by one thread at a time.
 */
final class LiveHistory {
  private final int max;
  private final List<ChartPoint> moments = new ArrayList<>();

  LiveHistory(int max) {
    this.max = max;
  }

  /** Adds those of the latest intervals that are new. */
  void add(List<Interval> recent) {
    for (Interval interval : recent) {
      if (moments.isEmpty() || interval.fromSecond() >= moments.getLast().toSecond()) {
        moments.add(moment(interval));
      }
    }
    if (moments.size() > max) {
      merge(moments.subList(0, moments.size() - max / 5));
    }
  }

  /** Leaves at most about half of the maximum. */
  private void merge(List<ChartPoint> older) {
    int width = Integer.highestOneBit(4 * older.getLast().toSecond() / max);
    List<ChartPoint> joined = new ArrayList<>();
    for (ChartPoint next : older) {
      boolean continuesLast =
          !joined.isEmpty() && next.fromSecond() / width == joined.getLast().fromSecond() / width;
      joined.add(continuesLast ? join(joined.removeLast(), next) : next);
    }
    older.clear();
    older.addAll(joined);
  }

  List<ChartPoint> moments() {
    return List.copyOf(moments);
  }

  private static ChartPoint join(ChartPoint one, ChartPoint next) {
    return moment(one.interval().join(next.interval()));
  }

  /** Returns a point with packed distributions, which are needed again only for merging. */
  private static ChartPoint moment(Interval whole) {
    ChartPoint moment = ChartPoint.of(whole);
    return new ChartPoint(IntervalData.packed(whole), moment.percentiles(), moment.heat());
  }
}
