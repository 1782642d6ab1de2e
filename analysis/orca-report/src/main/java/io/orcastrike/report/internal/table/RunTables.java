package io.orcastrike.report.internal.table;

import static java.util.stream.Collectors.joining;

import io.orcastrike.api.client.Traffic;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.CustomValues;
import io.orcastrike.result.DroneHealth;
import io.orcastrike.result.DroneResult;
import io.orcastrike.result.Fault;
import io.orcastrike.result.IterationTotals;
import io.orcastrike.result.Progress;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.RequestTotals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The smaller tables of a run: checks, custom metrics and drones. */
public final class RunTables {
  private static final List<Double> PERCENTS = List.of(50.0, 95.0, 99.0, 100.0);

  /** A counter or, with values, a distribution or a share. */
  public record CustomMetric(String name, long count, Optional<CustomValues> values) {
    /** Returns the count of a counter, the percentiles of a distribution, or a percentage. */
    public String summary() {
      if (isShare()) {
        return "%s of %s".formatted(Formats.percent(mean()), Formats.count(count));
      }
      return !isDistribution()
          ? Formats.count(count)
          : PERCENTS.stream()
              .map(percent -> Table.title(percent) + " " + Formats.number(at(percent)))
              .collect(joining("  "));
    }

    private boolean isShare() {
      return values.filter(CustomValues::isShare).isPresent();
    }

    private boolean isDistribution() {
      return values.isPresent() && !isShare() && count > 0;
    }

    private double mean() {
      return values.orElseThrow().mean().orElse(Double.NaN);
    }

    private double at(double percent) {
      return values.orElseThrow().percentile(percent).orElseThrow();
    }
  }

  /**
   * A drone with the percentile that ranks it, which is too costly to compute for each comparison.
   */
  private record Ranked(DroneResult drone, long micros) {
    static Ranked of(DroneResult drone, boolean byLag) {
      long withoutSuccess = drone.failedRequests() > 0 ? Long.MAX_VALUE : 0;
      return new Ranked(
          drone,
          byLag
              ? drone.lag(99).map(Durations::micros).orElse(0L)
              : drone.requestTimesMicros().percentile(95).orElse(withoutSuccess));
    }
  }

  private RunTables() {}

  /** Lists why iterations did not finish, such as {@code interrupted 12}. */
  public static List<String> unfinished(IterationTotals totals) {
    return Stream.of(
            Map.entry("interrupted", totals.interrupted()),
            Map.entry("dropped by the in-flight limit", totals.dropped().limit()),
            Map.entry("dropped by a busy drone", totals.dropped().generator()),
            Map.entry("dropped by a drone that was told too late", totals.dropped().late()),
            Map.entry("not reached", totals.notReached()),
            Map.entry("undelivered", totals.undelivered()))
        .filter(count -> count.getValue() > 0)
        .map(count -> count.getKey() + " " + Formats.count(count.getValue()))
        .toList();
  }

  /**
   * Returns the counts of checks.
   *
   * @param more what to call those that are left out
   */
  public static Table<CheckCount> checks(List<CheckCount> checks, int max, String more) {
    Table<CheckCount> table =
        Table.first(max, checks, more)
            .name("scenario", CheckCount::scenario)
            .name("check", CheckCount::name)
            .count("passed", CheckCount::passed)
            .count("failed", CheckCount::failed)
            .errorRate(
                "failed",
                check -> (double) check.failed() / Math.max(1, check.passed() + check.failed()))
            .detail();
    return checks.stream().anyMatch(check -> check.failedAsRequest() > 0)
        ? table.count("counted as failed requests", CheckCount::failedAsRequest)
        : table;
  }

  /** Returns the counters, except those of traffic, and then the distributions, by name. */
  public static Table<CustomMetric> customMetrics(RunReport report, int max) {
    List<CustomMetric> rows = new ArrayList<>();
    new TreeMap<>(report.counters())
        .forEach((name, count) -> rows.add(new CustomMetric(name, count, Optional.empty())));
    rows.removeIf(counter -> Traffic.includes(counter.name()));
    new TreeMap<>(report.distributions())
        .forEach(
            (name, values) ->
                rows.add(new CustomMetric(name, values.count(), Optional.of(values))));
    Table<CustomMetric> table =
        Table.first(max, rows, "more")
            .name("name", CustomMetric::name)
            .count("count", CustomMetric::count);
    if (rows.stream().anyMatch(CustomMetric::isShare)) {
      table.share("share", CustomMetric::mean).blankIf(metric -> !metric.isShare());
    }
    for (double percent : PERCENTS) {
      table
          .number(Table.title(percent), metric -> metric.at(percent), Formats::number)
          .blankIf(metric -> !metric.isDistribution());
    }
    return table;
  }

  /** Returns the drones; if there are too many, the most notable ones. */
  public static Table<DroneResult> drones(RunReport report, int max) {
    List<DroneResult> drones = report.drones();
    boolean hasOthers = RequestTotals.of(report.measured()).failed() < report.measured().failed();
    return Table.first(max, drones.size() > max ? notableFirst(report) : drones, "more")
        .name("drone", DroneResult::name)
        .word("data", DroneResult::state)
        .detail()
        .count(hasOthers ? "requests and other failures" : "requests", DroneResult::requests)
        .errorRate("errors", drone -> (double) drone.failedRequests() / drone.requests())
        .latencies(List.of(95.0), " ms", DroneResult::requestTimesMicros)
        .count("iterations", drone -> drone.iterationTotals().started())
        .detail()
        .count("dropped by drone", drone -> drone.iterationTotals().dropped().generator())
        .detail()
        .duration("lag p99 ms", drone -> drone.lag(99))
        .duration("lag max ms", drone -> drone.lag(100))
        .duration("start skew ms", DroneResult::startSkew)
        .detail()
        .share("CPU max", drone -> cpuShare(drone.health()))
        .share("GC max", drone -> gcShare(drone.health()))
        .number(
            "heap MB",
            drone -> drone.health().map(it -> (double) it.heapMegabytes()).orElse(Double.NaN),
            Formats::number)
        .detail();
  }

  /**
   * Puts incomplete drones first, then those that had only failures, and then the slowest. If the
   * drones were too slow for a valid run, their lag counts instead.
   */
  private static List<DroneResult> notableFirst(RunReport report) {
    return report.drones().stream()
        .map(drone -> Ranked.of(drone, !report.faults(Fault.LoadNotGenerated.class).isEmpty()))
        .sorted(
            Comparator.comparing((Ranked each) -> each.drone().state())
                .thenComparingLong(Ranked::micros)
                .reversed())
        .map(Ranked::drone)
        .toList();
  }

  /**
   * Tells whether to show the drones: the load was not as planned, or one of several may be why a
   * run did not pass.
   */
  public static boolean showsDrones(RunReport report) {
    return report.validity() != Validity.AS_PLANNED
        || (report.verdict() != Verdict.PASSED && report.drones().size() > 1);
  }

  /** Says how many drones generated the load, and how busy the busiest was. */
  public static String generators(List<DroneResult> drones) {
    double cpu = cpuShare(worstHealth(drones));
    return "%s sent the requests%s"
        .formatted(
            Formats.plural(drones.size(), "drone"),
            Double.isNaN(cpu) ? "" : ", using up to %s CPU".formatted(Formats.percent(cpu)));
  }

  /** Returns the worst health of the drones that reported any. */
  private static Optional<DroneHealth> worstHealth(List<DroneResult> drones) {
    return drones.stream().flatMap(drone -> drone.health().stream()).reduce(DroneHealth::worst);
  }

  /** Returns the CPU usage, 0 to 1; NaN if it is unknown. */
  public static double cpuShare(Optional<DroneHealth> health) {
    return health.map(DroneHealth::cpuShare).orElse(Double.NaN);
  }

  /** Returns the share of garbage collection, 0 to 1; NaN if it is unknown. */
  public static double gcShare(Optional<DroneHealth> health) {
    return health.map(DroneHealth::gcShare).orElse(Double.NaN);
  }

  /** Returns the drones of a run that is in progress. */
  public static Table<Progress.DroneStatus> liveDrones(List<Progress.DroneStatus> drones) {
    return Table.of(drones)
        .name("drone", Progress.DroneStatus::name)
        .text("is", drone -> !drone.working() ? "silent" : drone.late() ? "late" : "working")
        .count("in flight", Progress.DroneStatus::inFlight)
        .blankIf(drone -> !drone.working())
        .duration("lag p99 ms", Progress.DroneStatus::lagP99)
        .share("CPU", drone -> cpuShare(drone.health()))
        .share("GC", drone -> gcShare(drone.health()));
  }
}
