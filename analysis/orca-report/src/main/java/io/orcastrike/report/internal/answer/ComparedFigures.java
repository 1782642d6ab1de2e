package io.orcastrike.report.internal.answer;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Difference;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.TypicalTime;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.Cell;
import io.orcastrike.report.internal.table.Column;
import io.orcastrike.report.internal.table.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the figures of a comparison that matter, and makes its tables. */
public final class ComparedFigures {
  private static final int MAX_ROWS = 6;

  private final Comparison comparison;
  private final List<Selector> keys;

  public ComparedFigures(Comparison comparison) {
    this.comparison = comparison;
    keys = comparison.changes().stream().map(Change::key).distinct().toList();
  }

  /** Returns the figures that clearly changed, the worse ones first. */
  public List<ComparedFigure> changed() {
    return changed(_ -> true);
  }

  private List<ComparedFigure> changed(Predicate<Change> wanted) {
    Set<Change> narrowest = new HashSet<>(comparison.narrowestChanges());
    Stream<ComparedFigure> changes =
        named(comparison.largestChanges().stream().filter(narrowest::contains).filter(wanted));
    Stream<ComparedFigure> costs =
        Stream.concat(
            costs().filter(each -> each.outcome() != Outcome.NOISE),
            comparison.heavierStatements().stream().limit(1).map(ComparedFigure::of));
    // On a much busier machine, costs decide the outcome and times do not.
    return (comparison.slowerOnBusierMachine()
            ? Stream.concat(costs, changes)
            : Stream.concat(changes, costs))
        .sorted(Comparator.comparing(each -> each.outcome() != Outcome.WORSE))
        .toList();
  }

  /** Returns the figures that went one way, but not far enough to count. */
  public List<ComparedFigure> possibly(Outcome way) {
    return named(comparison.possibleChanges().stream().filter(each -> each.outcome() == way))
        .toList();
  }

  /** Returns the typical times, of which only a pair has any. */
  public TypicalFigures typical() {
    return new TypicalFigures(comparison);
  }

  /** Returns the tables that an answer begins with. A pair's typical times stand for its p95s. */
  List<Figures<?>> brief(boolean withAllowance) {
    List<Figures<?>> tables = new ArrayList<>();
    typical().table(MAX_ROWS).ifPresent(tables::add);
    List<ComparedFigure> rows = comparison.isPair() ? changedBeyondTypical() : deciding();
    if (!comparison.isPair() || !rows.isEmpty()) {
      tables.add(figures(rows, MAX_ROWS, withAllowance));
    }
    return tables;
  }

  /** Leaves out the times of requests whose typical time has changed too. */
  private List<ComparedFigure> changedBeyondTypical() {
    Set<Selector> shown =
        comparison.typicalTimes().stream()
            .filter(TypicalFigures::isClear)
            .map(TypicalTime::key)
            .collect(Collectors.toSet());
    return changed(it -> it.kind() != Change.Kind.LATENCY || !shown.contains(it.key()));
  }

  /** Returns those that changed or else each p95, the one that moved most first, and the costs. */
  List<ComparedFigure> deciding() {
    List<ComparedFigure> changed = changed();
    Stream<Change> p95 =
        comparison.narrowestChanges().stream()
            .filter(each -> each.figure().equals("p95"))
            .sorted(
                Comparator.comparing(Change::kind) // differences in other units come last
                    .thenComparingDouble(each -> -Math.abs(each.after() - each.before()))
                    .thenComparingDouble(each -> -each.after()));
    return changed.isEmpty() ? Stream.concat(named(p95), costs()).toList() : changed;
  }

  /** Returns the costs and figures that were compared, whether or not they changed. */
  public Figures<?> all(int max) {
    return figures(
        Stream.concat(costs(), named(comparison.changes().stream())).toList(), max, true);
  }

  /** Returns what differs in the setup of the runs. */
  public Table<Difference> setUp(int max) {
    List<Difference> all = comparison.setUp();
    List<Difference> rows = new ArrayList<>(all.stream().limit(max).toList());
    if (all.size() > max) {
      rows.add(new Difference("and %s more".formatted(Formats.count(all.size() - max)), "", ""));
    }
    return Table.of(rows)
        .name("what", Difference::what)
        .text("before", each -> each.before().isEmpty() ? Formats.NONE : each.before())
        .text("after", each -> each.after().isEmpty() ? Formats.NONE : each.after());
  }

  private Stream<ComparedFigure> named(Stream<Change> changes) {
    return changes.map(each -> ComparedFigure.of(each, keys));
  }

  private Stream<ComparedFigure> costs() {
    return comparison.costs().stream().map(ComparedFigure::of);
  }

  private Figures<?> figures(List<ComparedFigure> rows, int max, boolean withAllowance) {
    Table<ComparedFigure> table =
        Table.of(rows.stream().limit(max).toList()).name("figure", ComparedFigure::name);
    add(table, comparison.isPair() ? "old" : "before", ComparedFigure::before);
    add(table, comparison.isPair() ? "new" : "after", ComparedFigure::after);
    StringJoiner note = new StringJoiner("; ");
    if (withAllowance) {
      add(table, "allowed", ComparedFigure::allowed);
      note.add("a change up to the allowed value may be chance");
    }
    if (rows.size() > max) {
      note.add(Formats.plural(rows.size() - max, "more figure"));
    }
    table.text("result", ComparedFigure::result);
    return new Figures<>("changes", table, ComparedFigures::status, note.toString(), false);
  }

  private static void add(
      Table<ComparedFigure> table, String title, ToDoubleFunction<ComparedFigure> value) {
    table.column(
        title,
        Column.Kind.NUMBER,
        row -> new Cell.Figure(row.text(value.applyAsDouble(row)), value.applyAsDouble(row)));
  }

  /** A better figure gets no tick, since it may still be beyond its limit. */
  private static Optional<StatusStyle> status(ComparedFigure figure) {
    return figure.outcome() == Outcome.WORSE ? Optional.of(StatusStyle.BAD) : Optional.empty();
  }
}
