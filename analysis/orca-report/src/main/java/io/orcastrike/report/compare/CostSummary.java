package io.orcastrike.report.compare;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.report.compare.Comparison.CostChange;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.Comparison.StatementChange;
import io.orcastrike.report.internal.format.CostFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;

/** Describes changes of costs. */
final class CostSummary {
  private static final int MAX_STATEMENT = 200;

  private CostSummary() {}

  /** Describes the costs that went one way. */
  static List<String> of(List<CostChange> costs, Outcome way) {
    return costs.stream().filter(cost -> cost.outcome() == way).map(CostSummary::change).toList();
  }

  private static String change(CostChange change) {
    CostFormat cost = new CostFormat(change.name());
    double was = change.before();
    double is = change.after();
    String verb = is > was ? "rose" : "fell";
    if (cost.isCounter()) {
      DoubleFunction<String> amount =
          cost.amount(was).equals(cost.amount(is)) ? Formats::number : cost::amount;
      return "%s %s from %s to %s per iteration%s"
          .formatted(
              cost.title(),
              verb,
              amount.apply(was),
              amount.apply(is),
              change.statements().isEmpty() ? "" : ": " + statements(change.statements()));
    }
    String where =
        change.methods().isEmpty()
            ? ""
            : ", %s in %s"
                .formatted(
                    change.explained() > 0.5 ? "mostly" : "partly", listed(change.methods()));
    return "%s per iteration %s by %s (%s to %s)%s"
        .formatted(
            cost.title(),
            verb,
            percent(Math.abs(is / was - 1)),
            cost.amount(was),
            cost.amount(is),
            where);
  }

  /** Returns a clause for each statement. */
  static String statements(List<StatementChange> changes) {
    List<String> clauses = new ArrayList<>();
    for (StatementChange change : changes) {
      String text = '"' + TextClipper.statement(change.text(), MAX_STATEMENT) + '"';
      String was = Formats.number(change.before());
      String is = Formats.number(change.after());
      clauses.add(
          switch (change.kind()) {
            case NEW -> "%s is new (calls: %s)".formatted(text, is);
            case MORE_CALLS -> "%s runs more often (calls: %s to %s)".formatted(text, was, is);
            case MORE_BLOCKS ->
                "%s reads more (blocks per call: %s to %s)".formatted(text, was, is);
          });
    }
    return String.join("; ", clauses);
  }

  private static String percent(double share) {
    return Formats.number(100 * share, 2) + "%";
  }

  private static String listed(List<String> items) {
    String first = String.join(", ", items.subList(0, items.size() - 1));
    return first.isEmpty() ? items.getLast() : first + " and " + items.getLast();
  }
}
