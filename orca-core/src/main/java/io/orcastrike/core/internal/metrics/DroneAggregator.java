package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.internal.DroneHealthData;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Aggregates the snapshots of one drone.
 *
 * <p>Used by one thread at a time.
 */
public final class DroneAggregator {
  private final CountAggregator sums = new CountAggregator();
  private final CountAggregator received = new CountAggregator();
  private final Map<SeriesKey, Unfinished> unfinished = new LinkedHashMap<>();
  private final RecentLosses losses = new RecentLosses();
  private final DistributionBuilder lag = new DistributionBuilder();
  private final DistributionBuilder probe = new DistributionBuilder();
  private DroneHealth worst = DroneHealthData.UNKNOWN;
  private MetricsSnapshot.DroneStats last = MetricsSnapshot.DroneStats.UNKNOWN;
  private boolean namesOverflowed;
  private int unfinishedSecond;
  private int covered;
  private boolean finished;

  /** Adds a part of a snapshot. */
  void add(MetricsSnapshot snapshot, boolean closes) {
    received.add(snapshot);
    sums.add(MetricsSnapshotBuilder.builder(snapshot).unfinished(List.of()).build());
    if (closes) {
      covered = Math.max(covered, snapshot.to());
      last = snapshot.drone();
      lag.add(last.lag());
      probe.add(last.probe());
      worst = worst.worst(last.health());
      namesOverflowed |= last.namesOverflowed();
    }
  }

  /** Keeps unfinished iterations until the other drones have reported the same second. */
  void hold(Unfinished iterations, int second) {
    unfinished.merge(iterations.key(), iterations, Unfinished::plus);
    unfinishedSecond = second;
  }

  /** Removes and returns the unfinished iterations that were reported up to a second. */
  List<Unfinished> release(int second) {
    if (unfinished.isEmpty() || second < unfinishedSecond) {
      return List.of();
    }
    List<Unfinished> released = List.copyOf(unfinished.values());
    unfinished.clear();
    return released;
  }

  RecentLosses losses() {
    return losses;
  }

  /** Returns the counts, with unfinished iterations once their outcome is decided. */
  public CountAggregator sums() {
    return sums;
  }

  /** Tells whether the data received matches the drone's own checksum. */
  public boolean agrees(MetricsChecksum recorded) {
    return received.build().equals(recorded);
  }

  /** Notes that nothing more comes. */
  void finish() {
    finished = true;
  }

  /** Tells whether the drone has sent everything or was lost. */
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

  /** Returns by how many microseconds the probe woke late. */
  public Distribution probe() {
    return probe.build();
  }

  /** Returns the worst health of any second. */
  public DroneHealth worst() {
    return worst;
  }

  /** Returns the latest statistics. */
  public MetricsSnapshot.DroneStats last() {
    return last;
  }

  /** Tells whether the drone counted step names under "other". */
  public boolean namesOverflowed() {
    return namesOverflowed;
  }
}
