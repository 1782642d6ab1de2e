package io.orcastrike.report.internal.table;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.report.internal.format.CostFormat;
import io.orcastrike.report.internal.table.Column.Kind;
import io.orcastrike.result.CostResult;
import io.orcastrike.result.StatementResult;
import io.orcastrike.result.internal.CostResultData;
import java.util.List;

/** The tables of what an iteration cost the target. */
public final class CostTables {
  private static final int MAX_ROWS = 30;

  private CostTables() {}

  /** Returns the costs of one run that are known. */
  public static Table<CostResult> of(List<CostResult> costs) {
    return Table.first(
            MAX_ROWS, costs.stream().filter(CostResultData::coversRun).toList(), "more costs")
        .name("target's cost", cost -> new CostFormat(cost.name()).title())
        .column(
            "per iteration",
            Kind.NUMBER,
            cost -> amount(cost.name(), cost.perIteration().orElseThrow()));
  }

  /**
   * Returns the statements that took the most time. If their iterations are unknown, it has the
   * totals after the warm-up.
   *
   * @param maxText the length to which a statement is clipped
   */
  public static Table<StatementResult> statements(
      List<StatementResult> statements, int maxRows, int maxText) {
    double iterations = statements.isEmpty() ? 0 : statements.getFirst().iterations().orElse(0);
    double divisor = iterations > 0 ? iterations : 1;
    return Table.first(maxRows, statements, "more statements")
        .number("calls", each -> each.calls() / divisor, Formats::number)
        .number("rows", each -> each.rows() / divisor, Formats::number)
        .number("blocks", each -> each.blocks() / divisor, Formats::number)
        .number("ms", each -> each.time().toNanos() / 1e6 / divisor, Formats::number)
        .column(
            iterations > 0
                ? "per iteration, of the statement"
                : "in total without warm-up, of the statement",
            Kind.TEXT,
            each -> new Cell.Code(TextClipper.statement(each.text(), maxText)));
  }

  private static Cell amount(String cost, double value) {
    return new Cell.Figure(new CostFormat(cost).amount(value), value);
  }
}
