package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Distribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Map;

/**
 * The times and counts of a series.
 *
 * <p>Immutable.
 *
 * @param times in microseconds, one for each that ended
 * @param pausedMicros the pauses of iterations, summed over all
 * @param duringLoad how many ended between the end of the warm-up and the end of the load
 * @param afterLoad how many ended later
 * @param timeouts how many of a series of failures timed out
 * @param statuses how many responses had each
 * @param waits how many were waits for a message
 * @param triggerMicros the part of their time that the steps of their triggers have too, summed
 *     over all
 * @param sharedLogins how many helped to obtain a token that all users share
 */
@RecordBuilder
public record SeriesStats(
    SeriesKey key,
    Distribution times,
    long pausedMicros,
    long duringLoad,
    long afterLoad,
    long timeouts,
    Map<String, Long> statuses,
    long sentBytes,
    long receivedBytes,
    long waits,
    long triggerMicros,
    long sharedLogins) {
  /** The limit on the distinct statuses of a run. */
  public static final int MAX_STATUSES = 100;

  /** Copies the statuses. */
  public SeriesStats {
    statuses = Map.copyOf(statuses);
  }

  /** Creates a series that ended during the measured load, unless it belongs to the warm-up. */
  public SeriesStats(SeriesKey key, Distribution times) {
    this(key, times, 0, key.warmUp() ? 0 : times.count(), 0, 0, Map.of(), 0, 0, 0, 0, 0);
  }

  /** Returns how many ended. */
  public long count() {
    return times.count();
  }
}
