package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.Stats.Point;
import io.orcastrike.result.internal.StatsData;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the points of every series over time. Points start at one second and are merged as the run
 * grows. All resolutions nest, and from ten seconds on they align with hours, so runs of different
 * lengths can be compared.
 *
 * <p>Used by one thread at a time.
 */
final class TimeSeriesAggregator {
  /** The maximum number of points of a series. */
  static final int MAX_POINTS = 120;

  /** Many series get fewer points each, since a point takes some 200 bytes of the result file. */
  private static final int MAX_POINTS_OF_RUN = 100_000;

  private static final int MIN_POINTS = 10;

  private static final List<Integer> GRAINS = List.of(1, 5, 10, 30, 60, 300, 900, 3_600);

  private final Map<SeriesKey, List<Point>> closed = new HashMap<>();
  private final Map<SeriesKey, DistributionBuilder> open = new HashMap<>();
  private int grain = 1;
  private int openFrom;
  private int end;

  /** Adds a second's data. Seconds must come in order, but may repeat. */
  void add(int second, MetricsAggregator ended) {
    int maxPoints =
        Math.clamp(MAX_POINTS_OF_RUN / Math.max(1, closed.size()), MIN_POINTS, MAX_POINTS);
    while (second / grain >= maxPoints) {
      close();
      coarsen();
    }
    if (second / grain != openFrom / grain) {
      close();
    }
    if (open.isEmpty()) {
      openFrom = second;
    }
    end = second + 1;
    ended.forEachSeries(this::addOpen);
  }

  private void addOpen(SeriesKey key, DistributionBuilder times) {
    if (key.isServed() || key.outcome() == IterationOutcome.FAILED) {
      open.computeIfAbsent(key, _ -> new DistributionBuilder()).add(times);
    }
  }

  /** Returns the points of every series up to now, with seconds that may still change. */
  Map<SeriesKey, List<Point>> with(Map<Integer, MetricsAggregator> unsettled) {
    TimeSeriesAggregator all = new TimeSeriesAggregator();
    closed.forEach((key, points) -> all.closed.put(key, new ArrayList<>(points)));
    open.forEach(all::addOpen);
    all.grain = grain;
    all.openFrom = openFrom;
    all.end = end;
    unsettled.forEach(all::add);
    all.close();
    for (List<Point> points : all.closed.values()) {
      Point last = points.removeLast();
      points.add(moved(last, last.fromSecond(), Math.min(all.end, last.toSecond())));
    }
    return all.closed;
  }

  private void close() {
    int from = openFrom / grain * grain;
    open.forEach(
        (key, times) -> {
          if (times.count() > 0) {
            closed.computeIfAbsent(key, _ -> new ArrayList<>()).add(point(key, from, times));
          }
        });
    open.clear();
  }

  private Point point(SeriesKey key, int from, DistributionBuilder times) {
    return key.isServed()
        ? new Point(from, from + grain, times.count(), 0, times.build())
        : new Point(from, from + grain, 0, times.count(), Distribution.EMPTY);
  }

  private void coarsen() {
    int place = GRAINS.indexOf(grain);
    boolean isLast = place < 0 || place == GRAINS.size() - 1;
    grain = isLast ? 2 * grain : GRAINS.get(place + 1);
    closed.replaceAll(
        (_, points) -> new ArrayList<>(StatsData.sumPoints(points.stream().map(this::widened))));
  }

  private Point widened(Point point) {
    int from = point.fromSecond() / grain * grain;
    return moved(point, from, from + grain);
  }

  private static Point moved(Point point, int from, int to) {
    return new Point(from, to, point.succeeded(), point.failed(), point.timesMicros());
  }
}
