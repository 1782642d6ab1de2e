package io.orcastrike.report.internal.chart;

import io.orcastrike.result.Interval;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats.Point;
import io.orcastrike.result.internal.StatsData;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The times that a late drone reported as one. The timeline has one interval for each, but the
 * points of a series count such a report in its first second, so they are joined to be drawn.
 *
 * <p>Immutable.
 */
final class LateReports {
  /** The end of each time by its start, both widened to the edges of points. */
  private final NavigableMap<Integer, Integer> ends = new TreeMap<>();

  LateReports(RunReport report) {
    int length =
        Stream.concat(report.warmUp().points().stream(), report.measured().points().stream())
            .mapToInt(point -> point.toSecond() - point.fromSecond())
            .reduce(1, Math::max);
    for (Interval each : report.timeline()) {
      // Intervals that were merged because the run is long are less than half as long as a point.
      if (each.seconds() > 1 && 2 * each.seconds() > length) {
        int from = each.fromSecond() / length * length;
        int to = Math.ceilDiv(each.toSecond(), length) * length;
        boolean overlaps = !ends.isEmpty() && from < ends.lastEntry().getValue();
        ends.put(
            overlaps ? ends.lastKey() : from, Math.min(to, report.timeline().getLast().toSecond()));
      }
    }
  }

  /** Returns the points of a series, with one point for each late report. */
  List<Point> join(List<Point> points) {
    return ends.isEmpty() ? points : StatsData.sumPoints(points.stream().map(this::widened));
  }

  private Point widened(Point point) {
    Map.Entry<Integer, Integer> late = ends.floorEntry(point.fromSecond());
    return late == null || late.getValue() <= point.fromSecond()
        ? point
        : new Point(
            late.getKey(), late.getValue(), point.succeeded(), point.failed(), point.timesMicros());
  }
}
