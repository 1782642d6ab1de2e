package io.orcastrike.report.internal.table;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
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

  /** The statuses of HTTP and gRPC that need no mention if a request had no other. */
  private static final Pattern PLAIN_SUCCESS = Pattern.compile("101|2\\d\\d|OK");

  private StepTable() {}

  /** Returns all requests, then those of each scenario, followed by its steps and iterations. */
  public static Table<StepRow> steps(List<StepRow> all, int max) {
    return full(
        all.stream().filter(row -> !row.isCallPhase()).toList(),
        row -> indent(WIDE_SPACE, row.depth() - 1) + row.label(),
        max);
  }

  /** Returns the phases of the steps. */
  public static Table<StepRow> phases(List<StepRow> all, int max) {
    return full(all.stream().filter(StepRow::isCallPhase).toList(), StepRow::name, max);
  }

  private static Table<StepRow> full(List<StepRow> rows, Function<StepRow, String> name, int max) {
    Table<StepRow> table =
        Table.first(max, rows, "more").name("scenario", StepRow::scenario).name("step", name);
    return withTimes(withCounts(table), PERCENTS, " ms");
  }

  /**
   * Returns a narrower form of {@link #steps}, without units. If there are too many rows, it keeps
   * the slowest and the rows around them.
   */
  public static Table<StepRow> brief(Stats run, int max) {
    List<StepRow> all = StepRow.of(run).stream().filter(row -> !row.isCallPhase()).toList();
    List<StepRow> shown = slowestInPlace(all, max);
    Table<StepRow> table =
        new Table<>(shown, Table.omitted(all.size() - shown.size(), "more"))
            .name(
                "",
                row ->
                    row.stats().kind() == Stats.Kind.SCENARIO
                        ? row.scenario()
                        : indent("  ", row.depth()) + row.label());
    return withTimes(withCounts(table), PERCENTS, "");
  }

  /** Returns the run's requests and the slowest rows, each with its groups and its scenario. */
  private static List<StepRow> slowestInPlace(List<StepRow> all, int max) {
    Set<Integer> slowest =
        IntStream.range(1, all.size())
            .boxed()
            .sorted(
                Comparator.comparingLong(i -> -all.get(i).stats().times().percentile(99).orElse(0)))
            .limit(max)
            .collect(toSet());
    List<StepRow> kept = new ArrayList<>();
    int depthBelow = 0;
    for (int i = all.size() - 1; i >= 0; i--) {
      StepRow row = all.get(i);
      if (i == 0 || slowest.contains(i) || row.depth() < depthBelow) {
        kept.add(row);
        depthBelow = row.depth();
      }
    }
    return kept.reversed();
  }

  private static String indent(String space, int levels) {
    return space.repeat(Math.clamp(levels, 0, MAX_INDENT));
  }

  /** Returns all requests, and those with the longest p99. */
  public static Table<StepRow> slowest(Stats run, int max) {
    List<StepRow> rows =
        Stream.concat(StepRow.of(run).stream().limit(1), StepRow.slowest(run, max).stream())
            .toList();
    boolean hasSteps = rows.stream().anyMatch(row -> row.depth() > 0);
    Table<StepRow> table =
        Table.of(rows).name(hasSteps ? "slowest steps" : "slowest scenarios", StepTable::place);
    return withTimes(withCounts(table).withoutDetails(), MAIN_PERCENTS, " ms");
  }

  /** Returns the times of the iterations and steps that failed. */
  public static Table<StepRow> failures(List<StepRow> all, int max) {
    List<StepRow> rows =
        all.stream()
            .filter(row -> row.depth() > 0 && row.stats().kind() != Stats.Kind.PHASE)
            .filter(row -> !row.stats().failureTimes().isEmpty())
            .toList();
    return Table.first(max, rows, "more")
        .name("scenario", StepRow::scenario)
        .name("step", StepRow::name)
        .count("failed", row -> row.stats().failed())
        .latencies(PERCENTS, " ms", row -> row.stats().failureTimes());
  }

  /** Returns the statuses and the sizes of the bodies of each request that has any. */
  public static Table<StepRow> responses(List<StepRow> all, int max) {
    return statuses(
            all,
            stats -> !stats.statuses().isEmpty() || stats.sentBytes() + stats.receivedBytes() > 0,
            max)
        .number("sent", row -> (double) row.stats().sentBytes(), StepTable::bytes)
        .number("received", row -> (double) row.stats().receivedBytes(), StepTable::bytes);
  }

  /** Returns the statuses of the requests that had anything but one status of success. */
  public static Table<StepRow> notableStatuses(List<StepRow> all, int max) {
    return statuses(
        all,
        stats ->
            stats.statuses().size() > 1
                || !stats.statuses().keySet().stream().allMatch(PLAIN_SUCCESS.asMatchPredicate()),
        max);
  }

  private static Table<StepRow> statuses(List<StepRow> all, Predicate<Stats> isShown, int max) {
    List<StepRow> rows =
        all.stream()
            .filter(row -> row.stats().kind() == Stats.Kind.REQUEST && isShown.test(row.stats()))
            .toList();
    return Table.first(max, rows, "more")
        .name("request", row -> place(row.scenario(), place(row.parent(), row.name())))
        .text(
            "status (count)",
            row ->
                row.stats().statuses().entrySet().stream()
                    .map(each -> "%s (%s)".formatted(each.getKey(), Formats.count(each.getValue())))
                    .collect(joining(", ")));
  }

  private static String bytes(double count) {
    return Formats.bytes((long) count);
  }

  /** Returns sentences that say why the table's counts differ from other counts of the run. */
  public static List<String> notes(RunReport report) {
    List<String> notes = new ArrayList<>();
    counts(report.warmUp(), Stats::count)
        .map(
            "Left out: %s of the warm-up. The load and the list of errors include them."::formatted)
        .ifPresent(notes::add);
    counts(report.measured(), Stats::afterLoad)
        .map("Counted, but not in ok/s: %s that ended after the load."::formatted)
        .ifPresent(notes::add);
    if (StepRow.of(report.measured()).stream()
        .anyMatch(row -> row.stats().kind() == Stats.Kind.UNNAMED)) {
      notes.add(
          "Unnamed: an iteration or group that failed without a failed request, or had no measured"
              + " one.");
    }
    return notes;
  }

  private static Optional<String> counts(Stats run, ToLongFunction<Stats> count) {
    long requests = count.applyAsLong(run);
    long iterations = count.applyAsLong(run.iterations());
    return requests + iterations == 0
        ? Optional.empty()
        : Optional.of(
            Formats.plural(requests, "request")
                + " and "
                + Formats.plural(iterations, "iteration"));
  }

  private static String place(StepRow row) {
    return place(row.scenario(), row.name());
  }

  /** Returns the display name of a scenario or step. */
  public static String place(String scenario, String step) {
    return scenario.isEmpty() || step.isEmpty() ? scenario + step : scenario + " / " + step;
  }

  private static Table<StepRow> withCounts(Table<StepRow> table) {
    return table
        .count("count", row -> row.stats().count())
        .number("ok/s", row -> row.stats().throughput().orElse(Double.NaN), Formats::threeDigits)
        .detail()
        .errorRate("errors", StepRow::errorRate);
  }

  private static Table<StepRow> withTimes(
      Table<StepRow> table, List<Double> percents, String unit) {
    return table
        .number(
            "mean" + unit,
            row -> row.stats().times().mean().orElse(Double.NaN) / 1e3,
            Formats::threeDigits)
        .latencies(percents, unit, row -> row.stats().times());
  }
}
