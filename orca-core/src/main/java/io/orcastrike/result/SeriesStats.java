package io.orcastrike.result;

import java.util.Comparator;
import java.util.List;

/**
 * The counts and distributions of a series.
 *
 * <p>Immutable.
 */
public interface SeriesStats {
  /** Returns which series this is. */
  SeriesKey key();

  /** Returns the microseconds from due to end, pauses taken out; empty for steps. */
  Distribution response();

  /** Returns the microseconds from actual start to end, pauses taken out. */
  Distribution service();

  /** Returns the time spent in pauses, summed over all. */
  long pausedMicros();

  /**
   * Returns the successful steps with the highest 99th percentile, slowest first. Returns scenarios
   * if there are no steps. Sub-steps and warm-up are excluded.
   *
   * @param max how many at most
   */
  static List<SeriesStats> slowest(List<SeriesStats> all, int max) {
    List<SeriesStats> succeeded =
        all.stream()
            .filter(
                series ->
                    series.key().outcome() == IterationOutcome.SUCCEEDED && !series.key().warmUp())
            .filter(series -> series.count() > 0 && !series.key().isPart())
            .toList();
    boolean steps = succeeded.stream().anyMatch(series -> !series.key().isIteration());
    return succeeded.stream()
        .filter(series -> series.key().isIteration() != steps)
        .sorted(Comparator.comparingLong((SeriesStats series) -> -series.judged().percentile(99)))
        .limit(max)
        .toList();
  }

  /** Returns how many ended. */
  default long count() {
    return service().count();
  }

  /** Returns the times that latency thresholds use: response for iterations, service for steps. */
  default Distribution judged() {
    return key().isIteration() ? response() : service();
  }
}
