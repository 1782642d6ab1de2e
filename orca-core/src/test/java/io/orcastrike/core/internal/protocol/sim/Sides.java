package io.orcastrike.core.internal.protocol.sim;

import io.orcastrike.core.internal.metrics.MetricsChecksum;
import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.core.internal.metrics.MetricsSnapshotBuilder;
import io.orcastrike.result.IterationTotals;
import java.util.List;

/** A load's counts before and after the end of the warm-up. */
final class Sides {
  private Sides() {}

  /** Returns both sides as if all belonged to the first, as must not be. */
  static MetricsSnapshot joined(MetricsSnapshot snapshot) {
    IterationTotals both = snapshot.totals();
    return MetricsSnapshotBuilder.builder()
        .from(snapshot.from())
        .to(snapshot.to())
        .workloads(
            List.of(
                new MetricsSnapshot.WorkloadCounts(
                    "load", true, both.planned(), both.started(), both.dropped())))
        .writes(snapshot.writes())
        .drone(snapshot.drone())
        .build();
  }

  /** Returns how many numbers were started on one side. */
  static long started(MetricsChecksum sums, boolean warmUp) {
    return sums.loads().stream()
        .filter(load -> load.warmUp() == warmUp)
        .mapToLong(MetricsSnapshot.WorkloadCounts::started)
        .sum();
  }
}
