package io.orcastrike.core.internal.probe;

import io.orcastrike.result.TargetMetric;
import java.util.List;

/**
 * What the probes have recorded since the last batch.
 *
 * <p>Immutable.
 *
 * @param definitions the series that are new, or whose description has changed
 */
public record ProbeBatch(
    List<Definition> definitions, List<Sample> samples, List<Increase> increases) {

  /**
   * Gives a series its number.
   *
   * @param isSum whether values are summed, with 0 where there are none, or else averaged
   */
  public record Definition(int series, TargetMetric metric, boolean isSum) {}

  /**
   * A part of one second of a series, or the same part of each of several seconds.
   *
   * @param toSecond exclusive
   * @param sum the values in one second, each multiplied by its seconds
   * @param seconds the total length of their periods
   * @param peak the highest of the values
   */
  public record Sample(
      int series, int fromSecond, int toSecond, double sum, double seconds, double peak) {
    Sample plus(Sample other) {
      double highest = Math.max(peak, other.peak);
      return new Sample(
          series, fromSecond, toSecond, sum + other.sum, seconds + other.seconds, highest);
    }
  }

  /**
   * By how much a counter grew between two readings.
   *
   * @param from in seconds of the run; negative before the load
   */
  public record Increase(String source, String name, double from, double to, double amount) {}

  /** Copies the lists. */
  public ProbeBatch {
    definitions = List.copyOf(definitions);
    samples = List.copyOf(samples);
    increases = List.copyOf(increases);
  }
}
