package io.orcastrike.report.internal.table;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.format.StepSummary;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.IterationOutcome;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesKey;
import io.orcastrike.result.SeriesStats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The counts and latencies of all requests, scenarios and steps. */
public final class StepTable {
  /** tables.js has the same percentiles. */
  private static final List<Double> PERCENTS = List.of(50.0, 90.0, 95.0, 99.0, 99.9, 100.0);

  private static final List<Double> MAIN_PERCENTS = List.of(50.0, 95.0, 99.0, 100.0);
  private static final int MAX_INDENT = 6;

  /** An em space, which HTML and Markdown keep. */
  private static final String WIDE_SPACE = "\u2003";

  private static final double SAME_SHARE = 0.1;
  private static final long SAME_MICROS = 1_000;

  /** Which time a row shows. */
  public enum Time {
    RESPONSE,
    SERVICE,
    WAITING
  }

  /**
   * One time of a scenario or step.
   *
   * @param index of the summary among all of its run
   * @param continues whether it only adds a time to the row above
   */
  public record Row(StepSummary summary, int index, Time time, boolean continues) {
    /** Returns the time that thresholds apply to. */
    private static Row judged(StepSummary summary, int index) {
      Time ofStep = summary.isWaiting() ? Time.WAITING : Time.SERVICE;
      return new Row(summary, index, summary.hasResponseTimes() ? Time.RESPONSE : ofStep, false);
    }

    private Row service(boolean continues) {
      return new Row(summary, index, Time.SERVICE, continues);
    }

    private Distribution micros() {
      return time == Time.RESPONSE ? summary.response() : summary.service();
    }

    public boolean failsOften() {
      return !continues && StatusStyle.isHighErrorRate(summary.errorRate());
    }
  }

  /** Adds the workload to the name of a scenario that several workloads have. */
  private record ScenarioNames(Map<String, Set<String>> workloads) {
    static ScenarioNames of(List<Row> rows) {
      return of(rows.stream().map(row -> row.summary.key()));
    }

    static ScenarioNames of(Stream<StepSummary.Key> keys) {
      return new ScenarioNames(
          keys.collect(
              groupingBy(StepSummary.Key::scenario, mapping(StepSummary.Key::workload, toSet()))));
    }

    String name(StepSummary.Key key) {
      boolean isShared = workloads.getOrDefault(key.scenario(), Set.of()).size() > 1;
      return isShared ? key.scenario() + " (" + key.workload() + ")" : key.scenario();
    }
  }

  private StepTable() {}

  /** Returns all requests, then both times of each scenario, followed by its steps. */
  public static Table<Row> steps(List<StepSummary> all, int max) {
    return full(
        rows(all, false), row -> indent(WIDE_SPACE, row.depth() - 1) + row.key().label(), max);
  }

  /** Returns the phases of the steps. */
  public static Table<Row> phases(List<StepSummary> all, int max) {
    return full(rows(all, true), row -> row.key().name(), max);
  }

  private static Table<Row> full(List<Row> judged, Function<StepSummary, String> name, int max) {
    List<Row> rows = new ArrayList<>();
    for (Row row : judged.stream().limit(max).toList()) {
      rows.add(row);
      if (row.summary.isIteration()) {
        rows.add(row.service(false));
      }
    }
    ScenarioNames scenarios = ScenarioNames.of(judged);
    Table<Row> table =
        new Table<>(rows, Table.omitted(judged.size() - max, "more"))
            .name("scenario", row -> scenarios.name(row.summary.key()))
            .name("step", row -> name.apply(row.summary))
            .word("time", Row::time);
    return withTimes(withCounts(table), PERCENTS, " ms");
  }

  /**
   * Returns a narrower form of {@link #steps}, without units. If there are too many rows, it keeps
   * the slowest and the rows around them. Service time has a row only if it differs from response
   * time.
   */
  public static Table<Row> brief(RunReport report, int max) {
    List<Row> judged = rows(StepSummary.of(report.series(), report.rates()), false);
    List<Row> shown = slowestInPlace(judged, max);
    List<Row> rows = new ArrayList<>();
    for (Row row : shown) {
      rows.add(row);
      if (row.summary.isIteration() && !isOnTime(row.summary)) {
        rows.add(row.service(true));
      }
    }
    ScenarioNames scenarios = ScenarioNames.of(judged);
    Table<Row> table =
        new Table<>(rows, Table.omitted(judged.size() - shown.size(), "more"))
            .name("", row -> indentedName(row.summary, scenarios))
            .blankIf(Row::continues)
            .word("", Row::time);
    return withTimes(withCounts(table), PERCENTS, "");
  }

  /** Returns the run's requests and the slowest rows, each with its groups and its scenario. */
  private static List<Row> slowestInPlace(List<Row> all, int max) {
    Set<Integer> slowest =
        all.stream()
            .sorted(Comparator.comparingLong(row -> -row.micros().percentile(99).orElse(0)))
            .limit(max)
            .map(Row::index)
            .collect(toSet());
    List<Row> kept = new ArrayList<>();
    int depthBelow = 0;
    for (Row row : all.reversed()) {
      if (slowest.contains(row.index)
          || row.summary.depth() < depthBelow
          || row.summary.key().equals(StepSummary.Key.ALL_REQUESTS)) {
        kept.add(row);
        depthBelow = row.summary.depth();
      }
    }
    return kept.reversed();
  }

  private static String indentedName(StepSummary row, ScenarioNames scenarios) {
    return row.isIteration()
        ? scenarios.name(row.key())
        : indent("  ", row.depth()) + row.key().label();
  }

  private static String indent(String space, int levels) {
    return space.repeat(Math.clamp(levels, 0, MAX_INDENT));
  }

  /** Returns all requests and those with the longest p99, or scenarios if there are no steps. */
  public static Table<Row> slowest(RunReport report, int max) {
    List<SeriesStats> byName =
        SeriesStats.byName(
            report.series().stream()
                .filter(series -> series.key().kind() != SeriesKey.Kind.GROUP)
                .toList());
    List<Row> all = rows(StepSummary.of(byName, report.rates()), false);
    List<Row> rows =
        Stream.concat(
                Stream.of(StepSummary.Key.ALL_REQUESTS),
                SeriesStats.slowest(byName, max).stream()
                    .map(series -> StepSummary.Key.of(series.key())))
            .flatMap(key -> all.stream().filter(row -> row.summary.key().equals(key)).limit(1))
            .toList();
    ScenarioNames scenarios = ScenarioNames.of(all);
    boolean hasSteps = rows.stream().anyMatch(row -> !row.summary.isIteration());
    Table<Row> table =
        Table.of(rows)
            .name(
                hasSteps ? "slowest steps" : "slowest scenarios",
                row -> place(scenarios.name(row.summary.key()), row.summary.key().name()));
    return withTimes(withCounts(table).withoutDetails(), MAIN_PERCENTS, " ms");
  }

  /** Returns the times of the iterations and steps that failed or were interrupted. */
  public static Table<SeriesStats> unsuccessful(List<SeriesStats> all) {
    ScenarioNames scenarios =
        ScenarioNames.of(all.stream().map(series -> StepSummary.Key.of(series.key())));
    return Table.of(
            SeriesStats.byName(all).stream()
                .filter(series -> series.key().isIteration() || series.key().isRequestOrGroup())
                .filter(series -> series.key().outcome() != IterationOutcome.SUCCEEDED)
                .filter(series -> !series.key().warmUp())
                .toList())
        .name("scenario", series -> scenarios.name(StepSummary.Key.of(series.key())))
        .name("step", series -> series.key().step())
        .word("outcome", series -> series.key().outcome())
        .count("count", SeriesStats::count)
        .latencies(PERCENTS, " ms", SeriesStats::judged);
  }

  /** Returns the display name of a scenario or step. */
  public static String place(String scenario, String step) {
    return scenario.isEmpty() || step.isEmpty() ? scenario + step : scenario + " / " + step;
  }

  private static Table<Row> withCounts(Table<Row> table) {
    return table
        .count("count", row -> row.summary.count())
        .blankIf(Row::continues)
        .number("ok/s", row -> row.summary.perSecond(), Formats::threeDigits)
        .blankIf(Row::continues)
        .detail()
        .errorRate("errors", row -> row.summary.errorRate())
        .blankIf(Row::continues);
  }

  private static Table<Row> withTimes(Table<Row> table, List<Double> percents, String unit) {
    return table
        .number(
            "mean" + unit,
            row -> row.micros().mean().orElse(Double.NaN) / 1e3,
            Formats::threeDigits)
        .latencies(percents, unit, Row::micros);
  }

  private static List<Row> rows(List<StepSummary> all, boolean isPhase) {
    return IntStream.range(0, all.size())
        .filter(i -> all.get(i).isCallPhase() == isPhase)
        .mapToObj(i -> Row.judged(all.get(i), i))
        .toList();
  }

  private static boolean isOnTime(StepSummary scenario) {
    return scenario.response().isEmpty()
        || PERCENTS.stream()
            .allMatch(
                percent -> {
                  long responded = scenario.response().percentile(percent).orElseThrow();
                  long apart = responded - scenario.service().percentile(percent).orElse(0);
                  return apart <= SAME_MICROS || apart <= SAME_SHARE * responded;
                });
  }
}
