package io.orcastrike.report.internal.chart;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.Interval;

/**
 * The precomputed values of an interval for the scripted charts.
 *
 * @param interval its counts
 * @param percentiles of its requests in microseconds; negative if none succeeded
 * @param heat its requests' times for the heatmap
 */
public record ChartPoint(Interval interval, Percentiles percentiles, Buckets heat) {
  /** Percentiles of the times of requests. */
  public record Percentiles(long p50, long p95, long p99, long max) {
    static Percentiles of(Distribution times) {
      return new Percentiles(at(times, 50), at(times, 95), at(times, 99), at(times, 100));
    }
  }

  public static ChartPoint of(Interval interval) {
    return new ChartPoint(
        interval,
        Percentiles.of(interval.requestTimesMicros()),
        Buckets.of(interval.requestTimesMicros(), BucketScale.COARSE));
  }

  private static long at(Distribution times, double percent) {
    return times.percentile(percent).orElse(-1);
  }

  public int fromSecond() {
    return interval.fromSecond();
  }

  public int toSecond() {
    return interval.toSecond();
  }
}
