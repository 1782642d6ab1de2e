package io.orcastrike.report.compare;

import java.util.List;
import java.util.function.UnaryOperator;

/** The implementation of {@link Comparison.CostChange}. */
record CostChangeData(
    String name,
    double before,
    double after,
    double smallest,
    Comparison.Outcome outcome,
    List<String> methods,
    double explained,
    List<Comparison.StatementChange> statements)
    implements Comparison.CostChange {
  @Override
  public String describe(UnaryOperator<String> quote) {
    return CostSummary.change(this, quote);
  }
}
