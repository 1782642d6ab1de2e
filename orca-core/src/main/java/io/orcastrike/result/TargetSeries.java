package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.List;

/**
 * A metric of the system under test over time, warm-up included. Points last one second, or longer
 * in long runs.
 *
 * <p>Immutable.
 *
 * @param points in order; those without a measurement are left out
 */
@Experimental
public record TargetSeries(TargetMetric metric, List<Point> points) {

  /** Copies the points. */
  public TargetSeries {
    points = List.copyOf(points);
  }

  /**
   * One point of a series.
   *
   * @param fromSecond of the run
   * @param toSecond of the run, exclusive
   * @param mean of its seconds
   * @param max its highest measurement; for a metric that adds up events, its highest second
   */
  @Experimental
  public record Point(int fromSecond, int toSecond, double mean, double max) {}
}
