package io.orcastrike.core.internal.metrics;

import io.orcastrike.api.ArrivalRate;
import io.orcastrike.api.LoadProfile;
import io.orcastrike.api.Plan;
import io.orcastrike.api.Rate;
import io.orcastrike.api.Threshold;
import io.orcastrike.result.CheckResult;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.DistributionBuilder;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.ErrorKey;
import io.orcastrike.result.IterationEvent.Connection;
import io.orcastrike.result.IterationEvent.Connection.State;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.SlowIteration;
import io.orcastrike.result.internal.CustomValuesData;
import io.orcastrike.result.internal.DroneHealthData;
import io.orcastrike.result.internal.SlowIterationDataBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes snapshots. As a drone does, it adds the unnamed requests that iterations count as: all of
 * them if their scenario has no request in the snapshot, and otherwise the failures that exceed
 * those of its requests.
 */
public final class Slices {
  private final int from;
  private final int to;
  private final List<MetricsSnapshot.WorkloadCounts> loads = new ArrayList<>();
  private final List<SeriesStats> series = new ArrayList<>();
  private final List<MetricsSnapshot.LongestSuccess> longest = new ArrayList<>();
  private final List<Unfinished> unfinished = new ArrayList<>();
  private final List<CheckResult> checks = new ArrayList<>();
  private final List<MetricsSnapshot.Connections> connections = new ArrayList<>();
  private final List<MetricsSnapshot.Redirects> redirects = new ArrayList<>();
  private final List<MetricsSnapshot.Counter> counters = new ArrayList<>();
  private final List<MetricsSnapshot.CustomDistribution> values = new ArrayList<>();
  private final List<MetricsSnapshot.Failures> errors = new ArrayList<>();
  private final List<SlowIteration> slowest = new ArrayList<>();
  private MetricsSnapshot.DroneStats generator = MetricsSnapshot.DroneStats.UNKNOWN;

  private Slices(int from, int to) {
    this.from = from;
    this.to = to;
  }

  public static Slices of(int from, int to) {
    return new Slices(from, to);
  }

  public static Slices second(int second) {
    return new Slices(second, second + 1);
  }

  /** A plan of one load "load" with the scenarios "a" and "b". */
  public static Plan plan(Threshold... thresholds) {
    return plan(Duration.ZERO, thresholds);
  }

  public static Plan plan(Duration warmUp, Threshold... thresholds) {
    LoadProfile profile =
        LoadProfile.arrivalRate(Rate.perSecond(100))
            .hold(Duration.ofHours(1))
            .maxInFlight(1_000, ArrivalRate.WhenFull.DROP)
            .warmUp(warmUp);
    Plan.Builder plan =
        Plan.named("plan")
            .load("load", profile)
            .scenario("a", _ -> {})
            .scenario("b", _ -> {})
            .load("other", profile)
            .scenario("c", _ -> {});
    for (Threshold threshold : thresholds) {
      plan.threshold(threshold);
    }
    return plan.build();
  }

  public static Distribution micros(long... values) {
    DistributionBuilder builder = new DistributionBuilder();
    for (long value : values) {
      builder.record(value);
    }
    return builder.build();
  }

  public static Distribution times(long count, long value) {
    DistributionBuilder builder = new DistributionBuilder();
    for (long i = 0; i < count; i++) {
      builder.record(value);
    }
    return builder.build();
  }

  public static SeriesKey key(String scenario, String step, IterationOutcome outcome) {
    return new SeriesKey(scenario.equals("c") ? "other" : "load", scenario, step, outcome, false);
  }

  public Slices load(long planned, long started, long limit) {
    return load("load", planned, started, limit, 0);
  }

  public Slices load(String workload, long planned, long started, long limit, long generator) {
    loads.add(
        new MetricsSnapshot.WorkloadCounts(
            workload, false, planned, started, new IterationTotals.Dropped(limit, generator, 0)));
    return this;
  }

  /** So many iterations of scenario "a" that took so many milliseconds. */
  public Slices succeeded(long count, long millis) {
    return series(key("a", "", IterationOutcome.SUCCEEDED), count, millis);
  }

  public Slices failed(long count, long millis) {
    return series(key("a", "", IterationOutcome.FAILED), count, millis);
  }

  public Slices series(SeriesKey key, long count, long millis) {
    return series(new SeriesStats(key, times(count, millis * 1_000)));
  }

  public Slices series(SeriesStats part) {
    series.add(part);
    return this;
  }

  /** Adds iterations of scenario "a" that were due, started and ended. */
  public Slices iterations(long succeeded, long failed, long millis) {
    if (succeeded > 0) {
      longest.add(new MetricsSnapshot.LongestSuccess("load", "a", millis * 1_000));
    }
    return load(succeeded + failed, succeeded + failed, 0).step("", succeeded, failed, millis);
  }

  /** Adds calls of a request of scenario "a". */
  public Slices requests(String name, long succeeded, long failed, long millis) {
    return step(name, succeeded, failed, millis);
  }

  /** Says that some calls of a request of scenario "a" were redirected. */
  public Slices redirected(String name, String path, boolean expected, long count) {
    redirects.add(new MetricsSnapshot.Redirects("a", name, new Redirect(path, expected), count));
    return this;
  }

  /** Adds calls of a step of scenario "a". */
  public Slices step(String name, long succeeded, long failed, long millis) {
    if (succeeded > 0) {
      series(key("a", name, IterationOutcome.SUCCEEDED), succeeded, millis);
    }
    return failed > 0 ? series(key("a", name, IterationOutcome.FAILED), failed, millis) : this;
  }

  /** Adds iterations of scenario "a" that started and were cut off while making progress. */
  public Slices interrupted(long count, long millis) {
    unfinished.add(new Unfinished("load", "a", 0, count, count * millis * 1_000, 0, 0));
    return load(count, count, 0).series(key("a", "", IterationOutcome.INTERRUPTED), count, millis);
  }

  /** Adds iterations of scenario "a" that started and were cut off in a streamed answer. */
  public Slices interruptedAnswers(long count, long millis) {
    unfinished.add(new Unfinished("load", "a", 0, count, count * millis * 1_000, 0, count));
    return load(count, count, 0).series(key("a", "", IterationOutcome.INTERRUPTED), count, millis);
  }

  /** Adds iterations of scenario "a" that started and were stuck in a request. */
  public Slices stuck(String step, long count, long millis) {
    unfinished.add(new Unfinished("load", "a", count, 0, 0, 0, 0));
    return iterations(0, count, millis).step(step, 0, count, millis);
  }

  /** Adds errors of scenario "a", in a step unless it is "". */
  public Slices error(String step, long count) {
    return error(step, 0, count);
  }

  public Slices error(String step, int status, long count) {
    errors.add(
        new MetricsSnapshot.Failures(
            new ErrorKey("a", step, "java.io.IOException", status, ""), count, List.of("broken")));
    return this;
  }

  /** Makes each of the probe's 100 wake-ups late by this much. */
  public Slices late(long millis) {
    return generator(
        Distribution.EMPTY, times(100, millis * 1_000), DroneHealthData.UNKNOWN, false);
  }

  /** Sets the longest time so far in which the whole process did not run. */
  public Slices stoodStill(long millis) {
    generator = DroneStatsBuilder.builder(generator).standstillMicros(millis * 1_000).build();
    return this;
  }

  /** Sets the pauses so far of the workload "load", each of which was planned to take a second. */
  public Slices paused(long count, long lateMillis) {
    PauseSums sums = new PauseSums(count, count * lateMillis, 0);
    generator = DroneStatsBuilder.builder(generator).pauses(Map.of("load", sums)).build();
    return this;
  }

  /** Sets how much time the users of the workload "load" have lost to failures so far. */
  public Slices lostToFailures(long millis) {
    PauseSums sums = new PauseSums(0, 0, millis);
    generator = DroneStatsBuilder.builder(generator).pauses(Map.of("load", sums)).build();
    return this;
  }

  /** Says that the workload "load" stopped starting iterations at a time. */
  public Slices stopped(int second) {
    generator =
        DroneStatsBuilder.builder(generator)
            .stoppedMicros(Map.of("load", second * 1_000_000L))
            .build();
    return this;
  }

  public Slices users(long count) {
    generator = DroneStatsBuilder.builder(generator).users(count).build();
    return this;
  }

  /** Sets the age of the oldest iteration that is still running. */
  public Slices oldest(long millis) {
    generator = DroneStatsBuilder.builder(generator).oldestMicros(millis * 1_000).build();
    return this;
  }

  public Slices check(String scenario, String name, long passed, long failed) {
    checks.add(new CheckResult(scenario, name, passed, failed, 0));
    return this;
  }

  public Slices opened(String scenario, String protocol, long count) {
    connections.add(
        new MetricsSnapshot.Connections(
            scenario, new Connection(protocol, State.OPENED, ""), count));
    return this;
  }

  public Slices ended(String scenario, String protocol, long count) {
    connections.add(
        new MetricsSnapshot.Connections(
            scenario, new Connection(protocol, State.ENDED, "normal"), count));
    return this;
  }

  public Slices lost(String scenario, String protocol, long count, String reason) {
    connections.add(
        new MetricsSnapshot.Connections(
            scenario, new Connection(protocol, State.LOST, reason), count));
    return this;
  }

  public Slices counter(String name, long amount) {
    counters.add(new MetricsSnapshot.Counter(name, amount));
    return this;
  }

  public Slices value(String name, double... recorded) {
    return values(name, false, DoubleStream.of(recorded));
  }

  public Slices share(String name, int hits, int all) {
    return values(name, true, IntStream.range(0, all).mapToDouble(i -> i < hits ? 1 : 0));
  }

  private Slices values(String name, boolean isShare, DoubleStream recorded) {
    Distribution scaled = micros(recorded.mapToLong(CustomValuesData::scale).toArray());
    values.add(new MetricsSnapshot.CustomDistribution(name, isShare, scaled));
    return this;
  }

  /** So many errors of scenario "a", of a type. */
  public Slices error(String type, long count, String... samples) {
    ErrorKey key = new ErrorKey("a", "", type, 0, "");
    errors.add(new MetricsSnapshot.Failures(key, count, List.of(samples)));
    return this;
  }

  public Slices generator(
      Distribution lag, Distribution wakeUpLag, DroneHealth health, boolean overflowed) {
    generator =
        DroneStatsBuilder.builder()
            .lag(lag)
            .wakeUpLag(wakeUpLag)
            .health(health)
            .inFlight(7)
            .users(7)
            .oldestMicros(5_000)
            .mergedNames(overflowed ? List.of("GET /items/7") : List.of())
            .build();
    return this;
  }

  public Slices lacking(Map<Shortage, Long> shortages) {
    generator =
        DroneStatsBuilder.builder()
            .lag(Distribution.EMPTY)
            .wakeUpLag(Distribution.EMPTY)
            .health(DroneHealthData.UNKNOWN)
            .shortages(shortages)
            .build();
    return this;
  }

  public MetricsSnapshot build() {
    return MetricsSnapshotBuilder.builder()
        .from(from)
        .to(to)
        .workloads(loads)
        .series(Stream.concat(series.stream(), unnamed().stream()).toList())
        .longest(longest)
        .unfinished(unfinished)
        .checks(checks)
        .connections(connections)
        .redirects(redirects)
        .counters(counters)
        .distributions(values)
        .errors(errors)
        .slowest(slowest)
        .drone(generator)
        .build();
  }

  private List<SeriesStats> unnamed() {
    List<SeriesStats> unnamed = new ArrayList<>();
    for (SeriesStats part : series) {
      SeriesKey key = part.key();
      if (!key.isIteration() || key.outcome() == IterationOutcome.INTERRUPTED) {
        continue;
      }
      if (count(key, SeriesKey::isRequest) == 0) {
        unnamed.add(SeriesStatsBuilder.builder(part).key(as(SeriesKey.Kind.REQUEST, key)).build());
      } else if (key.outcome() == IterationOutcome.FAILED) {
        SeriesKey untimed = as(SeriesKey.Kind.UNTIMED, key);
        long more =
            count(key, key::equals)
                - count(key, each -> each.isRequest() && each.outcome() == key.outcome());
        if (more > 0 && unnamed.stream().noneMatch(each -> each.key().equals(untimed))) {
          unnamed.add(new SeriesStats(untimed, times(more, 0)));
        }
      }
    }
    return unnamed;
  }

  /** Counts what is selected in the scenario of a key. */
  private long count(SeriesKey beside, Predicate<SeriesKey> selected) {
    return series.stream()
        .filter(each -> each.key().workload().equals(beside.workload()))
        .filter(each -> each.key().scenario().equals(beside.scenario()))
        .filter(each -> each.key().warmUp() == beside.warmUp() && selected.test(each.key()))
        .mapToLong(SeriesStats::count)
        .sum();
  }

  private static SeriesKey as(SeriesKey.Kind kind, SeriesKey key) {
    return new SeriesKey(key.workload(), key.scenario(), kind, "", "", key.outcome(), key.warmUp());
  }

  /** Adds a slow iteration. */
  public Slices slow(SlowIteration iteration) {
    slowest.add(iteration);
    return this;
  }

  /** Adds a slow iteration of scenario "a". */
  public Slices slow(long number, long tookMicros) {
    return slow(
        SlowIterationDataBuilder.builder()
            .workload("load")
            .scenario("a")
            .number(number)
            .user(number)
            .beganMicros(from * 1_000_000L)
            .tookMicros(tookMicros)
            .outcome(IterationOutcome.SUCCEEDED)
            .trace("")
            .build());
  }

  MetricsAggregator counts() {
    MetricsAggregator counts = new MetricsAggregator();
    counts.add(build());
    return counts;
  }
}
