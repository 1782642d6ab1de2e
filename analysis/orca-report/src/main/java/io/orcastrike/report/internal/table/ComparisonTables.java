package io.orcastrike.report.internal.table;

import io.orcastrike.api.Selector;
import io.orcastrike.api.Selector.Scope;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Difference;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.report.internal.table.Column.Kind;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.internal.StatsData;
import java.util.List;
import java.util.stream.Stream;

/** The tables of a comparison of two runs. */
public final class ComparisonTables {
  private static final int MAX_UNJUDGED = 4;

  private ComparisonTables() {}

  /** Returns the times of the requests and iterations of each scenario that either run has. */
  public static Table<Selector> latencies(RunReport before, RunReport after, int max) {
    List<Selector> scenarios =
        Stream.of(before.measured(), after.measured())
            .flatMap(Subjects::overall)
            .distinct()
            .limit(max)
            .toList();
    Table<Selector> table = Table.of(scenarios).text("latency in ms", Subjects::name);
    for (double percent : List.of(50.0, 95.0)) {
      table
          .number(
              Table.title(percent) + " before",
              key -> millis(before, key, percent),
              Formats::threeDigits)
          .number("after", key -> millis(after, key, percent), Formats::threeDigits);
    }
    return table;
  }

  /** Returns how each figure changed. */
  public static Table<Change> changes(List<Change> changes) {
    return Table.of(changes)
        .name("scenario", change -> change.key().scenario().orElseThrow())
        .name("step", change -> step(change.key()))
        .text("figure", Change::figure)
        .column("before", Kind.NUMBER, change -> figure(change.before(), change.kind()))
        .column("after", Kind.NUMBER, change -> figure(change.after(), change.kind()))
        .number(
            "change %",
            change -> (change.after() - change.before()) / change.before(),
            share ->
                (share > 0 && Double.isFinite(share) ? "+" : "") + Formats.percentNumber(share))
        .text("is", change -> words(change.outcome()));
  }

  private static String step(Selector key) {
    return key.step().orElse(key.scope() == Scope.ITERATIONS ? "(iterations)" : "");
  }

  /** Returns what differs in the setup of the runs. */
  public static Table<Difference> setUp(List<Difference> differences) {
    return Table.of(differences)
        .name("what", Difference::what)
        .text("before", each -> each.before().isEmpty() ? Formats.NONE : each.before())
        .text("after", each -> each.after().isEmpty() ? Formats.NONE : each.after());
  }

  /** Names the two sides, as in {@code run 7f3a against 5 runs}. */
  public static String sides(RunReport before, RunReport after, Comparison comparison) {
    return "%s against %s"
        .formatted(
            comparison.runsAfter() > 1
                ? comparison.runsAfter() + " runs"
                : "run " + after.info().runId(),
            comparison.runsBefore() > 1
                ? comparison.runsBefore() + " runs"
                : before.info().runId());
  }

  /** Returns the end of a heading, as in {@code ; could not judge costs}, or an empty string. */
  public static String unjudged(Comparison comparison) {
    List<String> all = comparison.unjudged();
    if (all.isEmpty()) {
      return "";
    }
    return "; could not judge "
        + String.join(", ", all.subList(0, Math.min(MAX_UNJUDGED, all.size())))
        + (all.size() > MAX_UNJUDGED ? " and more" : "");
  }

  public static String words(Comparison.Outcome outcome) {
    return switch (outcome) {
      case BETTER -> "better";
      case WORSE -> "worse";
      case NOISE -> "not significant";
      case NOT_COMPARABLE -> "not comparable";
    };
  }

  private static double millis(RunReport run, Selector key, double percent) {
    return Formats.toMillis(StatsData.select(run.measured(), key).times().percentile(percent));
  }

  private static Cell figure(double value, Change.Kind kind) {
    String text =
        switch (kind) {
          case ERRORS, CHECK -> Formats.percent(value);
          case THROUGHPUT -> Formats.threeDigits(value) + " /s";
          case LATENCY -> Formats.threeDigits(value) + " ms";
          case GROWTH -> Formats.threeDigits(value) + " times";
        };
    return new Cell.Figure(text, value);
  }
}
