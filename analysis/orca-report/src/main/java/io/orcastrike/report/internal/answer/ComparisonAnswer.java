package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.redirect.RedirectChanges;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.Deliveries;
import io.orcastrike.result.Fault;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Validity;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.FaultWording;
import io.orcastrike.result.internal.wording.NextSteps;
import io.orcastrike.result.internal.wording.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the {@link StyledAnswer} of a comparison. Whatever names no run is about the later one.
 */
public final class ComparisonAnswer {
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
    ComparisonHeadline headline = headline();
    ComparisonTrust trust = new ComparisonTrust(before, after, comparison);
    return new StyledAnswer(
        style(),
        words(outcome, comparison.accepted()),
        comparison.exitCode() == 0,
        headline.text(),
        headline.inHeadline(),
        tested(run),
        tables(run),
        reasons(run, headline),
        cause(run),
        warnings(run),
        trust.level(),
        trust.text(),
        next().orElse(run.next()),
        /* baseline= */ Optional.empty());
  }

  ComparisonHeadline headline() {
    return new ComparisonHeadline(before, after, comparison, deciding(), endsElsewhere());
  }

  public boolean isPair() {
    return comparison.isPair();
  }

  private List<Figures<?>> tables(StyledAnswer run) {
    if (!showsChanges() && !isPair()) {
      return run.figures();
    }
    List<Figures<?>> tables = new ArrayList<>(figures.brief(isDecidedByAllowance()));
    tables.addAll(run.figures());
    return tables;
  }

  private List<String> reasons(StyledAnswer run, ComparisonHeadline headline) {
    if (outcome == Outcome.NOT_COMPARABLE) {
      return comparison.doubts();
    }
    List<String> reasons = new ArrayList<>(run.allReasons());
    if (headline.isAboutALimit()) {
      reasons.add("a threshold that now fails counts as worse, however small the change");
    }
    return reasons;
  }

  private List<Line> cause(StyledAnswer run) {
    return outcome == Outcome.WORSE ? new Regression(after, comparison).cause() : run.cause();
  }

  public ComparedFigures figures() {
    return figures;
  }

  /** Returns the figure that decided the outcome or, if none changed, came closest to it. */
  public Optional<ComparedFigure> deciding() {
    return showsChanges() ? figures.deciding().stream().findFirst() : Optional.empty();
  }

  private boolean showsChanges() {
    return outcome != Outcome.NOT_COMPARABLE || mayBeTheMachine();
  }

  /** Tells whether the later run would be worse, had its machine not been much busier. */
  boolean mayBeTheMachine() {
    return outcome == Outcome.NOT_COMPARABLE && comparison.slowerOnBusierMachine();
  }

  /** Tells whether it takes the allowance to explain the outcome, because no threshold does. */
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
        ? !redirects.warnings().isEmpty() || isGainWithheld()
        : outcome == Outcome.NOT_COMPARABLE
            && comparison.doubts().stream().anyMatch(redirects.doubts()::contains);
  }

  /**
   * Tells whether a figure is better although the outcome is no clear change. Only redirects cause
   * that. They may have changed several builds ago, so the two runs at hand need not show it.
   */
  private boolean isGainWithheld() {
    return outcome == Outcome.NOISE
        && figures.changed().stream().anyMatch(each -> each.outcome() == Outcome.BETTER);
  }

  static String words(Outcome outcome, boolean isAccepted) {
    return (isAccepted ? "ACCEPTED, though " : "")
        + (outcome == Outcome.NOISE ? "NO CLEAR CHANGE" : Formats.words(outcome));
  }

  private List<String> tested(StyledAnswer run) {
    List<String> lines = new ArrayList<>(run.tested());
    if (isPair() && before.validity() != Validity.NO_LOAD) {
      List<String> targets = Texts.few(before.info().targets());
      lines.add(
          "beside the old build" + (targets.isEmpty() ? "" : " on " + String.join(", ", targets)));
    }
    if (!before.info().load().equals(after.info().load())) {
      Texts.few(before.info().load())
          .forEach(load -> lines.add((isPair() ? "old build: " : "before: ") + load));
    }
    return lines;
  }

  private List<String> warnings(StyledAnswer run) {
    List<String> texts = new ArrayList<>();
    if (outcome == Outcome.WORSE) {
      String anyway =
          "; the %s counts as worse anyway".formatted(isPair() ? "new build" : "later run");
      comparison.doubts().forEach(it -> texts.add(it + anyway));
    }
    texts.addAll(comparison.warnings());
    figures.possibly(Outcome.WORSE).forEach(it -> texts.add(possibility(it)));
    comparison.costs().stream()
        .filter(cost -> cost.outcome() == Outcome.NOISE)
        .flatMap(cost -> cost.statements().stream())
        .map(each -> Regression.clause(each) + ", but the total is within its allowance")
        .forEach(texts::add);
    if (outcome != Outcome.WORSE) {
      comparison.heavierStatements().stream()
          .map(each -> Regression.clause(each) + ", which does not count in such a run")
          .forEach(texts::add);
    }
    texts.addAll(run.allWarnings());
    if (isPair()) {
      before.faults(Fault.Message.class).stream()
          .filter(it -> it.topic() == Fault.Topic.TEST && !after.faults().contains(it))
          .forEach(it -> texts.add("in the old build's run, " + it.text()));
    }
    return List.copyOf(texts);
  }

  private static String possibility(ComparedFigure figure) {
    String allowance =
        figure.outcome() == Outcome.WORSE && figure.allowed() > 0
            ? " (allowed: %s)".formatted(figure.text(figure.allowed()))
            : "";
    return "%s%s, which may be chance and does not count".formatted(figure.clause(), allowance);
  }

  /** Returns the step that the comparison calls for; empty if the later run's own step applies. */
  private Optional<List<Line>> next() {
    if (comparison.accepted() || !after.verdict().judgesService()) {
      return Optional.empty();
    }
    if (endsElsewhere()) {
      return Optional.of(
          NextSteps.say("find out why the redirects changed; each run's report lists them"));
    }
    if (mayBeTheMachine()) {
      return Optional.of(new NextSteps(after.info()).compareWithLessLoad(after));
    }
    if (outcome == Outcome.NOT_COMPARABLE) {
      return Optional.of(
          NextSteps.say(
              adviceOnAddresses()
                  .orElse(
                      "compare complete runs of the same test, with the same load and options")));
    }
    boolean passes = after.verdict() == Verdict.PASSED;
    if (outcome == Outcome.WORSE) {
      Regression regression = new Regression(after, comparison);
      return regression
          .remedy()
          .or(() -> passes ? Optional.of(regression.investigation()) : Optional.empty());
    }
    return passes && !figures.possibly(Outcome.WORSE).isEmpty()
        ? Optional.of(
            NextSteps.say(
                (isPair() ? "run the pair for longer" : "compare more runs")
                    + ", to tell such a change from chance"))
        : Optional.empty();
  }

  /** Says how to make the costs known that a probe of the later run could not add up. */
  private Optional<String> adviceOnAddresses() {
    return after.faults(Fault.SeveralAddresses.class).stream()
        .findFirst()
        .flatMap(fault -> FaultWording.ALONE.sentence(fault).advice());
  }

  /** Tells whether the next step is against a measured cause of the outcome. */
  boolean hasRemedy() {
    return outcome == Outcome.WORSE
        ? new Regression(after, comparison).remedy().isPresent()
        : outcome == Outcome.NOT_COMPARABLE && adviceOnAddresses().isPresent();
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
    return (isPair() ? "Old build: %s. New build: %s." : "Before: %s. After: %s.")
        .formatted(side(before, comparison.runsBefore()), side(after, comparison.runsAfter()));
  }

  private static String side(RunReport run, int runs) {
    return (runs > 1 ? runs + " runs, such as " : "run ") + run.info().runId();
  }
}
