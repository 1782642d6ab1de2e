package io.orcastrike.result;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * One drone's measurements for an interval. Each iteration and step is counted in exactly one
 * interval of one drone, so the intervals add up to the run's totals.
 *
 * <p>Immutable.
 *
 * @param drone its index in the team, from 0
 * @param name the display name
 * @param process the id of the drone process, new for each start
 * @param number identifies the interval within the process; all its parts share it. It is negative
 *     for the iterations that were cut off at the end of a grace period.
 * @param fromSecond of the run
 * @param toSecond of the run, exclusive
 * @param series the iterations and steps that ended
 * @param totals iterations that were due, begun, dropped and ended
 * @param closes whether it is the last part of an interval with very many series
 * @param stats the drone's own statistics; only set in the last part
 */
@RecordBuilder
public record DroneInterval(
    int drone,
    String name,
    String process,
    long number,
    int fromSecond,
    int toSecond,
    List<SeriesStats> series,
    Totals totals,
    boolean closes,
    Stats stats)
    implements RecordedInterval {

  /** Copies the series. */
  public DroneInterval {
    series = List.copyOf(series);
  }

  /**
   * A drone's own statistics.
   *
   * @param lag microseconds that iterations started late, excluding warm-up
   * @param probe microseconds that a virtual thread woken every 10 ms woke late
   * @param health the worst per-second values
   * @param inFlight iterations running at the end
   */
  public record Stats(Distribution lag, Distribution probe, DroneHealth health, long inFlight) {}
}
