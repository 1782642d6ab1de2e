package io.orcastrike.report.internal.table;

import io.orcastrike.report.internal.format.CostFormat;
import io.orcastrike.report.internal.table.Column.Kind;
import io.orcastrike.result.CostResult;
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

  private static Cell amount(String cost, double value) {
    return new Cell.Figure(new CostFormat(cost).amount(value), value);
  }
}
