package io.orcastrike.report.internal.text;

import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.table.ComparisonTables;
import io.orcastrike.report.internal.table.CostTables;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.RunReport;
import java.util.List;
import java.util.stream.Stream;

/** A comparison of two runs as text. */
public record ComparisonText(RunReport before, RunReport after, Comparison comparison)
    implements Summary {
  private static final int MAX_ROWS = 60;
  private static final int MAX_TEXT = 60;
  private static final int COLUMNS = 77;

  @Override
  public void addOutcome(TextPage page) {
    Outcome outcome = comparison.outcome();
    page.add(
        List.of(
            "%s  %s  %s%s"
                .formatted(
                    paint(outcome).on(outcome.name().replace('_', ' '), page.capabilities()),
                    TerminalText.harmless(after.info().plan()),
                    ComparisonTables.sides(before, after, comparison),
                    TerminalText.harmless(ComparisonTables.unjudged(comparison)))));
  }

  @Override
  public void addDetails(TextPage page, List<String> warnings) {
    page.paragraph(sentences(comparison.reasons(), page));
    page.paragraph(sentences(comparison.notes(), page));
    page.paragraph(lines(CostTables.changes(comparison.costs()), page));
    page.paragraph(lines(ComparisonTables.latencies(before, after, MAX_ROWS), page));
    if (!comparison.smallest().isEmpty()) {
      page.paragraph(
          sentences(List.of("smallest detectable changes: " + comparison.smallest()), page));
    }
    page.section("setup differences", lines(ComparisonTables.setUp(comparison.setUp()), page));
    page.section("warnings", page.indented(warnings, TextStyle.DOUBTFUL));
  }

  /** Returns texts in full; on a terminal, wrapped between words. */
  private static List<String> sentences(List<String> texts, TextPage page) {
    return texts.stream()
        .flatMap(
            text ->
                page.capabilities().terminal()
                    ? TerminalText.wrapped(text, COLUMNS, Integer.MAX_VALUE).stream()
                    : Stream.of(TerminalText.harmless(text)))
        .map(line -> "  " + line)
        .toList();
  }

  private static List<String> lines(Table<?> table, TextPage page) {
    return TextTable.layOut(table, page.capabilities(), MAX_TEXT, row -> TextStyle.PLAIN);
  }

  private static TextStyle paint(Outcome outcome) {
    return switch (outcome) {
      case BETTER -> TextStyle.GOOD;
      case WORSE -> TextStyle.BAD;
      case NOISE -> TextStyle.PLAIN;
      case NOT_COMPARABLE -> TextStyle.DOUBTFUL;
    };
  }
}
