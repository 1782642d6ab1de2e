package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.internal.DroneHealthData;
import java.util.HashMap;
import java.util.Map;

/**
 * Aggregates the snapshots of one drone.
 *
 * <p>Used by one thread at a time.
 */
public final class DroneAggregator {
  private final CountAggregator sums = new CountAggregator();
  private final RecentLosses losses = new RecentLosses();
  private final DistributionBuilder requestTimes = new DistributionBuilder();
  private final Map<SeriesKey, Long> fastest = new HashMap<>();
  private final DistributionBuilder lag = new DistributionBuilder();
  private final DistributionBuilder wakeUpLag = new DistributionBuilder();
  private DroneHealth worst = DroneHealthData.UNKNOWN;
  private MetricsSnapshot.DroneStats last = MetricsSnapshot.DroneStats.UNKNOWN;
  private int covered;
  private boolean finished;

  /** Adds a part of a snapshot. */
  void add(MetricsSnapshot snapshot, boolean closes) {
    sums.add(snapshot);
    for (SeriesStats part : snapshot.series()) {
      if (isMeasuredRequest(part.key()) && part.key().isServed()) {
        requestTimes.add(part.times());
        if (fastest.size() < MetricLimits.MAX_NAMES || fastest.containsKey(part.key())) {
          part.times().min().ifPresent(micros -> fastest.merge(part.key(), micros, Math::min));
        }
      }
    }
    if (closes) {
      covered = Math.max(covered, snapshot.to());
      last = snapshot.drone();
      lag.add(last.lag());
      wakeUpLag.add(last.wakeUpLag());
      worst = worst.worst(last.health());
    }
  }

  /** Returns the pauses that the drone's next snapshot adds, by workload. */
  Map<String, PauseSums> newPauses(MetricsSnapshot.DroneStats next) {
    Map<String, PauseSums> added = new HashMap<>(next.pauses());
    added.replaceAll(
        (workload, sums) -> sums.since(last.pauses().getOrDefault(workload, PauseSums.NONE)));
    return added;
  }

  RecentLosses losses() {
    return losses;
  }

  /** Returns the counts. */
  public CountAggregator sums() {
    return sums;
  }

  /** Returns how many requests were measured. */
  public long requests() {
    return sums.count(DroneAggregator::isMeasuredRequest);
  }

  /** Returns how many of the measured requests failed. */
  public long failedRequests() {
    return sums.count(key -> isMeasuredRequest(key) && key.outcome() == IterationOutcome.FAILED);
  }

  /** Returns the times of the measured requests that succeeded, in microseconds. */
  public Distribution requestTimes() {
    return requestTimes.build();
  }

  /** Returns how many iterations or steps a series holds. */
  public long count(SeriesKey series) {
    return sums.count(series::equals);
  }

  /** Returns the shortest time in a series of measured successes, in microseconds; 0 if unknown. */
  public long fastestMicros(SeriesKey series) {
    return fastest.getOrDefault(series, 0L);
  }

  private static boolean isMeasuredRequest(SeriesKey key) {
    return key.isRequest() && !key.warmUp();
  }

  /** Tells whether the data received matches the drone's own checksum. */
  public boolean agrees(MetricsChecksum recorded) {
    return sums.build().equals(recorded);
  }

  /** Notes that no more seconds come. */
  void finish() {
    finished = true;
  }

  /** Tells whether the drone has sent all its seconds or was lost. */
  public boolean isFinished() {
    return finished;
  }

  /** Returns the second up to which all has arrived. */
  public int covered() {
    return covered;
  }

  /** Returns by how many microseconds iterations started late. */
  public Distribution lag() {
    return lag.build();
  }

  /** Returns by how many microseconds a thread woke late. */
  public Distribution wakeUpLag() {
    return wakeUpLag.build();
  }

  /** Returns the worst health of any second. */
  public DroneHealth worst() {
    return worst;
  }

  /** Returns the latest statistics. */
  public MetricsSnapshot.DroneStats last() {
    return last;
  }
}
