package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.CostChange;
import io.orcastrike.report.compare.Comparison.Difference;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.CostFormat;
import io.orcastrike.report.internal.format.Subjects;
import io.orcastrike.report.internal.table.Column.Kind;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The tables of a comparison of two runs. */
public final class ComparisonTables {
  private static final int MAX_CHANGES = 10;

  private ComparisonTables() {}

  /** A figure or a cost, before and after. */
  public record Row(
      String subject, String figure, Cell before, Cell after, Cell limit, Outcome outcome) {}

  /** Returns the changes that count or, if there are none, the costs and each p95. */
  public static Table<Row> deciding(Comparison comparison) {
    Set<Change> narrowest = new LinkedHashSet<>(comparison.narrowestChanges());
    List<Change> largest =
        comparison.largestChanges().stream().filter(narrowest::contains).toList();
    List<Row> changed =
        rows(comparison, largest).stream()
            .filter(row -> row.outcome() != Outcome.NOISE)
            .sorted(Comparator.comparing(row -> row.outcome() != Outcome.WORSE))
            .toList();
    List<Change> p95 = narrowest.stream().filter(each -> each.figure().equals("p95")).toList();
    return table(changed.isEmpty() ? rows(comparison, p95) : changed, MAX_CHANGES);
  }

  /** Returns the costs and figures that were compared, whether or not they changed. */
  public static Table<Row> all(Comparison comparison, int max) {
    return table(rows(comparison, comparison.changes()), max);
  }

  private static List<Row> rows(Comparison comparison, List<Change> changes) {
    return Stream.concat(
            comparison.costs().stream().map(ComparisonTables::row),
            changes.stream().map(ComparisonTables::row))
        .toList();
  }

  /** Returns what differs in the setup of the runs. */
  public static Table<Difference> setUp(List<Difference> differences) {
    return Table.of(differences)
        .name("what", Difference::what)
        .text("before", each -> each.before().isEmpty() ? Formats.NONE : each.before())
        .text("after", each -> each.after().isEmpty() ? Formats.NONE : each.after());
  }

  private static Table<Row> table(List<Row> rows, int max) {
    String omitted = rows.size() > max ? Formats.count(rows.size() - max) + " more" : "";
    return new Table<>(rows.stream().limit(max).toList(), omitted)
        .text("what", Row::subject)
        .text("figure", Row::figure)
        .column("before", Kind.NUMBER, Row::before)
        .column("after", Kind.NUMBER, Row::after)
        .column("limit", Kind.NUMBER, Row::limit)
        .text("result", row -> words(row.outcome()));
  }

  private static Row row(Change change) {
    return new Row(
        Subjects.name(change.key()),
        change.figure(),
        figure(change.before(), change.kind()),
        figure(change.after(), change.kind()),
        Double.isNaN(change.limit())
            ? new Cell.Text("none")
            : figure(change.limit(), change.kind()),
        Double.isNaN(change.limit()) && change.outcome() == Outcome.NOISE
            ? Outcome.NOT_COMPARABLE
            : change.outcome());
  }

  private static Row row(CostChange change) {
    CostFormat cost = new CostFormat(change.name());
    return new Row(
        "cost per iteration",
        cost.title(),
        new Cell.Figure(cost.amount(change.before()), change.before()),
        new Cell.Figure(cost.amount(change.after()), change.after()),
        new Cell.Figure(
            cost.isCounter() ? Formats.number(change.limit()) : cost.amount(change.limit()),
            change.limit()),
        change.outcome());
  }

  private static String words(Outcome outcome) {
    return switch (outcome) {
      case BETTER -> "better";
      case WORSE -> "worse";
      case NOISE -> "no clear change";
      case NOT_COMPARABLE -> "not judged";
    };
  }

  private static Cell figure(double value, Change.Kind kind) {
    String text =
        switch (kind) {
          case ERRORS, CHECK -> Formats.percent(value);
          case THROUGHPUT -> Formats.threeDigits(value) + "/s";
          case LATENCY -> Formats.threeDigits(value) + " ms";
          case GROWTH -> Formats.threeDigits(value) + " times";
        };
    return new Cell.Figure(text, value);
  }
}
