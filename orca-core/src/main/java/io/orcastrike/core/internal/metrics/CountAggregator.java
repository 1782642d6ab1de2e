package io.orcastrike.core.internal.metrics;

import io.orcastrike.api.internal.Sha256;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.IterationTotalsBuilder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Sums the counts of snapshots, without their distributions. Small enough to keep for each drone of
 * a large swarm.
 *
 * <p>Used by one thread at a time.
 */
public final class CountAggregator {
  /**
   * Enough for each name with its phases, in and after the warm-up. Further series go under
   * "other".
   */
  private static final int MAX_SERIES = 20 * MetricLimits.MAX_NAMES;

  private final Map<SeriesKey, SeriesCount> series = new HashMap<>();
  private final Map<SeriesKey, Long> iterations = new HashMap<>();
  private final Map<LoadKey, MetricsSnapshot.WorkloadCounts> loads = new HashMap<>();

  /** The sorted series, which several rules ask for each second; empty after a change. */
  private List<SeriesCount> sorted = List.of();

  private record LoadKey(String workload, boolean warmUp) {}

  /** Adds a snapshot. */
  public void add(MetricsSnapshot snapshot) {
    snapshot.series().forEach(part -> add(count(part)));
    snapshot.workloads().forEach(this::add);
  }

  /** Returns the sums. */
  public MetricsChecksum build() {
    return new MetricsChecksum(count(_ -> true), digest(), loads());
  }

  private String digest() {
    MessageDigest digest = Sha256.digest();
    series().forEach(count -> digest.update(line(count)));
    return HexFormat.of().formatHex(digest.digest());
  }

  private static byte[] line(SeriesCount count) {
    SeriesKey key = count.key();
    return "%s\0%s\0%s\0%s\0%s\0%s\0%s\0%s\0%s\0%s\n"
        .formatted(
            key.workload(),
            key.scenario(),
            key.kind(),
            key.parent(),
            key.step(),
            key.outcome(),
            key.warmUp(),
            count.count(),
            count.maxMicros(),
            count.pausedMicros())
        .getBytes(StandardCharsets.UTF_8);
  }

  /** Returns how much each series holds, sorted by name. */
  public List<SeriesCount> series() {
    if (sorted.isEmpty()) {
      sorted =
          series.values().stream()
              .sorted(Comparator.comparing(SeriesCount::key, SeriesAggregator.ORDER))
              .toList();
    }
    return sorted;
  }

  /** Returns what was counted of each workload, sorted by name. */
  public List<MetricsSnapshot.WorkloadCounts> loads() {
    return loads.values().stream()
        .sorted(
            Comparator.comparing(MetricsSnapshot.WorkloadCounts::workload)
                .thenComparing(MetricsSnapshot.WorkloadCounts::warmUp))
        .toList();
  }

  /** Returns how many iterations or steps ended in series. */
  long count(Predicate<SeriesKey> selected) {
    long count = 0;
    for (SeriesCount part : series.values()) {
      count += selected.test(part.key()) ? part.count() : 0;
    }
    return count;
  }

  /** Returns the totals of the selected workloads, without unreached iterations. */
  public IterationTotals totals(Predicate<String> workload, boolean withWarmUp) {
    long planned = 0;
    long started = 0;
    IterationTotals.Dropped dropped = IterationTotals.Dropped.ZERO;
    for (MetricsSnapshot.WorkloadCounts load : loads.values()) {
      if (workload.test(load.workload()) && (withWarmUp || !load.warmUp())) {
        planned += load.planned();
        started += load.started();
        dropped = dropped.plus(load.dropped());
      }
    }
    return IterationTotalsBuilder.builder()
        .planned(planned)
        .started(started)
        .succeeded(ended(workload, IterationOutcome.SUCCEEDED, withWarmUp))
        .failed(ended(workload, IterationOutcome.FAILED, withWarmUp))
        .interrupted(ended(workload, IterationOutcome.INTERRUPTED, withWarmUp))
        .dropped(dropped)
        .build();
  }

  /**
   * Returns a drone's final totals for a workload. Planned iterations not accounted for are
   * undelivered. If data is incomplete, ended iterations count as started, and those without a
   * reported end as interrupted.
   *
   * @param planned the drone's planned iterations; empty if not fixed
   * @param notReached from its final report
   * @param complete whether all its data arrived; if so, inconsistencies are left visible
   */
  public IterationTotals settled(
      String workload, OptionalLong planned, long notReached, boolean complete) {
    IterationTotals reported = totals(workload::equals, true);
    long started = complete ? reported.started() : Math.max(reported.started(), reported.ended());
    long interrupted =
        complete ? reported.interrupted() : started - reported.succeeded() - reported.failed();
    long known = started + reported.dropped().total() + notReached;
    // A faulty drone may report more than its plan, but no count may become negative.
    long all = Math.max(known, planned.orElse(known));
    return IterationTotalsBuilder.builder(reported)
        .planned(all)
        .started(started)
        .interrupted(interrupted)
        .notReached(notReached)
        .undelivered(all - known)
        .build();
  }

  private long ended(Predicate<String> workload, IterationOutcome outcome, boolean withWarmUp) {
    long count = 0;
    for (Map.Entry<SeriesKey, Long> each : iterations.entrySet()) {
      SeriesKey key = each.getKey();
      if (key.outcome() == outcome
          && workload.test(key.workload())
          && (withWarmUp || !key.warmUp())) {
        count += each.getValue();
      }
    }
    return count;
  }

  private static SeriesCount count(SeriesStats part) {
    return new SeriesCount(
        part.key(), part.count(), part.times().max().orElse(0), part.pausedMicros());
  }

  void add(SeriesCount part) {
    sorted = List.of();
    if (part.key().isIteration()) {
      iterations.merge(part.key(), part.count(), Long::sum);
    }
    boolean isKept =
        series.size() < MAX_SERIES || !part.key().isNamed() || series.containsKey(part.key());
    series.merge(
        isKept ? part.key() : part.key().withStep("", Stats.OTHER),
        part,
        (a, b) ->
            new SeriesCount(
                a.key(),
                a.count() + b.count(),
                Math.max(a.maxMicros(), b.maxMicros()),
                a.pausedMicros() + b.pausedMicros()));
  }

  private void add(MetricsSnapshot.WorkloadCounts load) {
    loads.merge(
        new LoadKey(load.workload(), load.warmUp()),
        load,
        (a, b) ->
            new MetricsSnapshot.WorkloadCounts(
                a.workload(),
                a.warmUp(),
                a.planned() + b.planned(),
                a.started() + b.started(),
                a.dropped().plus(b.dropped())));
  }
}
