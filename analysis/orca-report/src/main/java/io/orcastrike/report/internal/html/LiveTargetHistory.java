package io.orcastrike.report.internal.html;

import io.orcastrike.result.TargetMetric;
import io.orcastrike.result.TargetSeries;
import io.orcastrike.result.TargetSeries.Point;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * A bounded history of the target's series, of which a progress has only the last minute. Older
 * points are merged into ever longer ones.
 *
 * <p>Used by one thread at a time.
 */
final class LiveTargetHistory {
  private static final int MAX_POINTS = 600;

  /** The latest points are never merged, since a later progress may correct them. */
  private static final int UNSETTLED = 120;

  private final Map<List<String>, History> histories = new LinkedHashMap<>();

  private record History(TargetMetric metric, NavigableMap<Integer, Point> points) {}

  void add(List<TargetSeries> recent) {
    for (TargetSeries series : recent) {
      List<String> key = List.of(series.metric().source(), series.metric().name());
      History known = histories.get(key);
      NavigableMap<Integer, Point> points = known == null ? new TreeMap<>() : known.points();
      histories.put(key, new History(series.metric(), points));
      series.points().forEach(point -> points.put(point.fromSecond(), point));
      if (points.size() > MAX_POINTS) {
        thin(points);
      }
    }
  }

  /** Returns the series, in the order of their first appearance. */
  List<TargetSeries> series() {
    return histories.values().stream()
        .map(history -> new TargetSeries(history.metric(), List.copyOf(history.points().values())))
        .toList();
  }

  private static void thin(NavigableMap<Integer, Point> points) {
    List<Point> settled = List.copyOf(points.values()).subList(0, points.size() - UNSETTLED);
    int width = Integer.highestOneBit(settled.getLast().toSecond() / (MAX_POINTS / 4));
    points.headMap(settled.getLast().toSecond()).clear();
    settled.forEach(
        point -> points.merge(point.fromSecond() / width * width, point, LiveTargetHistory::join));
  }

  private static Point join(Point one, Point next) {
    double first = one.toSecond() - one.fromSecond();
    double second = next.toSecond() - next.fromSecond();
    double mean = (one.mean() * first + next.mean() * second) / (first + second);
    return new Point(one.fromSecond(), next.toSecond(), mean, Math.max(one.max(), next.max()));
  }
}
