package io.orcastrike.core.internal.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.orcastrike.core.internal.metrics.MetricsSnapshot;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;

/** A drone's counts, including the warm-up. */
public record Counts(
    long planned,
    long started,
    long succeeded,
    long failed,
    long interrupted,
    IterationTotals.Dropped dropped,
    long notReached) {

  public static Counts of(MetricsSnapshot snapshot, long notReached) {
    long planned = 0;
    long started = 0;
    IterationTotals.Dropped dropped = IterationTotals.Dropped.ZERO;
    for (MetricsSnapshot.WorkloadCounts load : snapshot.workloads()) {
      planned += load.planned();
      started += load.started();
      dropped = dropped.plus(load.dropped());
    }
    return new Counts(
        planned + notReached,
        started,
        ended(snapshot, IterationOutcome.SUCCEEDED),
        ended(snapshot, IterationOutcome.FAILED),
        ended(snapshot, IterationOutcome.INTERRUPTED),
        dropped,
        notReached);
  }

  private static long ended(MetricsSnapshot snapshot, IterationOutcome outcome) {
    return snapshot.series().stream()
        .filter(series -> series.key().isIteration() && series.key().outcome() == outcome)
        .mapToLong(series -> series.count())
        .sum();
  }

  Counts plus(Counts other) {
    return new Counts(
        planned + other.planned,
        started + other.started,
        succeeded + other.succeeded,
        failed + other.failed,
        interrupted + other.interrupted,
        dropped.plus(other.dropped),
        notReached + other.notReached);
  }

  public Counts checkBalance() {
    assertThat(started).as("%s", this).isEqualTo(succeeded + failed + interrupted);
    assertThat(planned).as("%s", this).isEqualTo(started + dropped.total() + notReached);
    return this;
  }
}
