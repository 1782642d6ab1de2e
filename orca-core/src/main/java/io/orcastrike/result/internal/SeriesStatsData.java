package io.orcastrike.result.internal;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;

/** The implementation of {@link SeriesStats}. */
public record SeriesStatsData(
    SeriesKey key, Distribution response, Distribution service, long pausedMicros)
    implements SeriesStats {}
