package io.orcastrike.result;

import java.util.List;

/**
 * A series over time. All time series of a run have the same resolution: one second, or coarser in
 * long runs to stay within 120 points. Each finished iteration or step is counted in exactly one
 * point.
 *
 * <p>Immutable.
 *
 * @param key which series
 * @param points in order; those in which nothing ended are left out
 */
public record TimeSeries(SeriesKey key, List<Point> points) {

  /** Copies the points. */
  public TimeSeries {
    points = List.copyOf(points);
  }

  /**
   * One point of a time series. Its distributions are packed to save memory, and decoded on each
   * use.
   *
   * @param fromSecond of the run
   * @param toSecond of the run, exclusive
   * @param response microseconds from due to end, pauses taken out; empty for steps
   * @param service microseconds from actual start to end, pauses taken out
   */
  public record Point(int fromSecond, int toSecond, Distribution response, Distribution service) {

    /** Packs the distributions. */
    public Point {
      response = response.packed();
      service = service.packed();
    }

    /** Returns how many ended. */
    public long count() {
      return service.count();
    }
  }

  /** Returns a point's response times if the series has them, or else its service times. */
  public Distribution judged(Point point) {
    return key.hasResponseTimes() ? point.response() : point.service();
  }
}
