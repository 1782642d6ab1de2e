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
   * Returns how many ended between the end of the warm-up and the end of the load, whenever they
   * began. The throughput of steps and requests is based on it.
   */
  long duringLoad();

  /**
   * Returns the successful steps with the highest 99th percentile, slowest first. Returns scenarios
   * if there are no steps. Phases and warm-up are excluded.
   *
   * @param max how many at most
   */
  static List<SeriesStats> slowest(List<SeriesStats> all, int max) {
    List<SeriesStats> succeeded =
        all.stream()
            .filter(
                series ->
                    series.key().outcome() == IterationOutcome.SUCCEEDED && !series.key().warmUp())
            .filter(series -> series.count() > 0)
            .toList();
    boolean steps = succeeded.stream().anyMatch(series -> series.key().isStep());
    return succeeded.stream()
        .filter(series -> steps ? series.key().isStep() : series.key().isIteration())
        .sorted(Comparator.comparingLong((SeriesStats series) -> -series.judged().percentile(99)))
        .limit(max)
        .toList();
  }

  /** Returns how many ended. */
  default long count() {
    return service().count();
  }

  /**
   * Returns the times that latency thresholds use: response times if it has them, else service
   * times.
   */
  default Distribution judged() {
    return key().hasResponseTimes() ? response() : service();
  }
}
