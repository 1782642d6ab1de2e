package io.orcastrike.core.internal.leader;

import io.orcastrike.core.internal.metrics.DroneIntervalMerger;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.Parallel;
import io.orcastrike.core.internal.metrics.SwarmIntervalBuilder;
import io.orcastrike.core.internal.protocol.JournalEntry;
import io.orcastrike.core.internal.protocol.Message;
import io.orcastrike.core.internal.protocol.SnapshotSplitter;
import io.orcastrike.core.internal.protocol.TeamMember;
import io.orcastrike.result.Interval;
import java.util.List;

/**
 * Writes the intervals of each drone and of the whole team.
 *
 * <p>Used by one thread at a time.
 */
final class IntervalWriter {
  private final JournalWriter log;
  private final List<TeamMember> team;
  private final DroneIntervalMerger drones;
  private final SwarmIntervalBuilder swarm = new SwarmIntervalBuilder(this::record);
  private int lost;

  IntervalWriter(JournalWriter log, List<TeamMember> team) {
    this.log = log;
    this.team = team;
    this.drones = new DroneIntervalMerger(team.size(), this::record);
  }

  /** Adds the merged snapshot of a batch. */
  void add(int drone, Message.Batch batch, MetricsSnapshot merged) {
    drones.add(drone, batch.number(), merged, batch.closes());
  }

  /** Notes that a drone has sent its last second. */
  void finish(int drone) {
    drones.finish(drone);
  }

  /** Notes that a drone is lost. */
  void lost(int drone) {
    lost++;
    drones.finish(drone);
  }

  /** Adds a second of all drones together. */
  void swarm(Interval second) {
    swarm.add(second);
  }

  private void record(Interval interval) {
    log.record(new JournalEntry.SwarmMetrics(interval, team.size(), lost));
  }

  /** Writes the open intervals once no more data will arrive. */
  void close() {
    drones.close();
    swarm.close();
  }

  private void record(int drone, long number, MetricsSnapshot interval) {
    TeamMember member = team.get(drone);
    // Encode in parallel now; the calls below reuse the cached bytes.
    Parallel.forEach(interval.series(), interval.memoryBytes(), each -> each.times().encoded());
    List<MetricsSnapshot> divided = SnapshotSplitter.of(interval);
    for (int i = 0; i < divided.size(); i++) {
      boolean closes = i == divided.size() - 1;
      log.record(new JournalEntry.DroneMetrics(member, drone, number, divided.get(i), closes));
    }
  }
}
