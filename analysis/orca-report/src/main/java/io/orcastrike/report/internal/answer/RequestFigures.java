package io.orcastrike.report.internal.answer;

import io.orcastrike.api.Statistic;
import io.orcastrike.api.client.Traffic;
import io.orcastrike.api.internal.Durations;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.limit.ChartedLimit;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.StatsData;
import io.orcastrike.result.internal.wording.Breach;
import io.orcastrike.result.internal.wording.RequestTotals;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The tables of a run's requests and polls, the worst first. */
final class RequestFigures {
  private static final int MAX_ROWS = 10;
  private static final int MAX_WAITS = 4;
  private static final int MAX_PATH = 24;

  private final RunReport report;

  /** The requests that broke a threshold, the worst first. */
  private final List<String> blamed;

  /** Those that broke a threshold which applies during a disruption. */
  private final List<String> blamedDuring;

  /** The requests whose figure is beyond its limit, even if that decided nothing. */
  private final List<String> beyondLimit;

  /** The threshold on a percentile that is closest to failing, or furthest beyond. */
  private final Optional<ChartedLimit> tightest;

  private record Row(String name, Stats stats) {}

  RequestFigures(RunReport report, List<Breach> breaches) {
    this.report = report;
    blamed = requests(breaches.stream().filter(each -> each.result().during().isEmpty()));
    blamedDuring = requests(breaches.stream().filter(each -> each.result().during().isPresent()));
    beyondLimit =
        report.thresholds().stream()
            .flatMap(ThresholdResults::byRequest)
            .filter(each -> each.during().isEmpty() && ThresholdResults.isBeyondBound(each))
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

  private static List<String> requests(Stream<Breach> breaches) {
    return breaches.flatMap(Breach::requests).distinct().toList();
  }

  Figures<?> requests() {
    List<Row> all = worstFirst(rows(report.measured()));
    Table<Row> table = table("request", all, MAX_ROWS);
    if (table.rows().stream().anyMatch(row -> !destination(row).isEmpty())) {
      table.text("ended at", this::destination);
    }
    return new Figures<>("requests", table, this::status, note(all), true);
  }

  /**
   * Returns the requests and polls that ended in the excused periods of disruptions, if any did.
   */
  Optional<Figures<?>> excused() {
    Stats excused = StatsData.withExcused(StatsData.NONE, report.disruptions());
    List<Row> all = worstFirst(Stream.concat(rows(excused), waits(excused)));
    if (all.isEmpty()) {
      return Optional.empty();
    }
    String note =
        (judgesExcused(report)
                ? "only the recovery, and the limits with \"during\", judge these"
                : "the other figures leave these out")
            + (all.size() > MAX_ROWS ? "; result.json has the other names" : "");
    Table<Row> table = table(excused("request", report), all, MAX_ROWS);
    Function<Row, Optional<StatusStyle>> status =
        row -> Optional.of(StatusStyle.BAD).filter(_ -> blamedDuring.contains(row.stats.name()));
    return Optional.of(new Figures<>("excused", table, status, note, true));
  }

  /** Returns the title for what ended in the excused periods. What is judged is not excused. */
  static String excused(String noun, RunReport report) {
    return judgesExcused(report) ? noun + " during a disruption" : "excused " + noun;
  }

  private static boolean judgesExcused(RunReport report) {
    return report.thresholds().stream().anyMatch(each -> each.during().isPresent());
  }

  /** Returns the groups that spend time outside their steps, as polls do, if there are any. */
  Optional<Figures<?>> waits() {
    List<Row> all = worstFirst(waits(report.measured()));
    if (all.isEmpty()) {
      return Optional.empty();
    }
    String note =
        "a threshold on times covers these only if it names the step"
            + (all.stream().anyMatch(row -> row.stats.failed() > 0)
                ? "; the times leave out failures"
                : "")
            + (all.size() > MAX_WAITS ? "; " + more(all.size() - MAX_WAITS) : "");
    return Optional.of(
        new Figures<>("waits", table("poll or group", all, MAX_WAITS), this::status, note, true));
  }

  private static Stream<Row> waits(Stats run) {
    return run.children().stream()
        .flatMap(RequestFigures::groups)
        .filter(StatsData::outlastsItsSteps)
        .map(Stats::name)
        .distinct()
        .map(name -> new Row(name, run.step(name)))
        .filter(row -> row.stats.count() > 0);
  }

  private static Stream<Stats> groups(Stats parent) {
    return parent.children().stream()
        .filter(each -> each.kind() == Stats.Kind.GROUP)
        .flatMap(each -> Stream.concat(Stream.of(each), groups(each)));
  }

  private List<Row> worstFirst(Stream<Row> rows) {
    return rows.sorted(
            Comparator.comparingInt(
                    (Row row) -> isBlamed(row) ? blamed.indexOf(row.name) : blamed.size())
                .thenComparing(row -> status(row).isEmpty())
                .thenComparingLong(row -> -row.stats.failed())
                .thenComparing(
                    row -> row.stats.percentile(percent()).orElse(Duration.ZERO),
                    Comparator.reverseOrder()))
        .toList();
  }

  private Table<Row> table(String title, List<Row> rows, int max) {
    Table<Row> table =
        Table.of(rows.stream().limit(max).toList())
            .text(title, Row::name)
            .count("count", row -> row.stats.count())
            .count("failed", row -> row.stats.failed());
    if (hasTimes(rows)) {
      addTime(table, "median", row -> row.stats.p50());
      addTime(table, "p" + Formats.exact(percent()), row -> row.stats.percentile(percent()));
      addTime(table, "max", row -> row.stats.max());
    }
    return table;
  }

  /** Returns where a request ended most often, if most of its successful calls were redirected. */
  private String destination(Row row) {
    Map<String, Long> counts = new TreeMap<>();
    report.redirects().stream()
        .filter(each -> each.request().equals(row.stats.name()))
        .flatMap(each -> each.destinations().stream())
        .forEach(each -> counts.merge(each.path(), each.count(), Long::sum));
    long redirected = counts.values().stream().mapToLong(Long::longValue).sum();
    if (2 * redirected <= row.stats.succeeded()) {
      return "";
    }
    String path = Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    return TextClipper.text(path, MAX_PATH) + (counts.size() > 1 ? ", …" : "");
  }

  private static boolean hasTimes(List<Row> rows) {
    return rows.stream().anyMatch(row -> row.stats.succeeded() > 0);
  }

  private Optional<StatusStyle> status(Row row) {
    if (isBlamed(row)) {
      return Optional.of(StatusStyle.BAD);
    }
    return beyondLimit.contains(row.name) ? Optional.of(StatusStyle.DOUBTFUL) : Optional.empty();
  }

  private static String more(int names) {
    return Formats.plural(names, "more name") + " in the report";
  }

  /** Returns the requests of each name, and those of each scenario that have none. */
  private static Stream<Row> rows(Stats run) {
    Stream<Row> unnamed = run.children().stream().flatMap(RequestFigures::unnamedRows);
    return Stream.concat(run.requests().stream().map(each -> new Row(each.name(), each)), unnamed)
        .filter(row -> row.stats.count() > 0);
  }

  private boolean isBlamed(Row row) {
    return blamed.contains(row.stats.name());
  }

  private double percent() {
    return tightest.map(each -> each.times().percentile().orElseThrow()).orElse(95.0);
  }

  private static void addTime(
      Table<Row> table, String title, Function<Row, Optional<Duration>> time) {
    table.number(
        title,
        row -> Formats.toMillis(time.apply(row)),
        millis -> Formats.threeDigits(millis) + (Double.isNaN(millis) ? "" : " ms"));
  }

  /** Gives the total, to which a threshold on all failed requests refers. */
  private String note(List<Row> rows) {
    Stats all = report.measured();
    long count = RequestTotals.of(all).count();
    long failed = RequestTotals.of(all).failed();
    StringJoiner note = new StringJoiner("; ");
    if (rows.size() > MAX_ROWS) {
      note.add(more(rows.size() - MAX_ROWS));
    }
    if (rows.size() > 1) {
      note.add(
          Formats.plural(count, "request")
              + (report.disruptions().stream().anyMatch(DisruptionResult::hasBegun)
                  ? " outside the excused period"
                  : " in all")
              + (failed == 0 ? "" : ", of which %s failed".formatted(Formats.count(failed))));
    }
    rate(all).map(it -> it + " during the load").ifPresent(note::add);
    long bytes = Math.max(all.sentBytes(), all.receivedBytes());
    if (bytes > 0) {
      double seconds = CounterFigures.seconds(report);
      String rate = Formats.bytes(Math.round(bytes / seconds));
      String direction = bytes > all.receivedBytes() ? "sent" : "received";
      note.add(rate + "/s " + direction + " over " + Formats.time(Durations.ofSeconds(seconds)));
    }
    if (all.interrupted() > 0) {
      note.add(Formats.count(all.interrupted()) + " could not be sent");
    }
    if (hasTimes(rows) && failed > 0) {
      note.add("the times leave out failures");
    }
    if (rows.stream().anyMatch(row -> status(row).equals(Optional.of(StatusStyle.DOUBTFUL)))) {
      note.add("? marks a request that missed its limit, but perhaps because of Orca");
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
  private static Optional<String> rate(Stats all) {
    String unit = all.failed() > 0 ? " successful requests/s" : " requests/s";
    double throughput = all.throughput().orElse(0);
    return throughput > 0 ? Optional.of(Formats.number(throughput) + unit) : Optional.empty();
  }

  /**
   * An iteration without steps is a request. What failed between requests is not, and has no time.
   */
  private static Stream<Row> unnamedRows(Stats scenario) {
    return scenario.children().stream()
        .filter(each -> each.kind() == Stats.Kind.UNNAMED)
        .filter(each -> scenario.requests().isEmpty() || each.p50().isPresent())
        .map(each -> new Row(scenario.name(), each));
  }
}
