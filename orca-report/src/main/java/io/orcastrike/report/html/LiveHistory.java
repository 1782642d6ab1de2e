package io.orcastrike.report.html;

import io.orcastrike.report.internal.chart.ChartPoint;
import io.orcastrike.result.Interval;
import java.util.ArrayList;
import java.util.List;

/**
 * A bounded history of a run's intervals. Neighbours are merged when it overflows.
 *
 * <p>Used by one thread at a time.
 */
final class LiveHistory {
  private final int max;
  private List<ChartPoint> moments = new ArrayList<>();

  LiveHistory(int max) {
    this.max = max;
  }

  /** Adds those of the latest intervals that are new. */
  void add(List<Interval> recent) {
    for (Interval interval : recent) {
      if (moments.isEmpty() || interval.fromSecond() >= last().toSecond()) {
        moments.add(moment(interval));
      }
    }
    while (moments.size() > max) {
      List<ChartPoint> joined = new ArrayList<>();
      for (int i = 0; i < moments.size(); i += 2) {
        joined.add(
            i + 1 < moments.size() ? join(moments.get(i), moments.get(i + 1)) : moments.get(i));
      }
      moments = joined;
    }
  }

  List<ChartPoint> moments() {
    return List.copyOf(moments);
  }

  private ChartPoint last() {
    return moments.get(moments.size() - 1);
  }

  private static ChartPoint join(ChartPoint one, ChartPoint next) {
    return moment(one.interval().join(next.interval()));
  }

  /** Returns a point with packed distributions, which are needed again only for merging. */
  private static ChartPoint moment(Interval whole) {
    ChartPoint moment = ChartPoint.of(whole);
    return new ChartPoint(whole.packed(), moment.percentiles(), moment.service99(), moment.heat());
  }
}
