package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.report.internal.table.Cell;
import io.orcastrike.report.internal.table.Column.Kind;
import io.orcastrike.report.internal.table.PlaceTable;
import io.orcastrike.report.internal.table.Table;
import io.orcastrike.result.Profile.CodePlace;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.StatementResult;
import io.orcastrike.result.internal.wording.Remedies;
import io.orcastrike.result.internal.wording.Symptoms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The tables of what the probes measured in the service. Their rows are figures, not causes. */
public final class ProbeFigures {
  private static final int MAX_STATEMENTS = 2;
  private static final int MAX_STATEMENT = 86;
  private static final int MAX_PLACES = 3;

  private ProbeFigures() {}

  /** Returns the tables for the answer of a run; none unless it was too slow. */
  static List<Figures<?>> of(Symptoms symptoms) {
    List<Figures<?>> tables = new ArrayList<>();
    if (symptoms.isSlow()) {
      List<StatementResult> heaviest =
          symptoms.report().statements().stream().limit(MAX_STATEMENTS).toList();
      tables.add(statements(heaviest, MAX_STATEMENTS, MAX_STATEMENT));
      if (!Remedies.isCertain(symptoms.report())) {
        tables.add(places(symptoms.report()));
      }
    }
    tables.removeIf(each -> each.table().rows().isEmpty());
    return tables;
  }

  /**
   * Returns a table of the first of a run's statements, which took the most time.
   *
   * @param maxText the length to which a statement is clipped
   */
  public static Figures<StatementResult> statements(
      List<StatementResult> all, int maxRows, int maxText) {
    double iterations = all.isEmpty() ? 0 : all.getFirst().iterations().orElse(0);
    Table<StatementResult> table =
        Table.first(maxRows, all, "more statements")
            .column(
                "heaviest statements",
                Kind.TEXT,
                each -> new Cell.Code(TextClipper.statement(each.text(), maxText)))
            .number(
                "calls", each -> each.calls() / (iterations > 0 ? iterations : 1), Formats::number)
            .number(
                "ms",
                each -> each.time().toNanos() / 1e6 / Math.max(1, each.calls()),
                Formats::number)
            .number("rows", each -> 1.0 * each.rows() / Math.max(1, each.calls()), Formats::number)
            .number(
                "blocks",
                each -> 1.0 * each.blocks() / Math.max(1, Math.max(each.calls(), each.rows())),
                Formats::number);
    String note =
        "calls %s; ms and rows per call; blocks read per row"
            .formatted(iterations > 0 ? "per iteration" : "in total, without the warm-up");
    return new Figures<>("statements", table, _ -> Optional.empty(), note, false);
  }

  private static Figures<CodePlace> places(RunReport report) {
    List<CodePlace> fullest =
        report.profiles().stream()
            .flatMap(each -> each.places().stream())
            .sorted(Comparator.comparingDouble(each -> -each.slowThreads()))
            .limit(MAX_PLACES)
            .toList();
    return new Figures<>("places", PlaceTable.brief(fullest), _ -> Optional.empty(), "", false);
  }
}
