package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Change;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.TypicalTime.Rating;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.AnswerWording;
import io.orcastrike.result.internal.wording.Breach;
import io.orcastrike.result.internal.wording.FailedRequests;
import io.orcastrike.result.internal.wording.ThresholdResults;
import java.util.Optional;

/**
 * Words the first line of a comparison: how the later run stands, and what changed.
 *
 * @param deciding the figure that decided the outcome, or came closest to it
 * @param endsElsewhere whether changed redirects matter more than that figure
 */
record ComparisonHeadline(
    RunReport before,
    RunReport after,
    Comparison comparison,
    Optional<ComparedFigure> deciding,
    boolean endsElsewhere) {

  static final String BUT_BUSIER = ", but the machine was much busier";

  String text() {
    String plan = after.info().plan();
    if (comparison.outcome() == Outcome.NOT_COMPARABLE) {
      return plan + ": " + obstacle();
    }
    if (comparison.isPair()) {
      return plan + ": " + ofPair() + failures("; ");
    }
    boolean passes = after.verdict() == Verdict.PASSED;
    boolean isContrary = comparison.outcome() == (passes ? Outcome.WORSE : Outcome.BETTER);
    return "%s %s at %s%s%s"
            .formatted(plan, state(), after.info().peak(), isContrary ? ", but " : ": ", change())
        + failures(isContrary ? ", and " : ", but ");
  }

  private String failures(String conjunction) {
    return inHeadline().map(conjunction::concat).orElse("")
        + FailedRequests.ofPass(after).map("; "::concat).orElse("");
  }

  /** Says how the new build of a pair differs from the old one. Failures come before times. */
  String ofPair() {
    Outcome outcome = comparison.outcome();
    if (outcome == Outcome.NOT_COMPARABLE) {
      return obstacle();
    }
    if (endsElsewhere) {
      return "requests end at other pages than in the old build";
    }
    TypicalFigures typical = new TypicalFigures(comparison);
    if (outcome == Outcome.NOISE) {
      return typical.ruledOut();
    }
    Optional<String> figure =
        deciding
            .filter(it -> it.outcome() == outcome)
            .map(
                it ->
                    "%s is %s, against %s in the old build"
                        .formatted(it.name(), it.text(it.after()), it.text(it.before())));
    boolean isAboutFailures =
        comparison.changes().stream()
            .filter(it -> it.kind() == Change.Kind.ERRORS || it.kind() == Change.Kind.CHECK)
            .anyMatch(it -> it.outcome() == outcome);
    return typical
        .clause(outcome == Outcome.WORSE ? Rating.SLOWER : Rating.FASTER)
        .filter(_ -> !isAboutFailures)
        .or(() -> figure)
        .orElse("the old build passed a threshold that the new one fails");
  }

  /** Returns the reason or the warning that the headline gives in full, if any. */
  Optional<String> inHeadline() {
    return comparison.outcome() == Outcome.NOT_COMPARABLE
        ? Optional.of(obstacle())
        : AnswerWording.unjudgedFailures(after);
  }

  /** Tells whether the later run is worse only because a threshold now fails. */
  boolean isAboutALimit() {
    return comparison.outcome() == Outcome.WORSE
        && decidingClause().isEmpty()
        && brokenLimit().isPresent();
  }

  /** Says how the later run stands against its limits, and whether that is new. */
  private String state() {
    if (!hasVerdict(after)) {
      return "has no verdict";
    }
    boolean passes = after.verdict() == Verdict.PASSED;
    if (passes && comparison.outcome() == Outcome.WORSE) {
      return "is within its limits"; // "passes" would contradict the exit code
    }
    String since = before.verdict() == after.verdict() ? "still " : "now ";
    return (hasVerdict(before) ? since : "") + (passes ? "passes" : "fails");
  }

  private String change() {
    if (endsElsewhere) {
      return "requests end at other pages than before";
    }
    boolean mayBeTheTest =
        comparison.outcome() == Outcome.WORSE && new Regression(after, comparison).mayBeTheTest();
    return decidingClause().or(this::brokenLimit).orElse("no figure clearly changed")
        + (mayBeTheTest ? " after a change of the test" : "");
  }

  private Optional<String> decidingClause() {
    boolean isWorse = comparison.outcome() == Outcome.WORSE || comparison.slowerOnBusierMachine();
    return deciding
        .filter(figure -> !isWorse || figure.outcome() == Outcome.WORSE)
        .map(ComparedFigure::clause);
  }

  /** A threshold can fail by a change that is too small to count by itself. */
  private Optional<String> brokenLimit() {
    return after.thresholds().stream()
        .sorted(Breach.WORST_FIRST)
        .flatMap(
            is ->
                ThresholdResults.formerPass(before, is).stream()
                    .map(
                        was ->
                            "%s (before: %s)"
                                .formatted(new Breach(after, is).clause(), was.observedText())))
        .findFirst();
  }

  private String obstacle() {
    if (!comparison.isPair() && !(hasVerdict(after) && hasVerdict(before))) {
      return "the %s run was %s"
          .formatted(
              hasVerdict(after) ? "earlier" : "later",
              Formats.words((hasVerdict(after) ? before : after).verdict()));
    }
    if (comparison.slowerOnBusierMachine()) {
      return change() + BUT_BUSIER;
    }
    return AnswerWording.shortFirst(comparison.doubts())
        .orElseGet(
            () ->
                hasVerdict(before)
                    ? "these runs may hide a regression"
                    : "the old build's run was " + Formats.words(before.verdict()));
  }

  private static boolean hasVerdict(RunReport run) {
    return run.verdict().judgesService();
  }
}
