package io.orcastrike.report.internal.table;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.format.StepSummary;
import io.orcastrike.result.Distribution;
import io.orcastrike.result.Rates;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.SeriesStats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The counts and latencies of scenarios and steps. */
public final class StepTable {
  /** tables.js has the same percentiles. */
  private static final List<Double> PERCENTS = List.of(50.0, 90.0, 95.0, 99.0, 99.9, 100.0);

  private static final List<Double> MAIN_PERCENTS = List.of(50.0, 95.0, 99.0, 100.0);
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
      return new Row(summary, index, summary.isIteration() ? Time.RESPONSE : ofStep, false);
    }

    private Row service(boolean continues) {
      return new Row(summary, index, Time.SERVICE, continues);
    }

    private StepSummary.Key scenario() {
      return new StepSummary.Key(summary.workload(), summary.scenario(), "");
    }

    private Distribution micros() {
      return time == Time.RESPONSE ? summary.response() : summary.service();
    }

    public boolean failsOften() {
      return !continues && StatusStyle.isHighErrorRate(summary.errorRate());
    }
  }

  private StepTable() {}

  /** Returns both times of each scenario, followed by its steps. */
  public static Table<Row> steps(List<StepSummary> all, Rates rates, int max) {
    return full(rows(all, false), rates, max);
  }

  /** Returns the phases of the steps. */
  public static Table<Row> phases(List<StepSummary> all, Rates rates, int max) {
    return full(rows(all, true), rates, max);
  }

  private static Table<Row> full(List<Row> judged, Rates rates, int max) {
    List<Row> rows = new ArrayList<>();
    for (Row row : judged.stream().limit(max).toList()) {
      rows.add(row);
      if (row.summary.isIteration()) {
        rows.add(row.service(false));
      }
    }
    Table<Row> table =
        new Table<>(rows, Table.omitted(judged.size() - max, "more"))
            .name("scenario", row -> row.summary.scenario())
            .name("step", row -> row.summary.step())
            .word("time", Row::time);
    return withCounts(table, rates).latencies(PERCENTS, " ms", Row::micros);
  }

  /**
   * Returns a narrower form of {@link #steps}, without units. If there are too many rows, it keeps
   * the slowest and their scenarios. Service time has a row only if it differs from response time.
   */
  public static Table<Row> brief(RunReport report, int max) {
    List<Row> judged = rows(StepSummary.of(report.series()), false);
    Set<StepSummary.Key> kept =
        judged.stream()
            .sorted(Comparator.comparingLong(row -> -row.micros().percentile(99)))
            .limit(max)
            .flatMap(row -> Stream.of(row.summary.key(), row.scenario()))
            .collect(toSet());
    List<Row> shown = judged.stream().filter(row -> kept.contains(row.summary.key())).toList();
    List<Row> rows = new ArrayList<>();
    for (Row row : shown) {
      rows.add(row);
      if (row.summary.isIteration() && !isOnTime(row.summary)) {
        rows.add(row.service(true));
      }
    }
    Table<Row> table =
        new Table<>(rows, Table.omitted(judged.size() - shown.size(), "more"))
            .name("", row -> indentedName(row, shown))
            .blankIf(Row::continues)
            .word("", Row::time);
    return withCounts(table, report.rates()).latencies(PERCENTS, "", Row::micros);
  }

  /** A scenario has no row if none of its iterations ended. Its steps then name it. */
  private static String indentedName(Row row, List<Row> shown) {
    StepSummary summary = row.summary;
    boolean isBelowScenario =
        !summary.isIteration()
            && shown.stream().anyMatch(each -> each.summary.key().equals(row.scenario()));
    return isBelowScenario ? "  " + summary.step() : place(summary.scenario(), summary.step());
  }

  /** Returns the steps, or scenarios where there are no steps, with the longest p99. */
  public static Table<Row> slowest(RunReport report, int max) {
    Map<StepSummary.Key, Row> all =
        rows(StepSummary.of(report.series()), false).stream()
            .collect(toMap(row -> row.summary.key(), row -> row));
    List<Row> rows =
        SeriesStats.slowest(report.series(), max).stream()
            .map(series -> all.get(StepSummary.Key.of(series.key())))
            .toList();
    boolean hasSteps = rows.stream().anyMatch(row -> !row.summary.isIteration());
    Table<Row> table =
        Table.of(rows)
            .name(
                hasSteps ? "slowest steps" : "slowest scenarios",
                row -> place(row.summary.scenario(), row.summary.step()));
    return withCounts(table, report.rates())
        .withoutDetails()
        .latencies(MAIN_PERCENTS, " ms", Row::micros);
  }

  /** Returns a row for each outcome of each scenario and step. */
  public static Table<SeriesStats> byOutcome(List<SeriesStats> all) {
    return Table.of(all.stream().filter(series -> !series.key().warmUp()).toList())
        .name("scenario", series -> series.key().scenario())
        .name("step", series -> series.key().step())
        .word("outcome", series -> series.key().outcome())
        .count("count", SeriesStats::count)
        .latencies(PERCENTS, " ms", SeriesStats::judged);
  }

  /** Returns the display name of a scenario or step. */
  public static String place(String scenario, String step) {
    return step.isEmpty() ? scenario : scenario + " / " + step;
  }

  private static Table<Row> withCounts(Table<Row> table, Rates rates) {
    return table
        .count("count", row -> row.summary.count())
        .blankIf(Row::continues)
        .number(
            "per s",
            row -> rates.perSecond(row.summary.workload(), row.summary.count()),
            Formats::threeDigits)
        .blankIf(Row::continues)
        .detail()
        .errorRate("errors", row -> row.summary.errorRate())
        .blankIf(Row::continues);
  }

  private static List<Row> rows(List<StepSummary> all, boolean isPhase) {
    return IntStream.range(0, all.size())
        .filter(i -> all.get(i).isPhase() == isPhase)
        .mapToObj(i -> Row.judged(all.get(i), i))
        .toList();
  }

  private static boolean isOnTime(StepSummary scenario) {
    return !scenario.response().isEmpty()
        && PERCENTS.stream()
            .allMatch(
                percent -> {
                  long responded = scenario.response().percentile(percent);
                  long apart = responded - scenario.service().percentile(percent);
                  return apart <= SAME_MICROS || apart <= SAME_SHARE * responded;
                });
  }
}
