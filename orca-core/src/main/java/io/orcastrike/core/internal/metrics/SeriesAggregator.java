package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import io.orcastrike.result.TimeSeries;
import io.orcastrike.result.internal.SeriesStatsData;
import java.util.Comparator;

/** The sum of one series over drones and time. */
public final class SeriesAggregator {
  /** The order in which series are shown and sent. */
  static final Comparator<SeriesKey> ORDER =
      Comparator.comparing(SeriesKey::workload)
          .thenComparing(SeriesKey::scenario)
          .thenComparing(SeriesKey::step)
          .thenComparing(SeriesKey::parent)
          .thenComparing(SeriesKey::kind)
          .thenComparing(SeriesKey::outcome)
          .thenComparing(SeriesKey::warmUp);

  private final SeriesKey key;
  private final DistributionBuilder response = new DistributionBuilder();
  private final DistributionBuilder service = new DistributionBuilder();
  private long pausedMicros;
  private long duringLoad;

  public SeriesAggregator(SeriesKey key) {
    this.key = key;
  }

  public void add(SeriesStats part) {
    response.add(part.response());
    service.add(part.service());
    pausedMicros += part.pausedMicros();
    duringLoad += part.duringLoad();
  }

  void add(SeriesAggregator other) {
    response.add(other.response);
    service.add(other.service);
    pausedMicros += other.pausedMicros;
    duringLoad += other.duringLoad;
  }

  void add(TimeSeries.Point block) {
    response.add(block.response());
    service.add(block.service());
  }

  /** Returns the times for latency thresholds, as {@link SeriesStats#judged} does. */
  DistributionBuilder judged() {
    return key.hasResponseTimes() ? response : service;
  }

  DistributionBuilder service() {
    return service;
  }

  TimeSeries.Point block(int from, int to) {
    return new TimeSeries.Point(from, to, response.build(), service.build());
  }

  public SeriesStats build() {
    return new SeriesStatsData(key, response.build(), service.build(), pausedMicros, duringLoad);
  }
}
