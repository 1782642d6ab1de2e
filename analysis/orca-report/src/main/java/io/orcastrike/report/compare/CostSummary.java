package io.orcastrike.report.compare;

import io.orcastrike.api.Cost;
import io.orcastrike.api.Selector.Scope;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.core.internal.text.TextClipper;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.CostChange;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.Comparison.StatementChange;
import io.orcastrike.report.internal.format.CostFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.function.UnaryOperator;

/** Describes changes of costs, and those that would not have been noticed, in whole sentences. */
final class CostSummary {
  private static final int MAX_STATEMENT = 200;

  private CostSummary() {}

  static String change(CostChange change, UnaryOperator<String> quote) {
    CostFormat cost = new CostFormat(change.name());
    double was = change.before();
    double is = change.after();
    String title = cost.title();
    String subject =
        Cost.withId(cost.name()).isPresent()
            ? title.substring(0, 1).toUpperCase(Locale.ROOT) + title.substring(1)
            : quote.apply(title);
    String verb = is > was ? "rose" : "fell";
    if (cost.isCounter()) {
      DoubleFunction<String> amount =
          cost.amount(was).equals(cost.amount(is)) ? Formats::number : cost::amount;
      return "%s %s from %s to %s per iteration%s."
          .formatted(
              subject,
              verb,
              amount.apply(was),
              amount.apply(is),
              change.statements().isEmpty() ? "" : ": " + statements(change.statements(), quote));
    }
    String where =
        change.methods().isEmpty()
            ? ""
            : ", %s in %s"
                .formatted(
                    change.explained() > 0.5 ? "mostly" : "partly",
                    listed(change.methods().stream().map(quote).toList(), "and"));
    return "%s per iteration %s by %s (%s to %s)%s."
        .formatted(
            subject,
            verb,
            percent(Math.abs(is / was - 1)),
            cost.amount(was),
            cost.amount(is),
            where);
  }

  /** Returns a clause for each statement. */
  static String statements(List<StatementChange> changes, UnaryOperator<String> quote) {
    List<String> clauses = new ArrayList<>();
    for (StatementChange change : changes) {
      String text = quote.apply(TextClipper.statement(change.text(), MAX_STATEMENT));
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

  /**
   * Says how large a change of a cost or of p95 could have been, where none was seen. Steady
   * counters are left out.
   */
  static List<String> unnoticed(List<CostChange> costs, List<Change> changes) {
    Map<String, Double> smallest = new LinkedHashMap<>();
    for (CostChange change : costs) {
      CostFormat cost = new CostFormat(change.name());
      boolean isUncertain =
          !cost.isCounter()
              || (change.before() > 0
                  && change.smallest() > CostComparer.minIncreaseOfCounter(change.before()));
      if (isUncertain && change.outcome() == Outcome.NOISE) {
        smallest.put(cost.title(), change.smallest() / change.before());
      }
    }
    for (Change change : changes) {
      if (ChangeDetector.isHeadline(change) && change.outcome() == Outcome.NOISE) {
        String of = change.key().scope() == Scope.ITERATIONS ? "iteration " : "request ";
        smallest.merge(of + change.figure(), change.smallest(), Math::max);
      }
    }
    List<String> limits = new ArrayList<>();
    List<String> blind = new ArrayList<>();
    smallest.forEach(
        (figure, share) -> {
          if (Double.isFinite(share)) {
            limits.add("in %s below %s".formatted(figure, percent(share)));
          } else {
            blind.add(figure);
          }
        });
    List<String> sentences = new ArrayList<>();
    if (!limits.isEmpty()) {
      sentences.add("A change %s would not have been noticed.".formatted(listed(limits, "or")));
    }
    if (!blind.isEmpty()) {
      sentences.add(
          "Even a large change in %s would not have been noticed.".formatted(listed(blind, "or")));
    }
    return sentences;
  }

  private static String percent(double share) {
    return Formats.number(100 * share, 2) + "%";
  }

  private static String listed(List<String> items, String conjunction) {
    String first = String.join(", ", items.subList(0, items.size() - 1));
    return first.isEmpty() ? items.getLast() : first + " " + conjunction + " " + items.getLast();
  }
}
