package io.orcastrike.core.internal.metrics;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.ledger.Writes;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.ErrorGroup;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.IterationEvent;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.internal.CustomValuesData;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.SlowIterationData;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a drone recorded in whole seconds of a run.
 *
 * <p>Immutable.
 *
 * @param from its first second
 * @param to the second after its last
 * @param workloads how many iterations of each workload were due, begun and dropped
 * @param series the stats of iterations and steps that ended
 * @param longest the longest successful iteration of each scenario
 * @param unfinished how many iterations were ended after the load
 * @param journeys the order of the steps, for each scenario that has new ones
 * @param checks check results, excluding warm-up except for leaks
 * @param connections sockets and streams, excluding those that ended within the warm-up
 * @param redirects successful requests that were redirected, excluding warm-up
 * @param counters custom counters, excluding warm-up
 * @param distributions custom distributions, excluding warm-up except for own marks
 * @param errors by group; over several seconds, a group may have two parts
 * @param slowest iterations among their scenario's slowest on the drone so far, traced and untraced
 *     ones apart, excluding warm-up
 * @param writes to the ledgers, warm-up included
 * @param drone the drone's own stats
 */
@RecordBuilder
public record MetricsSnapshot(
    int from,
    int to,
    List<WorkloadCounts> workloads,
    List<SeriesStats> series,
    List<LongestSuccess> longest,
    List<Unfinished> unfinished,
    List<Journey> journeys,
    List<CheckResult> checks,
    List<Connections> connections,
    List<Redirects> redirects,
    List<Counter> counters,
    List<CustomDistribution> distributions,
    List<Failures> errors,
    List<SlowIteration> slowest,
    List<Writes> writes,
    DroneStats drone) {
  /** The maximum length of a run: 100 days. */
  private static final int MAX_SECONDS = 100 * 24 * 3_600;

  /** Copies the lists, and checks the seconds: the leader counts them one by one. */
  public MetricsSnapshot {
    if (from < 0 || to < from || to > MAX_SECONDS) {
      throw new IllegalArgumentException(
          "snapshot seconds must be ascending and between 0 and %s, were %s to %s"
              .formatted(Formats.count(MAX_SECONDS), Formats.count(from), Formats.count(to)));
    }
    workloads = List.copyOf(workloads);
    series = List.copyOf(series);
    longest = List.copyOf(longest);
    unfinished = List.copyOf(unfinished);
    journeys = List.copyOf(journeys);
    checks = List.copyOf(checks);
    connections = List.copyOf(connections);
    redirects = List.copyOf(redirects);
    counters = List.copyOf(counters);
    distributions = List.copyOf(distributions);
    errors = List.copyOf(errors);
    slowest = List.copyOf(slowest);
    writes = List.copyOf(writes);
  }

  /** Iterations of a workload that were due, begun and dropped. */
  public record WorkloadCounts(
      String workload,
      boolean warmUp,
      long planned,
      long started,
      IterationTotals.Dropped dropped) {}

  /** The length of a scenario's longest successful iteration, pauses and warm-up included. */
  public record LongestSuccess(String workload, String scenario, long micros) {}

  /** The steps of a scenario, in the order in which it makes them. */
  public record Journey(String workload, String scenario, List<StepOrder.NestedStep> steps) {
    /** Copies the steps. */
    public Journey {
      steps = List.copyOf(steps);
    }
  }

  /**
   * How often the same happened to a scenario's sockets or streams.
   *
   * @param openMicros the sum of the times that they were open during the measured load, whenever
   *     they were opened
   */
  public record Connections(
      String scenario, IterationEvent.Connection event, long count, long openMicros) {
    /** Creates a count without a time. */
    public Connections(String scenario, IterationEvent.Connection event, long count) {
      this(scenario, event, count, 0);
    }

    /** Returns a time without a count. */
    public static Connections open(String scenario, String protocol, long micros) {
      var opened =
          new IterationEvent.Connection(protocol, IterationEvent.Connection.State.OPENED, "");
      return new Connections(scenario, opened, 0, micros);
    }

    /** Adds another. The time, which is never negative, cannot overflow. */
    Connections plus(Connections other) {
      long micros = openMicros + Math.min(other.openMicros, Long.MAX_VALUE - openMicros);
      return new Connections(scenario, event, count + other.count, micros);
    }
  }

  /** How often the requests of a name were redirected in the same way. */
  public record Redirects(String scenario, String request, Redirect to, long count) {}

  /** What was added to a counter. */
  public record Counter(String name, long amount) {}

  /** The {@linkplain CustomValuesData scaled} values of a distribution or share. */
  public record CustomDistribution(String name, boolean isShare, Distribution distribution) {}

  /**
   * Errors that are counted together.
   *
   * @param warmUp how many of them belong to the warm-up
   * @param samples messages that no earlier snapshot of the drone had
   * @param variants the commonest among those that were read
   * @param examples the drone's examples so far, if they changed since its last snapshot
   */
  public record Failures(
      ErrorKey key,
      long count,
      long warmUp,
      List<String> samples,
      List<Variant> variants,
      List<ErrorGroup.Example> examples) {
    /** Copies the lists. */
    public Failures {
      samples = List.copyOf(samples);
      variants = List.copyOf(variants);
      examples = List.copyOf(examples);
    }

    /** Creates errors after the warm-up, without variants and examples. */
    public Failures(ErrorKey key, long count, List<String> samples) {
      this(key, count, 0, samples, List.of(), List.of());
    }

    /** Returns only the counts, for errors beyond the limit on groups. */
    Failures asOther() {
      return new Failures(ErrorKey.OTHER, count, warmUp, List.of(), List.of(), List.of());
    }
  }

  /**
   * Errors of one group that said the same.
   *
   * @param shape what they have in common, as a {@link TextShape}
   * @param count how many of those that were read said it
   * @param estimate how many after the warm-up said it, to judge by those that were read
   */
  public record Variant(long shape, String message, String response, long count, long estimate) {}

  /**
   * The drone's own stats.
   *
   * @param lag microseconds that iterations started late, excluding warm-up
   * @param wakeUpLag microseconds that a virtual thread woken every 10 ms woke late
   * @param standstillMicros the longest time up to then in which the whole process did not run,
   *     accurate to 100 ms
   * @param inFlight iterations running at the end
   * @param users users at the end, including those between two iterations, and arrivals
   * @param oldestMicros the age of the longest-running iteration
   * @param shortages how many iterations failed up to then because of a resource shortage on the
   *     drone
   * @param pauses by workload, up to then
   * @param stoppedMicros when each workload that has stopped starting iterations did so
   * @param departures by workload, up to then
   * @param looped the scenarios in which a loop has completed a lap, up to then
   * @param mergedNames a few of the names that the drone could not keep apart so far
   */
  @RecordBuilder
  public record DroneStats(
      Distribution lag,
      Distribution wakeUpLag,
      long standstillMicros,
      DroneHealth health,
      long inFlight,
      long users,
      long oldestMicros,
      Map<Shortage, Long> shortages,
      Map<String, PauseSums> pauses,
      Map<String, Long> stoppedMicros,
      Map<String, Departures> departures,
      List<String> looped,
      List<String> mergedNames) {
    /** Nothing known. */
    public static final DroneStats UNKNOWN =
        DroneStatsBuilder.builder()
            .lag(Distribution.EMPTY)
            .wakeUpLag(Distribution.EMPTY)
            .health(DroneHealthData.UNKNOWN)
            .build();

    /** Copies the collections. */
    public DroneStats {
      shortages = Map.copyOf(shortages);
      pauses = Map.copyOf(pauses);
      stoppedMicros = Map.copyOf(stoppedMicros);
      departures = Map.copyOf(departures);
      looped = looped.stream().distinct().toList();
      mergedNames = List.copyOf(mergedNames);
    }
  }

  /** Returns a copy whose slowest iterations are attributed to a drone. */
  MetricsSnapshot of(int drone) {
    List<SlowIteration> its =
        slowest.stream()
            .<SlowIteration>map(each -> SlowIterationData.toBuilder(each).drone(drone).build())
            .toList();
    return MetricsSnapshotBuilder.builder(this).slowest(its).build();
  }

  /**
   * Tells whether this covers no second. A drone sends such snapshots only after all the seconds of
   * its load, with what a slow cleanup has recorded.
   */
  public boolean isAfterLoad() {
    return from == to;
  }

  /** Returns the iterations of all workloads, warm-up included. */
  public IterationTotals totals() {
    CountAggregator sums = new CountAggregator();
    sums.add(this);
    return sums.totals(_ -> true, true);
  }

  /** Returns how much memory the distributions of this would take as histograms, in bytes. */
  public long unpackedBytes() {
    return allDistributions().mapToLong(Distribution::unpackedBytes).sum();
  }

  /** Returns roughly how much memory the distributions of this take, in bytes. */
  public long memoryBytes() {
    return allDistributions().mapToLong(MetricsSnapshot::memoryBytes).sum();
  }

  /** A list needs eight bytes for each value, four for its encoding, and some for its objects. */
  static long memoryBytes(Distribution values) {
    return values.count() > DistributionBuilder.MAX_LISTED
        ? values.unpackedBytes()
        : 256 + 12 * values.count();
  }

  private Stream<Distribution> allDistributions() {
    return Stream.of(
            series.stream().map(SeriesStats::times),
            distributions.stream().map(CustomDistribution::distribution),
            Stream.of(drone.lag(), drone.wakeUpLag()))
        .flatMap(distributions -> distributions)
        .filter(distribution -> !distribution.isEmpty());
  }

  /** Tells whether {@link #halves()} makes smaller ones. */
  public boolean isDivisible() {
    return Stream.of(
            workloads,
            series,
            longest,
            unfinished,
            journeys,
            checks,
            connections,
            redirects,
            counters,
            distributions,
            errors,
            slowest,
            writes)
        .anyMatch(list -> list.size() > 1);
  }

  /** Splits this into two snapshots of the same seconds. The second has the drone stats. */
  public List<MetricsSnapshot> halves() {
    return List.of(half(Half.FIRST, DroneStats.UNKNOWN), half(Half.SECOND, drone));
  }

  private MetricsSnapshot half(Half half, DroneStats stats) {
    return MetricsSnapshotBuilder.builder()
        .from(from)
        .to(to)
        .workloads(half.of(workloads))
        .series(half.of(series))
        .longest(half.of(longest))
        .unfinished(half.of(unfinished))
        .journeys(half.of(journeys))
        .checks(half.of(checks))
        .connections(half.of(connections))
        .redirects(half.of(redirects))
        .counters(half.of(counters))
        .distributions(half.of(distributions))
        .errors(half.of(errors))
        .slowest(half.of(slowest))
        .writes(half.of(writes))
        .drone(stats)
        .build();
  }

  private enum Half {
    FIRST,
    SECOND;

    <T> List<T> of(List<T> list) {
      int middle = list.size() / 2;
      return this == FIRST ? list.subList(0, middle) : list.subList(middle, list.size());
    }
  }
}
