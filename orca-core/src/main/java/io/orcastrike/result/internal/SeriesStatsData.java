package io.orcastrike.result.internal;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;

/** The implementation of {@link SeriesStats}. */
public record SeriesStatsData(
    SeriesKey key, Distribution response, Distribution service, long pausedMicros, long duringLoad)
    implements SeriesStats {

  /** Creates a series that ended during the measured load, unless it belongs to the warm-up. */
  public SeriesStatsData(
      SeriesKey key, Distribution response, Distribution service, long pausedMicros) {
    this(key, response, service, pausedMicros, key.warmUp() ? 0 : service.count());
  }

  @Override
  public SeriesStats withKey(SeriesKey other) {
    return new SeriesStatsData(other, response, service, pausedMicros, duringLoad);
  }

  @Override
  public SeriesStats plus(SeriesStats other) {
    return new SeriesStatsData(
        key,
        response.plus(other.response()),
        service.plus(other.service()),
        pausedMicros + other.pausedMicros(),
        duringLoad + other.duringLoad());
  }
}
