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
public record ProbeBatch(List<Definition> definitions, List<Sample> samples) {

  /**
   * Gives a series its number.
   *
   * @param isSum whether values are summed, with 0 where there are none, or else averaged
   */
  public record Definition(int series, TargetMetric metric, boolean isSum) {}

  /**
   * A part of one second of a series.
   *
   * @param sum the values, each multiplied by its seconds
   * @param seconds the total length of their periods
   */
  public record Sample(int series, int second, double sum, double seconds) {
    Sample plus(Sample other) {
      return new Sample(series, second, sum + other.sum, seconds + other.seconds);
    }
  }

  /** Copies the lists. */
  public ProbeBatch {
    definitions = List.copyOf(definitions);
    samples = List.copyOf(samples);
  }
}
