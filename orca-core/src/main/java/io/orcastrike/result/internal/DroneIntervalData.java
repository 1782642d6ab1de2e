package io.orcastrike.result.internal;

import io.orcastrike.result.DroneInterval;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.Totals;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/** The implementation of {@link DroneInterval}. */
@RecordBuilder
public record DroneIntervalData(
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
    implements DroneInterval {
  /** Copies the series. */
  public DroneIntervalData {
    series = List.copyOf(series);
  }
}
