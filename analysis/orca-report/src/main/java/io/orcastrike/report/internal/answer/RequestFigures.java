package io.orcastrike.report.internal.answer;

import io.orcastrike.api.Statistic;
import io.orcastrike.api.client.Traffic;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.limit.ChartedLimit;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.ThresholdResult;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.wording.Breach;
import io.orcastrike.result.internal.wording.ThresholdLabels;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Stream;

/** The tables of a run's requests and polls, the worst first. */
final class RequestFigures {
  private static final int MAX_ROWS = 10;
  private static final int MAX_WAITS = 4;

  private final RunReport report;
  private final boolean hasTimes;

  /** The requests that broke a limit, the worst first. */
  private final List<String> blamed;

  /** The rows of scenarios whose failures outside any request broke a limit. */
  private final List<String> blamedUnnamed;

  /** The requests whose figure is beyond its limit, even if that decided nothing. */
  private final List<String> beyondLimit;

  /** The limit on a percentile that is closest to failing, or furthest beyond. */
  private final Optional<ChartedLimit> tightest;

  private record Row(String name, Stats stats) {}

  RequestFigures(RunReport report, List<Breach> breaches, boolean hasTimes) {
    this.report = report;
    this.hasTimes = hasTimes;
    blamed = breaches.stream().flatMap(Breach::requests).distinct().toList();
    blamedUnnamed =
        breaches.stream()
            .flatMap(Breach::scenariosOutsideRequests)
            .distinct()
            .flatMap(name -> unnamedRows(report.measured().scenario(name)))
            .map(Row::name)
            .toList();
    beyondLimit =
        report.thresholds().stream()
            .flatMap(ThresholdResults::byRequest)
            .filter(each -> hasTimes && ThresholdResults.isBeyondBound(each))
            .flatMap(each -> each.step().stream())
            .toList();
    tightest =
        report.thresholds().stream()
            .filter(each -> each.margin().isPresent())
            .sorted(Comparator.comparingDouble(each -> each.margin().orElseThrow()))
            .flatMap(each -> ChartedLimit.of(each).stream())
            .filter(
                each ->
                    each.statistic() instanceof Statistic.Percentile(double percent)
                        && percent != 50)
            .findFirst();
  }

  Figures<?> requests() {
    List<Row> all = worstFirst(rows(), this::percentile);
    Table<Row> table = counts("request", all, MAX_ROWS);
    boolean showsTimes = hasTimes && report.measured().succeeded() > 0;
    if (showsTimes) {
      addTimes(table, title(), this::percentile);
    }
    return new Figures<>("requests", table, this::status, note(all.size(), showsTimes), true);
  }

  /** Returns the groups that spend time outside their steps, as polls do, if there are any. */
  Optional<Figures<?>> waits() {
    Function<Row, Optional<Duration>> percentile = row -> row.stats.percentile(percent());
    Stream<Row> groups =
        report.measured().children().stream()
            .flatMap(RequestFigures::groups)
            .filter(StatsData::outlastsItsSteps)
            .map(Stats::name)
            .distinct()
            .map(name -> new Row(name, report.measured().step(name)))
            .filter(row -> row.stats.count() > 0);
    List<Row> all = worstFirst(groups, percentile);
    if (all.isEmpty()) {
      return Optional.empty();
    }
    Table<Row> table = counts("poll or group", all, MAX_WAITS);
    if (hasTimes && all.stream().anyMatch(row -> row.stats.succeeded() > 0)) {
      addTimes(table, "p" + Formats.exact(percent()), percentile);
    }
    String note =
        "a limit on times covers these only if it names the step"
            + (all.size() > MAX_WAITS ? "; " + more(all.size() - MAX_WAITS) : "");
    return Optional.of(new Figures<>("waits", table, this::status, note, true));
  }

  private static Stream<Stats> groups(Stats parent) {
    return parent.children().stream()
        .filter(each -> each.kind() == Stats.Kind.GROUP)
        .flatMap(each -> Stream.concat(Stream.of(each), groups(each)));
  }

  private List<Row> worstFirst(Stream<Row> rows, Function<Row, Optional<Duration>> time) {
    return rows.sorted(
            Comparator.comparingInt(
                    (Row row) -> isBlamed(row) ? blamed.indexOf(row.name) : blamed.size())
                .thenComparing(row -> status(row).isEmpty())
                .thenComparingLong(row -> -row.stats.failed())
                .thenComparing(
                    row -> time.apply(row).orElse(Duration.ZERO), Comparator.reverseOrder()))
        .toList();
  }

  private static Table<Row> counts(String title, List<Row> rows, int max) {
    return Table.of(rows.stream().limit(max).toList())
        .text(title, Row::name)
        .count("count", row -> row.stats.count())
        .count("failed", row -> row.stats.failed());
  }

  private Optional<StatusStyle> status(Row row) {
    if (isBlamed(row) || blamedUnnamed.contains(row.name)) {
      return Optional.of(StatusStyle.BAD);
    }
    return beyondLimit.contains(row.name) ? Optional.of(StatusStyle.DOUBTFUL) : Optional.empty();
  }

  private static String more(int names) {
    return Formats.plural(names, "more name") + " in the report";
  }

  /** Returns the requests of each name, and those of each scenario that have none. */
  private Stream<Row> rows() {
    Stream<Row> unnamed =
        report.measured().children().stream().flatMap(RequestFigures::unnamedRows);
    return Stream.concat(
            report.measured().requests().stream().map(each -> new Row(each.name(), each)), unnamed)
        .filter(row -> row.stats.count() > 0);
  }

  private boolean isBlamed(Row row) {
    return blamed.contains(row.stats.name());
  }

  private String title() {
    return "p"
        + Formats.exact(percent())
        + windows().stream().findFirst().map(each -> new ThresholdLabels(each).window()).orElse("");
  }

  private double percent() {
    return tightest.map(each -> each.times().percentile().orElseThrow()).orElse(95.0);
  }

  /** If each request was judged in windows, the column shows its worst window as judged. */
  private Optional<Duration> percentile(Row row) {
    if (windows().isEmpty()) {
      return row.stats.percentile(percent());
    }
    return windows().stream()
        .filter(each -> each.step().equals(Optional.of(row.name)))
        .findFirst()
        .flatMap(ThresholdResult::observedTime);
  }

  private List<ThresholdResult> windows() {
    return tightest
        .filter(
            each ->
                each.coversAllRequests()
                    && ThresholdResults.worst(each.threshold()).windowEnd().isPresent())
        .map(each -> each.threshold().requests())
        .orElse(List.of());
  }

  private static void addTimes(
      Table<Row> table, String title, Function<Row, Optional<Duration>> percentile) {
    addTime(table, "median", row -> row.stats.p50());
    addTime(table, title, percentile);
    addTime(table, "max", row -> row.stats.max());
  }

  private static void addTime(
      Table<Row> table, String title, Function<Row, Optional<Duration>> time) {
    table.number(
        title,
        row -> Formats.toMillis(time.apply(row)),
        millis -> Formats.threeDigits(millis) + (Double.isNaN(millis) ? "" : " ms"));
  }

  /** Gives the total, to which a limit on all failed requests refers. */
  private String note(int rows, boolean showsTimes) {
    Stats all = report.measured();
    StringJoiner note = new StringJoiner("; ");
    if (rows > MAX_ROWS) {
      note.add(more(rows - MAX_ROWS));
    }
    if (rows > 1) {
      String failed =
          all.failed() == 0 ? "" : ", of which %s failed".formatted(Formats.count(all.failed()));
      note.add(total() + " in all" + failed);
    }
    rate(all).map(it -> it + " during the load").ifPresent(note::add);
    if (all.interrupted() > 0) {
      note.add(Formats.count(all.interrupted()) + " could not be sent");
    }
    if (showsTimes && all.failed() > 0) {
      note.add("the times leave out failures");
    }
    if (rows().anyMatch(row -> status(row).equals(Optional.of(StatusStyle.DOUBTFUL)))) {
      note.add("a row with ? is beyond its limit, but undecided");
    }
    long repeated = report.counters().getOrDefault(Traffic.REPEATED_AFTER_401.counter(), 0L);
    if (repeated > 0) {
      note.add(
          "Orca repeated %s with a new token after a 401"
              .formatted(Formats.plural(repeated, "request")));
    }
    return note.toString();
  }

  /** Words the throughput, unless nothing succeeded. */
  static Optional<String> rate(Stats all) {
    String unit = all.failed() > 0 ? " successful requests/s" : " requests/s";
    double throughput = all.throughput().orElse(0);
    return throughput > 0 ? Optional.of(Formats.number(throughput) + unit) : Optional.empty();
  }

  /** A limit on failed requests also counts what failed between the requests of a scenario. */
  private String total() {
    long all = report.measured().count();
    long between =
        report.measured().children().stream()
            .filter(scenario -> !scenario.requests().isEmpty())
            .flatMap(RequestFigures::unnamed)
            .mapToLong(Stats::failed)
            .sum();
    return between == 0
        ? Formats.plural(all, "request")
        : "%s and %s between them count as %s"
            .formatted(
                Formats.plural(all - between, "request"),
                Formats.plural(between, "failure"),
                Formats.count(all));
  }

  private static Stream<Stats> unnamed(Stats scenario) {
    return scenario.children().stream().filter(each -> each.kind() == Stats.Kind.UNNAMED);
  }

  private static Stream<Row> unnamedRows(Stats scenario) {
    String name = scenario.name() + (scenario.requests().isEmpty() ? "" : " (between requests)");
    return unnamed(scenario).map(each -> new Row(name, each));
  }
}
