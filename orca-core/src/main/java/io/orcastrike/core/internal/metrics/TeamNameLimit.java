package io.orcastrike.core.internal.metrics;

import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.Stats;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Limits the distinct names across a team; the rest go under "other". No drone can use up the limit
 * alone.
 *
 * <p>Used by one thread at a time.
 */
final class TeamNameLimit {
  private static final int MAX_STEPS = 200;

  /** Named distributions may use 1/SHARE of the memory in each aggregator. */
  private static final int SHARE = 16;

  private final Set<String> reserved;
  private final StepNameLimit steps;
  private final NameLimit checks;
  private final NameLimit counters;
  private final NameLimit values;
  private final NameLimit statuses;
  private final ConnectionLimit connections;
  private final FairQuota<ErrorKey> errors;
  private final FairQuota<Object> distributions;

  /**
   * Creates the limits for a run.
   *
   * @param reserved names that are always kept
   * @param memory that the leader has, in bytes
   */
  TeamNameLimit(Set<String> reserved, int team, long memory) {
    this.reserved = reserved;
    steps = new StepNameLimit(MAX_STEPS, team, reserved);
    checks = new NameLimit(MetricLimits.MAX_NAMES, team, reserved);
    counters = new NameLimit(MetricLimits.MAX_NAMES, team, reserved);
    values = new NameLimit(MetricLimits.MAX_NAMES, team, reserved);
    statuses = new NameLimit(SeriesStats.MAX_STATUSES, team, Set.of());
    connections = new ConnectionLimit(team);
    errors = new FairQuota<>(MetricLimits.MAX_ERROR_GROUPS, team);
    distributions = new FairQuota<>(memory / SHARE, team);
  }

  /** Returns what a drone sent, with names within the limits. */
  MetricsSnapshot limited(int drone, MetricsSnapshot snapshot) {
    return MetricsSnapshotBuilder.builder()
        .from(snapshot.from())
        .to(snapshot.to())
        .workloads(snapshot.workloads())
        .series(snapshot.series().stream().map(part -> limited(drone, part)).toList())
        .longest(snapshot.longest())
        .unfinished(snapshot.unfinished())
        .checks(
            snapshot.checks().stream()
                .map(
                    check ->
                        new CheckResult(
                            check.scenario(),
                            checks.admit(drone, check.name()),
                            check.passed(),
                            check.failed()))
                .toList())
        .counters(
            snapshot.counters().stream()
                .map(
                    part ->
                        new MetricsSnapshot.Counter(
                            counters.admit(drone, part.name()), part.amount()))
                .toList())
        .distributions(snapshot.distributions().stream().map(part -> limited(drone, part)).toList())
        .connections(snapshot.connections().stream().map(part -> limited(drone, part)).toList())
        .errors(limited(drone, snapshot.errors()))
        .slowest(snapshot.slowest())
        .drone(snapshot.drone())
        .build();
  }

  private MetricsSnapshot.Connections limited(int drone, MetricsSnapshot.Connections part) {
    return new MetricsSnapshot.Connections(
        part.scenario(), connections.admit(drone, part.event()), part.count());
  }

  private SeriesStats limited(int drone, SeriesStats part) {
    Map<String, Long> counts = new HashMap<>();
    part.statuses()
        .forEach((status, count) -> counts.merge(statuses.admit(drone, status), count, Long::sum));
    SeriesKey key = part.key().isNamed() ? limited(drone, part.key(), part.times()) : part.key();
    return SeriesStatsBuilder.builder(part).key(key).statuses(counts).build();
  }

  private SeriesKey limited(int drone, SeriesKey key, Distribution times) {
    StepOrder.Place place =
        key.kind() == SeriesKey.Kind.PHASE
            ? steps.phase(drone, key.parent(), key.label())
            : steps.step(drone, key.parent(), key.step());
    SeriesKey kept = key.withStep(place.parent(), place.step());
    return isKept(drone, kept, kept.step(), times) ? kept : key.withStep("", Stats.OTHER);
  }

  private MetricsSnapshot.CustomDistribution limited(
      int drone, MetricsSnapshot.CustomDistribution part) {
    String name = values.admit(drone, part.name());
    String kept = isKept(drone, name, name, part.distribution()) ? name : Stats.OTHER;
    return new MetricsSnapshot.CustomDistribution(
        kept, part.isShare() && !kept.equals(Stats.OTHER), part.distribution());
  }

  /** Tells whether a distribution fits in memory. Those with reserved names are always kept. */
  private boolean isKept(int drone, Object key, String name, Distribution distribution) {
    return reserved.contains(name)
        || distributions.admits(drone, key, distribution.unpackedBytes());
  }

  private List<MetricsSnapshot.Failures> limited(
      int drone, List<MetricsSnapshot.Failures> failures) {
    return failures.stream()
        .map(
            part ->
                errors.admits(drone, part.key(), 1)
                    ? part
                    : new MetricsSnapshot.Failures(ErrorKey.OTHER, part.count(), List.of(), ""))
        .toList();
  }

  /** Tells whether the step of a series was ever put under "other". */
  boolean overflowed() {
    return steps.overflowed() || distributions.isFull();
  }
}
