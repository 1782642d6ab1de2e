package io.orcastrike.core.internal.metrics;

import io.orcastrike.api.internal.LeakNames;
import io.orcastrike.core.internal.metrics.MetricsSnapshot.WorkloadCounts;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.IterationTotals.Dropped;
import io.orcastrike.result.internal.period.ExcusedPeriods;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Splits the drones' snapshots into what the usual thresholds judge, and what each excused period
 * has. A snapshot that overlaps a period belongs to it as a whole.
 *
 * <p>Iterations and successful requests become a part of the warm-up, so that the counts still
 * balance and a request is still known to have worked. Leaks stay, and so do the arrivals that a
 * drone dropped by its own fault.
 *
 * <p>Used by one thread at a time.
 */
public final class JudgedSnapshots {
  private final Supplier<ExcusedPeriods> periods;

  /** Drones report their pauses as running totals, which stand still here while excused. */
  private final Map<Users, PauseSums> judgedPauses = new HashMap<>();

  private final Map<Users, PauseSums> excusedPauses = new HashMap<>();

  private record Users(int drone, String workload) {}

  public JudgedSnapshots(Supplier<ExcusedPeriods> periods) {
    this.periods = periods;
  }

  /** Returns what thresholds see of a drone's next snapshot. */
  public MetricsSnapshot of(int drone, MetricsSnapshot all) {
    ExcusedPeriods excused = periods.get();
    boolean isExcused = excused.overlap(all.from(), all.to());
    Map<String, PauseSums> pauses = new HashMap<>(all.drone().pauses());
    pauses.replaceAll((workload, sums) -> judged(new Users(drone, workload), sums, isExcused));
    MetricsSnapshotBuilder judged =
        MetricsSnapshotBuilder.builder(all)
            .drone(DroneStatsBuilder.builder(all.drone()).pauses(pauses).build());
    if (periodOfConnections(excused, all) >= 0) {
      judged.connections(List.of());
    }
    if (!isExcused) {
      return judged.build();
    }
    return judged
        .workloads(all.workloads().stream().flatMap(JudgedSnapshots::excuse).toList())
        .series(all.series().stream().flatMap(JudgedSnapshots::excuse).toList())
        .checks(all.checks().stream().filter(JudgedSnapshots::isOfLeaks).toList())
        .distributions(
            all.distributions().stream()
                .filter(each -> each.name().equals(LeakNames.OWN_MARKS))
                .toList())
        .redirects(List.of())
        .counters(List.of())
        .errors(List.of())
        .build();
  }

  /**
   * Returns what an excused period has of a snapshot. That always includes how late the drone was,
   * since a delay has effects on later seconds.
   *
   * @param index of the period
   */
  public static MetricsSnapshot excused(ExcusedPeriods periods, int index, MetricsSnapshot all) {
    MetricsSnapshotBuilder part =
        periods.indexOf(all.from(), all.to()) == index
            ? MetricsSnapshotBuilder.builder(all)
                .checks(all.checks().stream().filter(it -> !isOfLeaks(it)).toList())
            : MetricsSnapshotBuilder.builder().from(all.from()).to(all.to()).drone(all.drone());
    return part.connections(
            periodOfConnections(periods, all) == index ? all.connections() : List.of())
        .build();
  }

  /** Connections count when the snapshot is cut, which is just after its last second. */
  private static int periodOfConnections(ExcusedPeriods periods, MetricsSnapshot all) {
    return periods.indexOf(all.from(), all.to() + 1L);
  }

  private static boolean isOfLeaks(CheckResult check) {
    return check.name().equals(LeakNames.CHECK);
  }

  private PauseSums judged(Users users, PauseSums total, boolean isExcused) {
    if (isExcused) {
      excusedPauses.put(users, total.since(judgedPauses.getOrDefault(users, PauseSums.NONE)));
    }
    PauseSums judged = total.since(excusedPauses.getOrDefault(users, PauseSums.NONE));
    judgedPauses.put(users, judged);
    return judged;
  }

  private static Stream<WorkloadCounts> excuse(WorkloadCounts all) {
    Dropped own = new Dropped(0, all.dropped().generator(), all.dropped().late());
    return Stream.of(
        new WorkloadCounts(all.workload(), all.warmUp(), own.total(), 0, own),
        new WorkloadCounts(
            all.workload(), true, all.planned() - own.total(), all.started(), Dropped.ZERO));
  }

  private static Stream<SeriesStats> excuse(SeriesStats all) {
    SeriesKey key = all.key();
    return key.isIteration() || (key.isRequest() && key.isServed())
        ? Stream.of(SeriesStatsBuilder.builder(all).key(key.inWarmUp()).duringLoad(0).build())
        : Stream.empty();
  }
}
