package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.internal.DroneHealthData;
import java.util.List;
import java.util.Map;

/** The interval of one drone that is being filled. */
final class OpenInterval {
  private MetricsAggregator counts = new MetricsAggregator();
  private DistributionBuilder lag = new DistributionBuilder();
  private DistributionBuilder wakeUpLag = new DistributionBuilder();
  private DroneHealth worst = DroneHealthData.UNKNOWN;
  private MetricsSnapshot.DroneStats last = MetricsSnapshot.DroneStats.UNKNOWN;
  private int from = -1;
  private int to;
  private long number;
  private boolean finished;

  void add(long batch, MetricsSnapshot snapshot, boolean closes) {
    from = isEmpty() ? snapshot.from() : Math.min(from, snapshot.from());
    to = Math.max(to, snapshot.to());
    number = batch;
    counts.add(snapshot);
    if (closes) {
      last = snapshot.drone();
      lag.add(last.lag());
      wakeUpLag.add(last.wakeUpLag());
      worst = worst.worst(last.health());
    }
  }

  boolean isEmpty() {
    return from < 0;
  }

  /** Tells whether the next second belongs to another interval. */
  boolean isFull() {
    return to / DroneIntervalMerger.SECONDS > from / DroneIntervalMerger.SECONDS;
  }

  void finish() {
    finished = true;
  }

  boolean isFinished() {
    return finished;
  }

  /** Returns the last batch in it. */
  long number() {
    return number;
  }

  /**
   * Returns what sinks receive of it, and begins the next. Others can read the file of intervals,
   * so it has no text from the target.
   */
  MetricsSnapshot take() {
    MetricsSnapshot.DroneStats generator =
        DroneStatsBuilder.builder(last)
            .lag(lag.build())
            .wakeUpLag(wakeUpLag.build())
            .health(worst)
            .departures(Map.of())
            .looped(List.of())
            .mergedNames(List.of())
            .build();
    MetricsSnapshot taken = counts.snapshot(from, to, generator);
    counts = new MetricsAggregator();
    lag = new DistributionBuilder();
    wakeUpLag = new DistributionBuilder();
    worst = DroneHealthData.UNKNOWN;
    from = -1;
    return taken;
  }
}
