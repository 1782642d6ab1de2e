package io.orcastrike.report.internal.answer;

import io.orcastrike.report.compare.BaselineResult;
import io.orcastrike.report.compare.BaselineResult.Storage;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.result.Answer.Line;
import io.orcastrike.result.Verdict;
import io.orcastrike.result.internal.wording.NextSteps;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the one {@link StyledAnswer} of a run with a baseline: the comparison's if that agrees
 * with the exit code, and otherwise the run's own.
 */
public record BaselineAnswer(BaselineResult result) {
  public StyledAnswer answer() {
    StyledAnswer answer =
        comparison()
            .filter(any -> isComparisonDecisive())
            .map(ComparisonAnswer::answer)
            .orElseGet(this::ofRun);
    return StyledAnswerBuilder.builder(answer)
        .baseline((comparisonLeftOut() + " " + storage()).strip())
        .next(result.isRejected() ? fixOrAccept(answer) : answer.next())
        .build()
        .withWarnings(result.warnings());
  }

  private List<Line> fixOrAccept(StyledAnswer answer) {
    boolean hasRemedy = comparison().filter(ComparisonAnswer::hasRemedy).isPresent();
    boolean isOnlyStep = !hasRemedy && result.comparison().orElseThrow().outcome() == Outcome.WORSE;
    List<Line> accept =
        new NextSteps(result.report().info())
            .accept(
                isOnlyStep
                    ? "undo the change or, if it is intended, accept it"
                    : "if the change is intended, accept it");
    return hasRemedy ? Stream.concat(answer.next().stream(), accept.stream()).toList() : accept;
  }

  /** Returns the comparison with the stored runs, if there was one. */
  public Optional<ComparisonAnswer> comparison() {
    return result
        .comparison()
        .map(
            changes ->
                new ComparisonAnswer(
                    result.reference().orElseThrow(),
                    result.report(),
                    result.deliveries(),
                    changes));
  }

  /** Tells whether the answer is that of the comparison. */
  public boolean isComparisonDecisive() {
    return result
        .comparison()
        .filter(
            changes ->
                result.verdict() == Verdict.PASSED
                    || (result.verdict() == Verdict.FAILED && changes.outcome() == Outcome.WORSE))
        .isPresent();
  }

  private StyledAnswer ofRun() {
    StyledAnswer run = RunAnswer.of(result.report(), result.deliveries());
    return result.verdict() == Verdict.PASSED
        ? StyledAnswerBuilder.builder(run)
            .baseStyle(StatusStyle.DOUBTFUL)
            .headline(run.headline() + "; nothing was compared")
            .build()
        : run;
  }

  /** Says what became of the comparison, unless the answer is about it. */
  private String comparisonLeftOut() {
    if (isComparisonDecisive() || result.deliveries().failed()) {
      return "";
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
    return ComparisonAnswer.words(result.comparison().get().outcome()) + change + ".";
  }

  private String storage() {
    boolean isAccepted = result.comparison().filter(Comparison::accepted).isPresent();
    if (result.storage() == Storage.STORED) {
      return isAccepted ? "This run was stored as the new level." : "This run was stored.";
    }
    return "This run was not stored"
        + switch (result.storage()) {
          case STORED, REJECTED -> ", because the change was not accepted.";
          case INELIGIBLE ->
              result.deliveries().failed()
                  ? " or compared, because its results were not delivered."
                  : ", because it did not pass.";
          case WRITE_FAILED -> ", because it could not be written.";
          case READ_ONLY ->
              ", because the baseline is read-only."
                  + (isAccepted ? " The first run after the merge may need accepting too." : "");
        };
  }
}
