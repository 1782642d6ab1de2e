package io.orcastrike.core.metrics;

import io.orcastrike.report.Distribution;
import io.orcastrike.report.DistributionBuilder;
import io.orcastrike.report.DroneHealth;
import io.orcastrike.report.Outcome;
import io.orcastrike.report.SeriesKey;
import io.orcastrike.report.SeriesStats;

/**
 * Aggregates the snapshots of one drone.
 *
 * <p>Used by one thread at a time.
 */
final class DroneAggregator {
  private final CountAggregator sums = new CountAggregator();
  private final DistributionBuilder judged = new DistributionBuilder();
  private final DistributionBuilder lag = new DistributionBuilder();
  private final DistributionBuilder probe = new DistributionBuilder();
  private DroneHealth worst = DroneHealth.UNKNOWN;
  private MetricsSnapshot.DroneStats last = MetricsSnapshot.DroneStats.UNKNOWN;
  private boolean namesOverflowed;
  private int covered;
  private boolean finished;

  void add(MetricsSnapshot snapshot, boolean closes) {
    sums.add(snapshot);
    for (SeriesStats part : snapshot.series()) {
      if (isJudged(part.key())) {
        judged.add(part.response());
      }
    }
    if (closes) {
      covered = Math.max(covered, snapshot.to());
      last = snapshot.drone();
      lag.add(last.lag());
      probe.add(last.probe());
      worst = worst.worst(last.health());
      namesOverflowed |= last.namesOverflowed();
    }
  }

  private static boolean isJudged(SeriesKey key) {
    return key.isIteration() && !key.warmUp() && key.outcome() != Outcome.INTERRUPTED;
  }

  CountAggregator sums() {
    return sums;
  }

  /** Returns the response times of its iterations that ended, excluding warm-up. */
  Distribution judged() {
    return judged.build();
  }

  /** Notes that nothing more comes. */
  void finish() {
    finished = true;
  }

  boolean isFinished() {
    return finished;
  }

  /** Returns the second up to which all has arrived. */
  int covered() {
    return covered;
  }

  Distribution lag() {
    return lag.build();
  }

  Distribution probe() {
    return probe.build();
  }

  DroneHealth worst() {
    return worst;
  }

  MetricsSnapshot.DroneStats last() {
    return last;
  }

  boolean namesOverflowed() {
    return namesOverflowed;
  }
}
