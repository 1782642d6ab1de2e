package io.orcastrike.report.internal.chart;

import java.util.ArrayList;
import java.util.List;

/**
 * A heat map of the times of requests over the run.
 *
 * @param columns time spans of the run, each with its buckets
 * @param lowest the lower edge of the lowest bucket, above 0
 * @param highest the upper edge of the highest bucket
 * @param max the count of the fullest bucket; 0 if there are no values
 */
public record HeatMap(List<Column> columns, long lowest, long highest, long max) {
  private static final int MAX_COLUMNS = 120;

  /** A time span of the run. */
  public record Column(int fromSecond, int toSecond, Buckets buckets) {}

  public static HeatMap of(List<ChartPoint> moments) {
    int each = Math.max(1, (moments.size() + MAX_COLUMNS - 1) / MAX_COLUMNS);
    List<Column> columns = new ArrayList<>();
    int lowest = Integer.MAX_VALUE;
    int highest = 0;
    long max = 0;
    for (int from = 0; from < moments.size(); from += each) {
      List<ChartPoint> joined = moments.subList(from, Math.min(from + each, moments.size()));
      Buckets buckets = joined.stream().map(ChartPoint::heat).reduce(Buckets.NONE, Buckets::plus);
      int end = joined.get(joined.size() - 1).toSecond();
      columns.add(new Column(joined.get(0).fromSecond(), end, buckets));
      for (int i = 0; i < buckets.size(); i++) {
        lowest = Math.min(lowest, buckets.index(i));
        highest = Math.max(highest, buckets.index(i));
        max = Math.max(max, buckets.count(i));
      }
    }
    return new HeatMap(
        columns,
        Math.max(1, BucketScale.COARSE.lower(Math.min(lowest, highest))),
        BucketScale.COARSE.upper(highest),
        max);
  }

  public boolean isEmpty() {
    return max == 0;
  }

  /** Returns the darkness of a bucket. It is logarithmic, so that a single request is visible. */
  double darkness(long count) {
    return 0.15 + 0.85 * Math.log((double) count) / Math.log((double) Math.max(2, max));
  }
}
