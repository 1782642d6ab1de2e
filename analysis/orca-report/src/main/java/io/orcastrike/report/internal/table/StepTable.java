package io.orcastrike.report.internal.table;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.result.DisruptionResult;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Stats;
import io.orcastrike.result.internal.wording.ExcusedFailures;
import io.orcastrike.result.internal.wording.RequestTotals;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The counts and latencies of all requests, scenarios and steps. */
public final class StepTable {
  /** The percentiles that follow the median. tables.js has the same. */
  private static final List<Double> PERCENTS = List.of(90.0, 95.0, 99.0, 99.9, 100.0);

  private static final List<Double> MAIN_PERCENTS = List.of(50.0, 95.0, 99.0, 100.0);

  /** The statuses of HTTP and gRPC that need no mention if a request had no other. */
  private static final Pattern PLAIN_SUCCESS = Pattern.compile("101|2\\d\\d|OK");

  private StepTable() {}

  /** Returns all requests, then those of each scenario, followed by its requests by name. */
  public static Table<StepRow> steps(List<StepRow> all, Set<StepRow> blamed, int max) {
    return full(worst(all, StepRow::isRequests, blamed, max), "request");
  }

  /** Returns the whole iterations, the groups and polls, and the times of streams. */
  public static Table<StepRow> groups(List<StepRow> all, Set<StepRow> blamed, int max) {
    return full(worst(all, row -> !row.isRequests() && !row.isCallPhase(), blamed, max), "step");
  }

  /** Returns the phases of the requests. */
  public static Table<StepRow> phases(List<StepRow> all, Set<StepRow> blamed, int max) {
    return full(worst(all, StepRow::isCallPhase, blamed, max), "phase");
  }

  /**
   * Returns a table without columns. If there are too many rows, it keeps the blamed ones, then
   * those with the most failures, and then the slowest, with the totals that they are part of.
   */
  private static Table<StepRow> worst(
      List<StepRow> rows, Predicate<StepRow> belongs, Set<StepRow> blamed, int max) {
    List<StepRow> all = rows.stream().filter(belongs).toList();
    // Equal rows would be slow to find: that compares all their distributions.
    Set<StepRow> worst = Collections.newSetFromMap(new IdentityHashMap<>());
    all.stream()
        .skip(1)
        .sorted(
            Comparator.comparing((StepRow row) -> !blamed.contains(row))
                .thenComparingLong(row -> -row.stats().failed())
                .thenComparingLong(row -> -row.stats().timesMicros().percentile(99).orElse(0)))
        .limit(max)
        .forEach(worst::add);
    all.stream().limit(1).forEach(worst::add);
    Set<String> scenarios = worst.stream().map(StepRow::scenario).collect(toSet());
    List<StepRow> shown =
        all.stream()
            .filter(row -> row.isTotal() ? scenarios.contains(row.scenario()) : worst.contains(row))
            .toList();
    return new Table<>(shown, Table.omitted(all.size() - shown.size(), "more"));
  }

  private static Table<StepRow> full(Table<StepRow> table, String title) {
    table.name("scenario", StepRow::scenario).name(title, StepRow::name);
    return withCounts(table, "failed")
        .number(
            "mean ms",
            row -> row.stats().timesMicros().mean().orElse(Double.NaN) / 1e3,
            Formats::threeDigits)
        .duration("median ms", row -> row.stats().p50())
        .latencies(PERCENTS, " ms", row -> row.stats().timesMicros());
  }

  /** Returns a narrower form of {@link #steps}, with requests indented below their scenario. */
  public static Table<StepRow> brief(Stats run, int max) {
    Table<StepRow> table =
        worst(StepRow.of(run), StepRow::isRequests, Collections.emptySet(), max)
            .name(
                "request", row -> row.isTotal() ? row.scenario() + row.name() : "  " + row.name());
    return withCounts(table, "errors")
        .latencies(MAIN_PERCENTS, " ms", row -> row.stats().timesMicros());
  }

  /** Returns the times of the iterations and steps that failed. */
  public static Table<StepRow> failures(List<StepRow> all, int max) {
    Predicate<StepRow> hasFailed =
        row ->
            !row.isTotal()
                && row.stats().kind() != Stats.Kind.PHASE
                && !row.stats().failureTimesMicros().isEmpty();
    return worst(all, hasFailed, Collections.emptySet(), max)
        .name("scenario", StepRow::scenario)
        .name("step", StepRow::name)
        .count("failed", row -> row.stats().failed())
        .millis("median ms", row -> row.stats().failureTimesMicros().percentile(50).orElseThrow())
        .latencies(PERCENTS, " ms", row -> row.stats().failureTimesMicros());
  }

  /** Returns the statuses and the sizes of the bodies of each request that has any. */
  public static Table<StepRow> responses(List<StepRow> all, int max) {
    return statuses(
            all,
            stats -> !stats.statuses().isEmpty() || stats.sentBytes() + stats.receivedBytes() > 0,
            max)
        .number("sent", row -> (double) row.stats().sentBytes(), StepTable::bytes)
        .number("received", StepTable::received, StepTable::bytes);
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
    Predicate<StepRow> belongs =
        row -> row.stats().kind() == Stats.Kind.REQUEST && isShown.test(row.stats());
    return worst(all, belongs, Collections.emptySet(), max)
        .name("request", row -> place(row.scenario(), row.name()))
        .text(
            "status (count)",
            row ->
                row.stats().statuses().entrySet().stream()
                    .map(each -> "%s (%s)".formatted(each.getKey(), Formats.count(each.getValue())))
                    .collect(joining(", ")));
  }

  /** Leaves out a size of 0, since the bytes of feeds and sockets are not counted. */
  private static double received(StepRow row) {
    long bytes = row.stats().receivedBytes();
    return bytes == 0 ? Double.NaN : (double) bytes;
  }

  private static String bytes(double count) {
    return Double.isNaN(count) ? "–" : Formats.bytes((long) count);
  }

  /** Says what the excused periods had, which the tables leave out. */
  public static List<String> excused(List<DisruptionResult> disruptions) {
    List<String> notes = new ArrayList<>();
    for (DisruptionResult each : disruptions) {
      notCounted(each.excused(), "the excused period of \"%s\"".formatted(each.name()))
          .ifPresent(notes::add);
      List<String> others = new ExcusedFailures(List.of(each)).besideRequests();
      if (!others.isEmpty()) {
        notes.add("In that period, %s.".formatted(String.join(", and ", others)));
      }
    }
    return notes;
  }

  private static Optional<String> notCounted(Stats all, String period) {
    RequestTotals requests = RequestTotals.of(all);
    return requests.count() == 0
        ? Optional.empty()
        : Optional.of(
            "Not counted: %s of %s, of which %s failed."
                .formatted(
                    Formats.plural(requests.count(), "request"),
                    period,
                    Formats.count(requests.failed())));
  }

  /** Returns a sentence for each thing that the table of requests leaves out or does not name. */
  public static List<String> notes(RunReport report) {
    List<String> notes = new ArrayList<>();
    notCounted(report.warmUp(), "the warm-up").ifPresent(notes::add);
    notes.addAll(excused(report.disruptions()));
    long late = report.measured().afterLoad();
    if (late > 0) {
      notes.add(
          "The rate ok/s leaves out %s that ended after the load."
              .formatted(Formats.plural(late, "request")));
    }
    List<StepRow> rows = StepRow.of(report.measured());
    if (rows.stream()
        .filter(StepRow::isRequests)
        .anyMatch(row -> row.stats().count() == 0 && row.stats().throughput().orElse(0) > 0)) {
      notes.add(
          "A count of 0 can have a rate, because ok/s includes requests that began in the warm-up"
              + " and ended after it.");
    }
    if (rows.stream().anyMatch(row -> row.stats().kind() == Stats.Kind.UNNAMED)) {
      notes.add(
          "The row \"between requests\" counts iterations that failed in the test's code, or only"
              + " waited. They are no requests, but the share that failed includes them.");
    }
    if (rows.stream()
        .anyMatch(
            row ->
                row.stats().kind() == Stats.Kind.PHASE
                    && !row.isCallPhase()
                    && !row.name().equals(Stats.WAITING))) {
      notes.add(
          "Further times, such as those of a stream's messages, are under details in the HTML"
              + " report.");
    }
    return notes;
  }

  /** Returns the display name of a scenario or step. */
  public static String place(String scenario, String step) {
    return scenario.isEmpty() || step.isEmpty() ? scenario + step : scenario + " / " + step;
  }

  private static Table<StepRow> withCounts(Table<StepRow> table, String failed) {
    return table
        .count("count", row -> RequestTotals.of(row.stats()).count())
        .number("ok/s", row -> row.stats().throughput().orElse(Double.NaN), Formats::threeDigits)
        .errorRate(failed, StepRow::errorRate);
  }
}
