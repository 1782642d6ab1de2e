package io.orcastrike.result;

import io.orcastrike.api.Experimental;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The counts and distributions of a series.
 *
 * <p>Immutable.
 */
public interface SeriesStats {
  /** Returns which series this is. */
  SeriesKey key();

  /** Returns the microseconds from due to end, pauses taken out; steps have only service times. */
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

  /** Returns the same measurements under another key. */
  @Experimental
  SeriesStats withKey(SeriesKey other);

  /** Returns the sum of this series and another, under this one's key. */
  SeriesStats plus(SeriesStats other);

  /**
   * Returns the successful requests with the highest 99th percentile, {@linkplain #byName by name}
   * and slowest first. Returns scenarios if there are no requests. The warm-up is excluded.
   *
   * @param max how many at most
   */
  static List<SeriesStats> slowest(List<SeriesStats> all, int max) {
    List<SeriesStats> succeeded =
        all.stream()
            .filter(
                series ->
                    series.key().outcome() == IterationOutcome.SUCCEEDED && !series.key().warmUp())
            .filter(series -> !series.judged().isEmpty())
            .toList();
    List<SeriesStats> requests =
        byName(
            succeeded.stream()
                .filter(series -> series.key().kind() == SeriesKey.Kind.REQUEST)
                .toList());
    return (requests.isEmpty()
            ? succeeded.stream().filter(series -> series.key().isIteration())
            : requests.stream())
        .sorted(
            Comparator.comparingLong(
                (SeriesStats series) -> -series.judged().percentile(99).orElseThrow()))
        .limit(max)
        .toList();
  }

  /**
   * Merges the series of steps that differ only in their group or kind. A merged step has the key
   * of a request outside of any group. Other series are returned as they are.
   */
  static List<SeriesStats> byName(List<SeriesStats> all) {
    Map<SeriesKey, SeriesStats> merged = new LinkedHashMap<>();
    for (SeriesStats series : all) {
      SeriesKey name = series.key().byName();
      merged.merge(name, series.withKey(name), SeriesStats::plus);
    }
    return List.copyOf(merged.values());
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
