package io.orcastrike.report.internal.text;

import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.table.ComparisonTables;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.RunReport;
import java.util.List;

/** A comparison of two runs as text. */
public record ComparisonText(RunReport before, RunReport after, Comparison comparison)
    implements Summary {
  private static final int MAX_ROWS = 60;
  private static final int MAX_TEXT = 60;

  @Override
  public void addOutcome(TextPage page) {
    Outcome outcome = comparison.outcome();
    page.add(
        List.of(
            "%s  %s  run %s against %s"
                .formatted(
                    paint(outcome).on(outcome.name().replace('_', ' '), page.capabilities()),
                    TerminalText.harmless(after.info().plan()),
                    after.info().runId(),
                    before.info().runId())));
  }

  @Override
  public void addDetails(TextPage page, List<String> warnings) {
    page.paragraph(lines(ComparisonTables.latencies(before, after, MAX_ROWS), page));
    page.paragraph(page.indented(comparison.reasons(), TextStyle.PLAIN));
    if (!comparison.smallest().isEmpty()) {
      page.paragraph(
          page.indented(
              List.of("smallest detectable changes: " + comparison.smallest()), TextStyle.PLAIN));
    }
    page.section("setup differences", lines(ComparisonTables.setUp(comparison.setUp()), page));
    page.section("warnings", page.indented(warnings, TextStyle.DOUBTFUL));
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
