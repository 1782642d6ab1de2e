package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.TimeSeries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds a time series for every series. Points start at one second and are merged as the run
 * grows. All resolutions nest, and from ten seconds on they align with hours, so runs of different
 * lengths can be compared.
 *
 * <p>Used by one thread at a time.
 */
final class TimeSeriesAggregator {
  /** The maximum number of points in a time series. */
  static final int MAX_POINTS = 120;

  private static final List<Integer> GRAINS = List.of(1, 5, 10, 30, 60, 300, 900, 3_600);

  private final TreeMap<SeriesKey, List<TimeSeries.Point>> closed =
      new TreeMap<>(SeriesAggregator.ORDER);
  private final Map<SeriesKey, SeriesAggregator> open = new HashMap<>();
  private int grain = 1;
  private int openFrom;
  private int end;

  /** Adds a second's data. Seconds must come in order, but may repeat. */
  void add(int second, MetricsAggregator ended) {
    while (second / grain >= MAX_POINTS) {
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
    ended.addSeriesTo(open);
  }

  /** Returns the time series of every series up to now, with seconds that may still change. */
  List<TimeSeries> with(Map<Integer, MetricsAggregator> unsettled) {
    TimeSeriesAggregator all = new TimeSeriesAggregator();
    closed.forEach((key, blocks) -> all.closed.put(key, new ArrayList<>(blocks)));
    open.forEach((key, sum) -> all.open.computeIfAbsent(key, SeriesAggregator::new).add(sum));
    all.grain = grain;
    all.openFrom = openFrom;
    all.end = end;
    unsettled.forEach(all::add);
    all.close();
    return all.closed.entrySet().stream()
        .map(overTime -> new TimeSeries(overTime.getKey(), all.ended(overTime.getValue())))
        .toList();
  }

  /** Trims the last point to the end of the run. */
  private List<TimeSeries.Point> ended(List<TimeSeries.Point> blocks) {
    TimeSeries.Point last = blocks.getLast();
    if (last.toSecond() > end) {
      blocks.set(
          blocks.size() - 1,
          new TimeSeries.Point(last.fromSecond(), end, last.response(), last.service()));
    }
    return blocks;
  }

  private void close() {
    int from = openFrom / grain * grain;
    open.forEach(
        (key, sum) -> {
          TimeSeries.Point block = sum.block(from, from + grain);
          if (block.count() > 0) {
            closed.computeIfAbsent(key, unused -> new ArrayList<>()).add(block);
          }
        });
    open.clear();
  }

  private void coarsen() {
    int place = GRAINS.indexOf(grain);
    boolean isLast = place < 0 || place == GRAINS.size() - 1;
    grain = isLast ? 2 * grain : GRAINS.get(place + 1);
    closed.replaceAll(this::joined);
  }

  private List<TimeSeries.Point> joined(SeriesKey key, List<TimeSeries.Point> blocks) {
    TreeMap<Integer, SeriesAggregator> sums = new TreeMap<>();
    for (TimeSeries.Point block : blocks) {
      int from = block.fromSecond() / grain * grain;
      sums.computeIfAbsent(from, unused -> new SeriesAggregator(key)).add(block);
    }
    List<TimeSeries.Point> joined = new ArrayList<>();
    sums.forEach((from, sum) -> joined.add(sum.block(from, from + grain)));
    return joined;
  }
}
