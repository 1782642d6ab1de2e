package io.orcastrike.report.internal.answer;

import io.orcastrike.api.Selector;
import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.CostChange;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.Comparison.StatementChange;
import io.orcastrike.report.internal.format.CostFormat;
import io.orcastrike.report.internal.format.Subjects;
import java.util.List;
import java.util.function.DoubleFunction;

/**
 * A figure or a cost, before and after, as people read it.
 *
 * @param name such as {@code p95 of "book"}
 * @param allowed the value beyond which it is worse; NaN if there is none
 * @param format gives a value with its unit
 */
public record ComparedFigure(
    String name,
    double before,
    double after,
    double allowed,
    Outcome outcome,
    DoubleFunction<String> format) {
  /**
   * @param among all that was compared, from which the name must tell it apart
   */
  static ComparedFigure of(Change change, List<Selector> among) {
    String subject = Subjects.words(change.key(), among);
    String name =
        switch (change.kind()) {
          case LATENCY, THROUGHPUT, DISTRIBUTION ->
              (change.figure().equals("p50") ? "median" : change.figure()) + " of " + subject;
          case ERRORS -> "error rate of " + subject;
          case CHECK -> "failures of %s in %s".formatted(change.figure(), subject);
          case GROWTH -> "slowdown of %s during the run".formatted(subject);
        };
    DoubleFunction<String> format =
        switch (change.kind()) {
          case LATENCY -> Formats::timeOfMillis;
          case DISTRIBUTION -> Formats::threeDigits;
          case THROUGHPUT -> rate -> Formats.threeDigits(rate) + "/s";
          case ERRORS, CHECK -> share -> Formats.number(100 * share) + "%";
          case GROWTH -> factor -> Formats.threeDigits(factor) + " times";
        };
    return new ComparedFigure(
        name, change.before(), change.after(), change.allowed(), change.outcome(), format);
  }

  static ComparedFigure of(CostChange change) {
    CostFormat cost = new CostFormat(change.name());
    return new ComparedFigure(
        cost.title() + " per iteration",
        change.before(),
        change.after(),
        change.allowed(),
        change.outcome(),
        cost.isCounter() ? Formats::number : cost::amount);
  }

  static ComparedFigure of(StatementChange heavier) {
    return new ComparedFigure(
        "blocks per call of a statement",
        heavier.before(),
        heavier.after(),
        Double.NaN,
        Outcome.WORSE,
        Formats::number);
  }

  /** Says how it moved, such as {@code p95 of "book" fell from 3.29 s to 130 ms}. */
  public String clause() {
    if (text(before).equals(text(after))) {
      return "%s stayed at %s".formatted(name, text(after));
    }
    String verb = outcome == Outcome.NOISE ? "went" : after > before ? "rose" : "fell";
    return "%s %s from %s to %s".formatted(name, verb, text(before), text(after));
  }

  /** Returns one of its values with the unit. */
  public String text(double value) {
    return Double.isNaN(value) ? Formats.NONE : format.apply(value);
  }

  String result() {
    return switch (outcome) {
      case BETTER -> "better";
      case WORSE -> "worse";
      case NOISE, NOT_COMPARABLE -> Double.isNaN(allowed) ? "not judged" : "no clear change";
    };
  }
}
