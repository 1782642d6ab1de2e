package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.redirect.RedirectChanges;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.AnswerWording;
import io.orcastrike.result.internal.wording.Breach;
import io.orcastrike.result.internal.wording.Limits;
import io.orcastrike.result.internal.wording.NextSteps;
import io.orcastrike.result.internal.wording.Texts;
import io.orcastrike.result.internal.wording.Trust;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the {@link StyledAnswer} of a comparison. Whatever names no run is about the later one.
 */
public final class ComparisonAnswer {

  /** With fewer earlier runs, a time may rise by a third or more and not count as worse. */
  private static final int ENOUGH_RUNS = 3;

  private final RunReport before;
  private final RunReport after;
  private final Deliveries deliveries;
  private final Comparison comparison;
  private final Outcome outcome;
  private final ComparedFigures figures;
  private final RedirectChanges redirects;

  /**
   * @param deliveries those of the later run
   */
  public ComparisonAnswer(
      RunReport before, RunReport after, Deliveries deliveries, Comparison comparison) {
    this.before = before;
    this.after = after;
    this.deliveries = deliveries;
    this.comparison = comparison;
    outcome = comparison.outcome();
    figures = new ComparedFigures(comparison);
    redirects = new RedirectChanges(before, after);
  }

  public StyledAnswer answer() {
    StyledAnswer run = RunAnswer.of(after, deliveries);
    String rate = RequestFigures.rate(after.measured()).map("now "::concat).orElse("");
    boolean isComparable = outcome != Outcome.NOT_COMPARABLE;
    return StyledAnswerBuilder.builder(run)
        .baseStyle(style())
        .baseOutcome(words(outcome, comparison.accepted()))
        .isPass(comparison.exitCode() == 0)
        .headline(headline())
        .told(isComparable ? Optional.empty() : Optional.of(obstacle()))
        .tested(tested(run))
        .figures(
            isComparable
                ? List.of(
                    figures.brief(isDecidedByAllowance()).noting(rate), LimitFigures.of(after))
                : run.figures())
        .allReasons(isComparable ? why(run) : comparison.doubts())
        .cause(outcome == Outcome.WORSE ? new Regression(after, comparison).cause() : run.cause())
        .allWarnings(warnings())
        .trustLevel(Trust.level(isReliable(), isUsable()))
        .trustText(trust())
        .next(next().orElse(run.next()))
        .build();
  }

  private List<String> why(StyledAnswer run) {
    List<String> reasons = new ArrayList<>(run.allReasons());
    if (outcome == Outcome.WORSE && decidingClause().isEmpty() && brokenLimit().isPresent()) {
      reasons.add("a limit that now fails counts as worse, however small the change");
    }
    return reasons;
  }

  public ComparedFigures figures() {
    return figures;
  }

  /** Returns the figure that decided the outcome or, if none changed, came closest to it. */
  public Optional<ComparedFigure> deciding() {
    return figures.deciding().stream().findFirst().filter(any -> outcome != Outcome.NOT_COMPARABLE);
  }

  /** Tells whether it takes the allowance to explain the outcome, because no limit does. */
  public boolean isDecidedByAllowance() {
    return after.verdict() != Verdict.FAILED
        && deciding().filter(it -> it.outcome() == Outcome.WORSE && it.allowed() >= 0).isPresent();
  }

  /** It is good only if nothing is wrong, and nothing that is unknown could be. */
  private StatusStyle style() {
    if (comparison.accepted()) {
      return StatusStyle.GOOD;
    }
    if (outcome == Outcome.WORSE) {
      return StatusStyle.BAD;
    }
    boolean isOpen = outcome == Outcome.NOT_COMPARABLE || mayHaveMissedSomething();
    return isOpen && after.verdict() == Verdict.PASSED
        ? StatusStyle.DOUBTFUL
        : StatusStyle.of(after.verdict());
  }

  private boolean mayHaveMissedSomething() {
    return (outcome == Outcome.NOISE && !comparison.unjudged().isEmpty()) || endsElsewhere();
  }

  /** Tells whether redirects keep the later run from being comparable, or from being better. */
  private boolean endsElsewhere() {
    return outcome == Outcome.NOISE
        ? !redirects.warnings().isEmpty()
        : outcome == Outcome.NOT_COMPARABLE
            && comparison.doubts().stream().anyMatch(redirects.doubts()::contains);
  }

  static String words(Outcome outcome, boolean isAccepted) {
    return (isAccepted ? "ACCEPTED, though " : "")
        + (outcome == Outcome.NOISE ? "NO CLEAR CHANGE" : Formats.words(outcome));
  }

  private String headline() {
    String plan = after.info().plan();
    if (outcome == Outcome.NOT_COMPARABLE) {
      return plan + ": " + obstacle();
    }
    boolean passes = after.verdict() == Verdict.PASSED;
    boolean isContrary = outcome == (passes ? Outcome.WORSE : Outcome.BETTER);
    return "%s %s at %s%s%s"
        .formatted(plan, state(), after.info().peak(), isContrary ? ", but " : ": ", change());
  }

  /** Says how the later run stands against its limits, and whether that is new. */
  private String state() {
    if (!hasVerdict(after)) {
      return "has no verdict";
    }
    boolean passes = after.verdict() == Verdict.PASSED;
    if (passes && outcome == Outcome.WORSE) {
      return "is within its limits"; // "passes" would contradict the exit code
    }
    String since = before.verdict() == after.verdict() ? "still " : "now ";
    return (hasVerdict(before) ? since : "") + (passes ? "passes" : "fails");
  }

  private String change() {
    if (endsElsewhere()) {
      return "requests end at other pages than before";
    }
    return decidingClause().or(this::brokenLimit).orElse("no figure clearly changed");
  }

  private Optional<String> decidingClause() {
    return deciding()
        .filter(figure -> outcome != Outcome.WORSE || figure.outcome() == Outcome.WORSE)
        .map(ComparedFigure::clause);
  }

  /** A limit can fail by a change that is too small to count by itself. */
  private Optional<String> brokenLimit() {
    return after.thresholds().stream()
        .sorted(Breach.WORST_FIRST)
        .flatMap(
            is ->
                Limits.formerPass(before, is).stream()
                    .map(
                        was ->
                            "%s (before: %s)"
                                .formatted(new Breach(after, is).clause(), was.observedText())))
        .findFirst();
  }

  private String obstacle() {
    if (!hasVerdict(after) || !hasVerdict(before)) {
      return "the %s run was %s"
          .formatted(
              hasVerdict(after) ? "earlier" : "later",
              Formats.words((hasVerdict(after) ? before : after).verdict()));
    }
    return AnswerWording.shortFirst(comparison.doubts()).orElse("these runs may hide a regression");
  }

  private static boolean hasVerdict(RunReport run) {
    return run.verdict() == Verdict.PASSED || run.verdict() == Verdict.FAILED;
  }

  private List<String> tested(StyledAnswer run) {
    List<String> lines = new ArrayList<>(run.tested());
    if (!before.info().load().equals(after.info().load())) {
      Texts.few(before.info().load()).forEach(load -> lines.add("before: " + load));
    }
    return lines;
  }

  private List<String> warnings() {
    return Stream.of(
            comparison.doubts().stream()
                .filter(any -> outcome == Outcome.WORSE)
                .map(doubt -> doubt + "; the later run counts as worse anyway"),
            comparison.warnings().stream(),
            figures.possibly(Outcome.WORSE).stream().map(ComparisonAnswer::possibility),
            comparison.costs().stream()
                .filter(cost -> cost.outcome() == Outcome.NOISE)
                .flatMap(cost -> cost.statements().stream())
                .map(each -> Regression.clause(each) + ", but the total is within its allowance"),
            comparison.heavierStatements().stream()
                .filter(any -> outcome != Outcome.WORSE)
                .map(each -> Regression.clause(each) + ", which does not count in such a run"),
            RunAnswer.warnings(after, deliveries).stream())
        .flatMap(texts -> texts)
        .toList();
  }

  private static String possibility(ComparedFigure figure) {
    String allowance =
        figure.outcome() == Outcome.WORSE && figure.allowed() > 0
            ? " (allowed: %s)".formatted(figure.text(figure.allowed()))
            : "";
    return "%s%s, which may be chance and does not count".formatted(figure.clause(), allowance);
  }

  private boolean isUsable() {
    return outcome != Outcome.NOT_COMPARABLE
        && new Trust(before).isUsable()
        && new Trust(after).isUsable();
  }

  private boolean isReliable() {
    return isUsable()
        && new Trust(before).isReliable()
        && new Trust(after).isReliable()
        && comparison.doubts().isEmpty()
        && !isCoarse();
  }

  private boolean isCoarse() {
    return outcome == Outcome.NOISE && comparison.runsBefore() < ENOUGH_RUNS;
  }

  private String trust() {
    if (outcome == Outcome.NOT_COMPARABLE) {
      return Trust.sentences(List.of("these runs cannot rule out a regression"));
    }
    List<String> text = new ArrayList<>();
    text.add(
        "%s compared with %s%s."
            .formatted(
                Formats.plural(comparison.runsAfter(), "run"),
                Formats.plural(comparison.runsBefore(), "earlier run"),
                isCoarse() ? ", so only a large change would show" : ""));
    text.add(new Trust(after).detailsBeside(new Trust(before)));
    List<String> unjudged = comparison.unjudged();
    if (!unjudged.isEmpty()) {
      text.add("Orca could not compare " + String.join(", ", Texts.few(unjudged)));
    }
    return Trust.sentences(text);
  }

  /** Returns the step that the comparison calls for; empty if the later run's own step applies. */
  private Optional<List<Line>> next() {
    if (comparison.accepted() || !hasVerdict(after)) {
      return Optional.empty();
    }
    if (endsElsewhere()) {
      return Optional.of(
          NextSteps.say("find out why the redirects changed; each run's report lists them"));
    }
    if (outcome == Outcome.NOT_COMPARABLE) {
      return Optional.of(
          NextSteps.say("compare complete runs of the same test, with the same load and options"));
    }
    boolean passes = after.verdict() == Verdict.PASSED;
    if (outcome == Outcome.WORSE) {
      Regression regression = new Regression(after, comparison);
      return regression
          .remedy()
          .or(() -> passes ? Optional.of(regression.investigation()) : Optional.empty());
    }
    return passes && !figures.possibly(Outcome.WORSE).isEmpty()
        ? Optional.of(NextSteps.say("compare more runs, to tell such a change from chance"))
        : Optional.empty();
  }

  /** Tells whether the next step is against a cause of the regression that was measured. */
  boolean hasRemedy() {
    return outcome == Outcome.WORSE && new Regression(after, comparison).remedy().isPresent();
  }

  /** Returns the small print: which runs were compared, and what may have been missed. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(comparison.notes());
    figures.possibly(Outcome.BETTER).forEach(each -> notes.add(possibility(each) + "."));
    notes.add(sides());
    return notes;
  }

  /** Names the runs that were compared. */
  public String sides() {
    return "Before: %s. After: %s."
        .formatted(side(before, comparison.runsBefore()), side(after, comparison.runsAfter()));
  }

  private static String side(RunReport run, int runs) {
    return (runs > 1 ? runs + " runs, such as " : "run ") + run.info().runId();
  }
}
