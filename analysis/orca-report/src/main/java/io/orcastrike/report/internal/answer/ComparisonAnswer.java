package io.orcastrike.report.internal.answer;

import io.orcastrike.api.internal.Formats;
import io.orcastrike.report.compare.Comparison;
import io.orcastrike.report.compare.Comparison.Outcome;
import io.orcastrike.report.internal.format.StatusStyle;
import io.orcastrike.report.internal.table.ComparisonTables;
import io.orcastrike.result.RunReport;
import io.orcastrike.result.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The sentences of a comparison, which every output shows in the order of these methods. */
public record ComparisonAnswer(RunReport before, RunReport after, Comparison comparison) {
  private static final int MAX_NAMED = 4;
  private static final int MAX_HEADLINE = 90;

  /** Returns the style of the headline. It is good only if nothing is wrong or unknown. */
  public StatusStyle style() {
    if (comparison.accepted()) {
      return StatusStyle.GOOD;
    }
    if (comparison.outcome() == Outcome.WORSE) {
      return StatusStyle.BAD;
    }
    boolean isJudged = comparison.outcome() != Outcome.NOT_COMPARABLE && warnings().isEmpty();
    return isJudged || after.verdict() != Verdict.PASSED
        ? StatusStyle.of(after.verdict())
        : StatusStyle.DOUBTFUL;
  }

  /** Returns the outcome as people read it, such as {@code WORSE}. */
  public String outcome() {
    return comparison.outcome() == Outcome.NOISE
        ? "NO CLEAR CHANGE"
        : (comparison.accepted() ? "accepted, though " : "") + Formats.words(comparison.outcome());
  }

  /** Returns what follows the outcome: the plan, and the main reason or a summary. */
  public String headline() {
    boolean warns = comparison.outcome().exitCode() == 0 && !warnings().isEmpty();
    return after.info().plan()
        + ": "
        + mainReason().orElseGet(this::summary)
        + (warns ? ", but see the warning" : "");
  }

  private String summary() {
    return switch (comparison.outcome()) {
      case NOISE -> "nothing is clearly worse";
      case BETTER -> "at least one figure clearly improved";
      case WORSE -> "at least one figure is beyond its limit";
      case NOT_COMPARABLE -> "these runs cannot rule out a regression";
    };
  }

  private Optional<String> mainReason() {
    return comparison.reasons().stream().findFirst().filter(text -> text.length() <= MAX_HEADLINE);
  }

  public Answer answer() {
    return new Answer(
        style(),
        outcome(),
        headline(),
        RunAnswer.of(after).tested(),
        List.of(
            new Figures<>(
                "changes", ComparisonTables.deciding(comparison), row -> Optional.empty(), "")),
        Stream.concat(
                verdicts().stream(),
                comparison.reasons().stream().skip(mainReason().isPresent() ? 1 : 0))
            .toList(),
        isSlower() ? RunAnswer.of(after).cause() : List.of(),
        warnings(),
        "",
        next().stream().map(Line::text).toList());
  }

  private boolean isSlower() {
    return comparison.changes().stream()
        .anyMatch(
            change ->
                change.outcome() == Outcome.WORSE
                    && change.kind() == Comparison.Change.Kind.LATENCY);
  }

  private List<String> verdicts() {
    if (before.verdict() != after.verdict()) {
      return List.of("%s before, %s now".formatted(verdict(before), verdict(after)));
    }
    return after.verdict() == Verdict.PASSED ? List.of() : List.of("still " + verdict(after));
  }

  private List<String> warnings() {
    List<String> warnings = new ArrayList<>(comparison.warnings());
    if (!comparison.unjudged().isEmpty()) {
      warnings.add("could not judge " + String.join(", ", first(comparison.unjudged())));
    }
    return warnings;
  }

  private List<String> next() {
    if (comparison.outcome() == Outcome.NOT_COMPARABLE) {
      return List.of("Compare complete, valid runs of the same test and load.");
    }
    List<String> next = new ArrayList<>();
    if (after.verdict() != Verdict.PASSED) {
      next.add("See the later run's own result for why it did not pass.");
    } else if (comparison.outcome() == Outcome.WORSE && comparison.runsAfter() == 1) {
      next.add("If you did not expect this, repeat the run once to rule out chance.");
    }

    if (isSlower() && after.profiles().stream().anyMatch(each -> !each.stacks().isEmpty())) {
      next.add("To see where the time goes, open the flame graph in the later run's report.");
    }
    return List.copyOf(next);
  }

  /** Returns the small print: which runs were compared, and what may have been missed. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(comparison.notes());
    notes.add(
        "Before: %s. After: %s."
            .formatted(side(before, comparison.runsBefore()), side(after, comparison.runsAfter())));
    return notes;
  }

  private static String side(RunReport run, int runs) {
    return (runs > 1 ? runs + " runs, such as " : "run ") + run.info().runId();
  }

  private static String verdict(RunReport run) {
    return Formats.words(run.verdict());
  }

  private static List<String> first(List<String> texts) {
    return texts.size() <= MAX_NAMED + 1
        ? texts
        : Stream.concat(texts.stream().limit(MAX_NAMED), Stream.of("and more")).toList();
  }
}
