package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.BaselineResult.Storage;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.compare.Conclusion;
import io.orcastrike.report.internal.answer.StyledAnswer.Part;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.RunOutcome;
import io.orcastrike.result.RunOutcome.BaselineVerdict;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.NextSteps;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the one {@link StyledAnswer} of a run: that of its comparison with a baseline if that
 * agrees with the exit code, and otherwise the run's own. In a pair, a run that failed keeps its
 * own.
 */
public record ConclusionAnswer(Conclusion run) {
  public StyledAnswer answer() {
    return run.baseline().map(this::withBaseline).orElseGet(this::ofRun);
  }

  /** Returns the answer with the exit code, as an application gets them. */
  public RunOutcome outcome() {
    return new RunOutcome(
        run.exitCode(), answer().plain(), run.report(), run.deliveries(), baselineVerdict());
  }

  private Optional<BaselineVerdict> baselineVerdict() {
    if (run.isUnstored()) {
      return Optional.of(BaselineVerdict.NOT_COMPLETED);
    }
    return run.baseline()
        .filter(_ -> run.runOutcome() == Verdict.PASSED || isComparisonDecisive())
        .flatMap(ConclusionAnswer::objection);
  }

  private static Optional<BaselineVerdict> objection(BaselineResult result) {
    return result
        .outcome()
        .flatMap(
            outcome ->
                switch (outcome) {
                  case BETTER, NOISE -> Optional.empty();
                  case WORSE -> Optional.of(BaselineVerdict.WORSE);
                  case NOT_COMPARABLE -> Optional.of(BaselineVerdict.NOT_COMPARABLE);
                })
        .map(verdict -> result.accepted() ? BaselineVerdict.ACCEPTED : verdict);
  }

  private StyledAnswer withBaseline(BaselineResult result) {
    Optional<ComparisonAnswer> decisive = isComparisonDecisive() ? comparison() : Optional.empty();
    StyledAnswer answer =
        decisive
            .map(ComparisonAnswer::answer)
            .orElseGet(() -> run.runOutcome() == Verdict.PASSED ? ofPass(result) : ofRun());
    return StyledAnswerBuilder.builder(answer)
        .baseline(standing(result))
        .next(run.isRejected() ? fixOrAccept(result, answer) : answer.next())
        .build()
        .withWarnings(result.warnings());
  }

  private Optional<Part> standing(BaselineResult result) {
    if (result.storage() != Storage.PAIRED) {
      String text = (comparisonLeftOut(result) + " " + storage(result)).strip();
      return Optional.of(Part.of("Baseline", List.of(text)));
    }
    if (run.report().info().isSmoke()) {
      return Optional.of(Part.of("Against", List.of("A smoke run is not compared.")));
    }
    return comparison()
        .filter(_ -> !isComparisonDecisive())
        .map(
            it ->
                "%s: %s."
                    .formatted(
                        ComparisonAnswer.words(result.outcome().orElseThrow(), false),
                        it.headline().ofPair()))
        .map(text -> Part.of("Against", List.of(text)));
  }

  private List<Line> fixOrAcceptPair(BaselineResult result) {
    Comparison changes = result.comparison().orElseThrow();
    NextSteps steps = new NextSteps(run.report().info());
    if (changes.outcome() == Outcome.WORSE) {
      return steps.acceptPair("undo the change or, if it is intended, accept it");
    }
    RunReport old = result.reference().orElseThrow();
    boolean isSetUpWrongly =
        changes.typicalTimes().isEmpty()
            && old.verdict().judgesService()
            && old.info().plan().equals(run.report().info().plan());
    return isSetUpWrongly
        ? NextSteps.say(
            "give each build its own host or port, and keep its client out of static fields")
        : steps.acceptPair(
            "solve the problem above, and run the pair again. Only if your change rules out a"
                + " comparison, accept it");
  }

  private List<Line> fixOrAccept(BaselineResult result, StyledAnswer answer) {
    if (result.storage() == Storage.PAIRED) {
      return fixOrAcceptPair(result);
    }
    NextSteps steps = new NextSteps(run.report().info());
    if (result.isUnreadable()) {
      return steps.accept(
          "restore the baseline or use an Orca that can read it; to begin again, accept a run");
    }
    if (mayBeTheMachine()) {
      return answer.next();
    }
    boolean hasRemedy = comparison().filter(ComparisonAnswer::hasRemedy).isPresent();
    Comparison changes = result.comparison().orElseThrow();
    if (!hasRemedy && new Regression(run.report(), changes).mayBeTheTest()) {
      return steps.accept("if the change of the test is intended, accept this run");
    }
    boolean isOnlyStep = !hasRemedy && changes.outcome() == Outcome.WORSE;
    List<Line> accept =
        steps.accept(
            isOnlyStep
                ? "undo the change or, if it is intended, accept it"
                : "if the change is intended, accept it");
    return hasRemedy ? Stream.concat(answer.next().stream(), accept.stream()).toList() : accept;
  }

  /** Returns the comparison with the stored runs, if there was one. */
  public Optional<ComparisonAnswer> comparison() {
    return run.comparison()
        .map(
            changes ->
                new ComparisonAnswer(
                    run.baseline().flatMap(BaselineResult::reference).orElseThrow(),
                    run.report(),
                    run.deliveries(),
                    changes));
  }

  /**
   * Tells whether the run would be worse than its baseline, had its machine not been much busier.
   */
  public boolean mayBeTheMachine() {
    return comparison().filter(ComparisonAnswer::mayBeTheMachine).isPresent();
  }

  /** Tells whether the answer is that of the comparison. */
  public boolean isComparisonDecisive() {
    return !run.isUnstored()
        && run.comparison()
            .filter(
                changes ->
                    run.runOutcome() == Verdict.PASSED
                        || (run.runOutcome() == Verdict.FAILED
                            && changes.outcome() == Outcome.WORSE
                            && !changes.isPair()))
            .isPresent();
  }

  private StyledAnswer ofRun() {
    return RunAnswer.of(run.report(), run.deliveries());
  }

  /** Returns the answer of a run that passed, but was not compared or could not be stored. */
  private StyledAnswer ofPass(BaselineResult result) {
    StyledAnswer own = ofRun();
    StyledAnswerBuilder answer =
        StyledAnswerBuilder.builder(own).baseStyle(StatusStyle.DOUBTFUL).isPass(run.passed());
    String lead =
        "%s is within its limits at %s, but "
            .formatted(run.report().info().plan(), run.report().info().peak());
    if (run.isUnstored()) {
      answer
          .baseStyle(StatusStyle.of(Verdict.NOT_COMPLETED))
          .baseOutcome(Formats.words(Verdict.NOT_COMPLETED))
          .inHeadline(Optional.empty())
          .headline(lead + "its baseline cannot be written")
          .next(
              List.of(
                  Line.text(
                      "Make the baseline's folder writable, or use it as a read-only baseline.")));
    } else if (result.isUnreadable() && !result.accepted()) {
      answer
          .baseOutcome(Formats.words(Outcome.NOT_COMPARABLE))
          .inHeadline(Optional.empty())
          .headline(lead + "its baseline cannot be read");
    } else {
      answer
          .baseOutcome(result.isUnreadable() ? "ACCEPTED" : own.baseOutcome())
          .headline(own.headline() + "; nothing was compared");
    }
    return answer.build();
  }

  /** Says what became of the comparison, unless the answer is about it. */
  private String comparisonLeftOut(BaselineResult result) {
    if (isComparisonDecisive() || whyNotCompared().isPresent()) {
      return "";
    }
    if (result.isUnreadable()) {
      return "No stored run of this load could be read.";
    }
    if (result.comparison().isEmpty()) {
      return result.loadChanges().isEmpty()
          ? "No stored run has this plan and load."
          : "No stored run has this load: %s.".formatted(String.join(", ", result.loadChanges()));
    }
    String change =
        comparison()
            .flatMap(ComparisonAnswer::deciding)
            .map(figure -> ": " + figure.clause())
            .orElse("");
    return ComparisonAnswer.words(result.comparison().get().outcome(), false)
        + change
        + (mayBeTheMachine() ? ComparisonHeadline.BUT_BUSIER : "")
        + ".";
  }

  private Optional<String> whyNotCompared() {
    if (run.report().info().isSmoke()) {
      return Optional.of("it is a smoke run");
    }
    if (run.deliveries().failed()) {
      return Optional.of("its results were not delivered");
    }
    return run.runOutcome() == Verdict.INVALID ? Optional.of("it is invalid") : Optional.empty();
  }

  private String storage(BaselineResult result) {
    boolean isAccepted = result.comparison().filter(Comparison::accepted).isPresent();
    if (result.storage() == Storage.STORED) {
      return isAccepted ? "This run was stored as the new level." : "This run was stored.";
    }
    return "This run was not stored"
        + switch (result.storage()) {
          case STORED, PENDING -> " yet.";
          case PAIRED -> ".";
          case REJECTED -> result.isUnreadable() ? "." : ", because the change was not accepted.";
          case INELIGIBLE ->
              whyNotCompared()
                  .map(" or compared, because %s."::formatted)
                  .orElse(", because it did not pass.");
          case TOO_BUSY ->
              ", because the machine was too busy."
                  + (isAccepted ? " If it stays that busy, delete the baseline's folder." : "");
          case WRITE_FAILED -> ", because it could not be written.";
          case READ_ONLY ->
              ", because the baseline is read-only."
                  + (isAccepted ? " The first run after the merge may need accepting too." : "");
        };
  }
}
